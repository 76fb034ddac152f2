// The browser lays the page out for paper as soon as `beforeprint` has been handled, so whatever is to change for
// printing has to change synchronously.

import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';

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
  window.addEventListener('beforeprint', before);
  window.addEventListener('afterprint', after);
  return () => {
    after();
    window.removeEventListener('beforeprint', before);
    window.removeEventListener('afterprint', after);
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
