// A drawer lies over the minutes, so it closes on Escape and as soon as somebody writes in them.

import { useEffect } from 'react';
import type { Columns } from '../use-columns.ts';

/** The editor handles these itself, so no `beforeinput` follows. */
// i18n-ignore: names of keys
const EDITING_KEYS = ['Enter', 'Backspace', 'Delete'];

export function useCloseDrawers({ closeDrawers, width }: Columns): void {
  useEffect(() => {
    if (width === 'wide') return;
    const onInput = (event: Event): void => {
      if (isInText(event)) closeDrawers();
    };
    const onKey = (event: KeyboardEvent): void => {
      if (EDITING_KEYS.includes(event.key)) onInput(event);
      // The editor prevents the default of every Escape, whether it had a use for it or not.
      if (event.key !== 'Escape' || (event.defaultPrevented && !isInText(event))) return;
      for (const drawer of width === 'small' ? ['nav', 'aside'] : ['aside']) {
        if (document.activeElement?.closest(`[data-run] > ${drawer}`))
          document.querySelector<HTMLElement>(`[data-opens="${drawer}"]`)?.focus();
      }
      closeDrawers();
    };
    const listening = new AbortController();
    const { signal } = listening;
    window.addEventListener('keydown', onKey, { signal });
    for (const name of ['beforeinput', 'paste']) window.addEventListener(name, onInput, { signal });
    return () => listening.abort();
  }, [closeDrawers, width]);
}

function isInText({ target }: Event): boolean {
  return target instanceof HTMLElement && target.isContentEditable;
}
