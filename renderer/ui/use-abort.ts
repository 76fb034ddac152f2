import { useEffect, useRef } from 'react';

/** Returns a function that aborts the previous task and gives the signal for the next. Unmounting aborts too. */
export function useAbort(): () => AbortSignal {
  const current = useRef<AbortController>(null);
  useEffect(() => () => current.current?.abort(), []);
  return () => {
    current.current?.abort();
    current.current = new AbortController();
    return current.current.signal;
  };
}
