import { useEffect } from 'react';
import { useServices } from '../../services.tsx';

/** A screen that goes dark in the middle of an item would take the clock with it. */
export function useKeptAwake(running: boolean): void {
  const { host } = useServices();
  useEffect(() => {
    if (!running) return;
    host.keepAwake(true);
    return () => host.keepAwake(false);
  }, [host, running]);
}
