// Which columns are shown. Wide enough, both stand beside the minutes; narrower, they are drawers over them, closed at
// first. The keys that hide a column work in both.

import { useCallback, useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { isInUse } from '../../ui/window-size.ts';

export type Width = 'wide' | 'narrow' | 'small';

export interface Columns {
  readonly width: Width;
  readonly rail: boolean;
  readonly side: boolean;
  readonly toggle: (column: 'rail' | 'side') => void;
  readonly closeDrawers: () => void;
}

/** 1000 and 799 px in the styles. */
const NARROW = '(max-width: 62.5em)';
const SMALL = '(max-width: 49.9375em)';

export function useColumns(): Columns {
  const [width, setWidth] = useState(readWidth);
  const [open, setOpen] = useState(() => initially(readWidth()));

  useEffect(() => {
    return watchWidth(() => {
      setWidth(readWidth());
      const { rail, side } = initially(readWidth());
      setOpen({ rail: rail || isInUse('[data-run]>nav'), side: side || isInUse('[data-run]>aside') });
    });
  }, []);

  const toggle = useCallback(
    (column: 'rail' | 'side') => setOpen((now) => ({ ...now, [column]: !now[column] })),
    [],
  );
  const closeDrawers = useCallback(() => {
    const at = readWidth();
    setOpen((now) => {
      const [rail, side] = [now.rail && at !== 'small', now.side && at === 'wide'];
      // Called for every letter that is typed.
      return rail === now.rail && side === now.side ? now : { rail, side };
    });
  }, []);
  return useMemo(() => ({ width, ...open, toggle, closeDrawers }), [width, open, toggle, closeDrawers]);
}

export function useWidth(): Width {
  return useSyncExternalStore(watchWidth, readWidth);
}

function watchWidth(changed: () => void): () => void {
  const queries = [NARROW, SMALL].map((query) => window.matchMedia(query));
  for (const query of queries) query.addEventListener('change', changed);
  return () => {
    for (const query of queries) query.removeEventListener('change', changed);
  };
}

function readWidth(): Width {
  if (window.matchMedia(SMALL).matches) return 'small';
  return window.matchMedia(NARROW).matches ? 'narrow' : 'wide';
}

function initially(width: Width): { readonly rail: boolean; readonly side: boolean } {
  return { rail: width !== 'small', side: width === 'wide' };
}
