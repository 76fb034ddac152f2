// Scrolls the meeting's page: to the item that is shown, and along with the minutes of the running one.

import { type RefObject, useEffect, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { anchorScroll, type ScrollAnchor } from '../../../editor/scroll-anchor.ts';
import { homeOf } from '../../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useFollow } from '../../../session/meeting/people/follow.ts';
import { useRun, useRunFollowing, useRunSelection } from '../run-context.tsx';

/** The part of the view that is kept free below the last line that a reader follows. */
const ROOM_BELOW = 0.2;

export function useFollowScroll(sheet: RefObject<HTMLElement | null>): void {
  const open = useOpenMeeting();
  const running = useRun().state.item;
  const { selected, isAtTop, repeats, landingOf } = useRunSelection();
  const { readsOn, setScrolledAway } = useRunFollowing();
  const people = useFollow();
  const sectionOf = (item: ItemId | null): HTMLElement | null =>
    (item && sheet.current?.querySelector(`:scope > [data-files-of="${CSS.escape(item)}"]`)) || null;
  const anchorOf = (): ScrollAnchor | null => sheet.current && anchorScroll(sheet.current);
  /** The running item's minutes, once they have words. */
  const written = (): Element | null => {
    const home = homeOf(open, running);
    const hasWords = running && home && itemText(home.doc, running, 'minutes')?.length;
    return (hasWords && sectionOf(running)?.querySelector('[data-minutes-of]')) || null;
  };

  const showEnd = useEffectEvent((): void => {
    const [anchor, minutes] = [anchorOf(), written()];
    if (!anchor || !minutes) return;
    anchor.settle();
    const view = anchor.scroller.getBoundingClientRect();
    const hidden = minutes.getBoundingClientRect().bottom - view.bottom + ROOM_BELOW * view.height;
    if (hidden < 1) return;
    anchor.scroller.scrollTop += hidden;
    anchor.look();
  });
  const isInSight = useEffectEvent((): boolean => {
    const view = anchorOf()?.scroller.getBoundingClientRect();
    const [section, minutes] = [sectionOf(running), written()];
    if (!view || !section) return true;
    const shows = ({ top, bottom }: DOMRect): boolean => bottom > view.top && top < view.bottom;
    if (!minutes) return shows(section.getBoundingClientRect());
    const caret = minutes.contains(document.activeElement) ? getSelection()?.focusNode : null;
    const line = caret instanceof Element ? caret : caret?.parentElement;
    const end = new DOMRect(0, minutes.getBoundingClientRect().bottom - ROOM_BELOW * view.height);
    return shows(end) || (line?.nextElementSibling === null && shows(line.getBoundingClientRect()));
  });

  const isFirst = useRef(true);
  const scrollToSelected = useEffectEvent((): void => {
    const [anchor, section, wasFirst] = [anchorOf(), sectionOf(selected), isFirst.current];
    isFirst.current = false;
    if (!anchor || !section || landingOf(selected) === 'none') return;
    const { scroller } = anchor;
    const isOfFirstItem = section === sheet.current?.querySelector(':scope > [data-files-of]');
    if (isAtTop || (wasFirst && isOfFirstItem && running === null)) scroller.scrollTop = 0;
    else {
      const bar = Number.parseFloat(getComputedStyle(section).scrollMarginTop);
      scroller.scrollTop += section.getBoundingClientRect().top - scroller.getBoundingClientRect().top - bar;
    }
    anchor.look();
    const catchesUp = selected === running && (wasFirst || landingOf(selected) === 'end');
    if (catchesUp) showEnd();
    setScrolledAway(selected === running && !catchesUp && !isInSight());
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: these say when the page is to scroll
  useLayoutEffect(() => scrollToSelected(), [selected, isAtTop, repeats]);

  const onGrown = useEffectEvent((): void => {
    // Following a person scrolls to their caret instead.
    if (people.state.getState().user === null && readsOn()) showEnd();
  });
  const observe = useEffectEvent((observer: ResizeObserver) => {
    const section = sectionOf(running);
    if (section) observer.observe(section);
    return anchorOf()?.onScrolled(() => setScrolledAway(!isInSight()));
  });
  useEffect(() => {
    if (running === null) return;
    const observer = new ResizeObserver(() => onGrown());
    const stop = observe(observer);
    return () => {
      observer.disconnect();
      stop?.();
    };
  }, [running]);
}
