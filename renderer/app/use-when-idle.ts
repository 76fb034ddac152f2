import { useEffect } from 'react';

/** Calls `load` once the page is idle, unless the component is gone by then. */
export function useWhenIdle(load: () => void): void {
  useEffect(() => {
    const handle = requestIdleCallback(load);
    return () => cancelIdleCallback(handle);
  }, [load]);
}
