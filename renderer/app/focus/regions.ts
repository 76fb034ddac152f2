// F6 walks the regions of the screen in reading order: top bar, left, centre, right. A region is a landmark; those
// inside another (the views inside the top bar) belong to it. A column that has become a drawer stays on the way.

import { flushSync } from 'react-dom';
import { FOCUSABLE } from '../../ui/keyboard/replay-key.ts';

// i18n-ignore: a CSS selector
const LANDMARKS =
  'header, nav, main, aside, [role="banner"], [role="navigation"], [role="main"], [role="complementary"], [data-clock-region], [data-region], [data-notices]:has(button)';
const DRAWER_STOP = '[data-drawer-stop]';
// i18n-ignore: a CSS selector
const DRAWER = '[data-drawer-stop] + :is(nav, aside)';

/** Moves the focus to the next (or with -1 the previous) region that can be seen or opened. */
export function focusRegion(step: 1 | -1): void {
  const stops = [...document.querySelectorAll<HTMLElement>(`${LANDMARKS}, ${DRAWER_STOP}`)].filter((stop) =>
    stop.matches(DRAWER_STOP)
      ? !isOpen(stop)
      : stop.checkVisibility() && !stop.parentElement?.closest(LANDMARKS),
  );
  const at = stops.findIndex((stop) => stop.contains(document.activeElement));
  const from = at < 0 && step < 0 ? 0 : at;
  const next = stops[(from + step + stops.length) % stops.length];
  if (!next) return;
  const left = stops[at]?.matches(DRAWER) ? stops[at].previousElementSibling : null;
  const isDrawer = next.matches(DRAWER_STOP);
  if (isDrawer) flushSync(() => next.click());
  const region = isDrawer ? next.nextElementSibling : next;
  if (region instanceof HTMLElement) focusInto(region);
  // It would cover what has the focus now.
  if (left instanceof HTMLElement) left.click();
}

/** A closed drawer is hidden, or not on the page. */
function isOpen({ nextElementSibling: drawer }: HTMLElement): boolean {
  return drawer?.matches(DRAWER) === true && drawer.checkVisibility();
}

function focusInto(region: HTMLElement): void {
  const target = [...region.querySelectorAll<HTMLElement>(FOCUSABLE)].find((element) =>
    element.checkVisibility({ visibilityProperty: true }),
  );
  if (!target) region.tabIndex = -1;
  (target ?? region).focus();
}
