// A drawer lies over the minutes, so it closes on Escape, on a click outside it, and as soon as somebody writes in them.

import { useListen } from '../../../stores/listen.ts';
import type { Columns } from '../use-columns.ts';

/** The editor handles these itself, so no `beforeinput` follows. */
// i18n-ignore: names of keys
const EDITING_KEYS = ['Enter', 'Backspace', 'Delete'];

export function useCloseDrawers({ closeDrawers, width }: Columns): void {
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
  // Capturing comes before the press of a button that opens a drawer, and buttons stop their clicks from bubbling.
  const onClick = ({ target }: MouseEvent): void => {
    const drawers = width === 'small' ? ':is(nav, aside)' : 'aside';
    const isOutside =
      target instanceof Element &&
      target.closest('[data-run], header') &&
      !target.closest(`[data-run] > ${drawers}, [data-opens], [data-drawer-stop], [role$="dialog"]`);
    if (isOutside) closeDrawers();
  };
  useListen(width === 'wide' ? null : window, { click: onClick }, { capture: true });
  useListen(width === 'wide' ? null : window, { keydown: onKey, beforeinput: onInput, paste: onInput });
}

function isInText({ target }: Event): boolean {
  return target instanceof HTMLElement && target.isContentEditable;
}
