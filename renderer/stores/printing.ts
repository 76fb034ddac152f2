// The browser lays the page out for paper as soon as `beforeprint` has been handled, so whatever is to change for
// printing has to change synchronously.

import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Public } from '../../shared/publish/gate/public.ts';
import { listen } from './listen.ts';

/** Runs `prepare` before each print, and what it returns afterwards. */
export function onPrint(prepare: () => () => void): () => void {
  let restore: (() => void) | null = null;
  const before = (): void => {
    restore ??= prepare();
  };
  const after = (): void => {
    restore?.();
    restore = null;
  };
  const stop = listen(window, { beforeprint: before, afterprint: after });
  return () => {
    after();
    stop();
  };
}

export function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false);
  useEffect(
    () =>
      onPrint(() => {
        flushSync(() => setPrinting(true));
        return () => setPrinting(false);
      }),
    [],
  );
  return isPrinting;
}

/** Props for the element that may go on paper. `ui/print.css` hides everything else. */
export interface Printed {
  readonly 'data-printed'?: true;
}

/**
 * Gives `value` for the screen. While printing, gives what `gate` leaves of it, and the props for the element that shows only that.
 * Where `gate` gives `null`, nothing is printed.
 */
export function usePrinted<T>(
  value: T,
  gate: (value: T) => Public<NonNullable<T>> | null,
): readonly [T, Printed] {
  const open = useIsPrinting() ? gate(value) : null;
  return open === null ? [value, {}] : [open, { 'data-printed': true }];
}
