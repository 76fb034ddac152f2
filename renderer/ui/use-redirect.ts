import { useCallback } from 'react';
import { useLocation } from 'wouter';

/** Replaces the address, unless the user has left `within`: a view outlives its address until the next one is drawn. */
export function useRedirect(within: string): (to: string) => void {
  const [, navigate] = useLocation();
  return useCallback(
    (to) => {
      if (location.hash.replace(/^#?\/?/, '/').startsWith(within)) navigate(to, { replace: true });
    },
    [within, navigate],
  );
}
