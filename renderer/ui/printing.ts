// The browser lays the page out for paper as soon as `beforeprint` has been handled, so whatever is to change for
// printing has to change synchronously.

import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { listen } from '../stores/listen.ts';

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
