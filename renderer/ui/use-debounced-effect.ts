import { useEffect, useEffectEvent } from 'react';

/** Calls `run` once `value` has stayed the same for `ms`, unless it is `null`. */
export function useDebouncedEffect<T>(value: T | null, ms: number, run: (value: T) => void): void {
  const onSettled = useEffectEvent(run);
  useEffect(() => {
    if (value === null) return;
    const timer = setTimeout(() => onSettled(value), ms);
    return () => clearTimeout(timer);
  }, [value, ms]);
}
