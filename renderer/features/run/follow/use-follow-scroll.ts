// Scrolls the meeting's page: to the item that is shown, and along with the minutes of the running one.

import { type RefObject, useEffect, useEffectEvent, useLayoutEffect, useRef } from 'react';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { anchorScroll, type ScrollAnchor } from '../../../editor/scroll-anchor.ts';
import { homeOf } from '../../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useFollow } from '../../../session/meeting/people/follow.ts';
import { useRun, useRunFollowing, useRunSelection } from '../run-context.tsx';
import { watchLines } from './written-line.ts';

/** The part of the view that is kept free below the line that a reader follows. */
const ROOM = 0.2;
/** Pixels at the top of the view that the toolbar may cover. */
const TOOLBAR = 48;
/** Milliseconds for which a reader stays with one note-taker's line, while another writes out of sight. */
const STAYS_FOR = 3_000;
/** Milliseconds for which somebody who was typing is not asked again whether they read. */
const TYPES_FOR = 500;

export function useFollowScroll(sheet: RefObject<HTMLElement | null>): void {
  const open = useOpenMeeting();
  const { state, days } = useRun();
  const running = state.item;
  const { selected, isAtTop, repeats, landingOf } = useRunSelection();
  const { readsOn, isWriting, setScrolledAway } = useRunFollowing();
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

  /** The line that the view has followed last, and when it was written in. */
  const followed = useRef<{ readonly line: Element; readonly at: number }>(null);

  /** Scrolls as little as shows the end of `part`, with some room below it. */
  const reveal = (part: Element | null): void => {
    const anchor = anchorOf();
    if (!anchor || !part) return;
    anchor.catchUp();
    const [view, { bottom }] = [anchor.scroller.getBoundingClientRect(), part.getBoundingClientRect()];
    const room = ROOM * view.height;
    const isAbove = bottom < view.top + TOOLBAR;
    const by = isAbove ? bottom - view.bottom + 2 * room : Math.max(0, bottom - view.bottom + room);
    if (Math.abs(by) < 1) return;
    anchor.scroller.scrollTop += by;
    anchor.look();
  };
  const shows = (part: Element | null | undefined): boolean => {
    const [view, box] = [anchorOf()?.scroller, part].map((each) => each?.getBoundingClientRect());
    return !!view && !!box && box.bottom > view.top + TOOLBAR && box.top < view.bottom;
  };
  /** Whether the user sees where the meeting is being written. */
  const isInSight = useEffectEvent((): boolean => {
    const [section, minutes] = [sectionOf(running), written()];
    if (!section) return true;
    if (!minutes) return shows(section);
    const caret = section.contains(document.activeElement) && isWriting() ? getSelection()?.focusNode : null;
    const last = minutes.querySelector(
      '[data-findable] > :last-child:not([data-prose]), [data-prose] > :last-child',
    );
    const lastLine = [...(last?.querySelectorAll('p') ?? [])].at(-1) ?? last;
    return [lastLine, followed.current?.line, caret instanceof Element ? caret : caret?.parentElement].some(
      shows,
    );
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
    const line = followed.current?.line;
    if (catchesUp) reveal(line && section.contains(line) ? line : written());
    setScrolledAway(selected === running && !catchesUp && !isInSight());
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: these say when the page is to scroll
  useLayoutEffect(() => scrollToSelected(), [selected, isAtTop, repeats]);

  const hasTyped = useEffectEvent(() => isWriting());
  const watch = useEffectEvent((section: Element): Dispose => {
    const lines = watchLines(section);
    let [frame, timer, typedAt] = [0, 0, Number.NEGATIVE_INFINITY];
    // Following a person scrolls to their caret instead.
    const mayScroll = (): boolean => people.state.getState().user === null && readsOn();
    const follow = (line: Element): void => {
      clearTimeout(timer);
      const [last, at] = [followed.current, performance.now()];
      const gap = last
        ? Math.abs(line.getBoundingClientRect().top - last.line.getBoundingClientRect().bottom)
        : 0;
      const wait =
        last && shows(last.line) && !shows(line) && gap > innerHeight / 2 ? last.at + STAYS_FOR - at : 0;
      if (wait > 0) timer = window.setTimeout(() => line.isConnected && mayScroll() && follow(line), wait);
      else {
        followed.current = { line, at };
        reveal(line);
      }
    };
    const isTyping = (): boolean => hasTyped() && section.contains(document.activeElement);
    const look = (): void => {
      frame = 0;
      const isFollowing = mayScroll();
      if (!isFollowing && isTyping()) {
        typedAt = performance.now();
        lines.forget();
        return;
      }
      const line = lines.next();
      if (line && isFollowing) follow(line);
      else if (line) followed.current = { line, at: 0 };
    };
    const observer = new MutationObserver(() => {
      if (performance.now() - typedAt >= TYPES_FOR) frame ||= requestAnimationFrame(look);
    });
    observer.observe(section, { subtree: true, childList: true, characterData: true });
    const stop = anchorOf()?.onScrolled(onScrolled);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      stop?.();
      followed.current = null;
    };
  });
  const onScrolled = useEffectEvent(() => setScrolledAway(!isInSight()));
  // biome-ignore lint/correctness/useExhaustiveDependencies: an item that moves to another day gets a new section
  useEffect(() => {
    const section = sectionOf(running);
    return section ? watch(section) : undefined;
  }, [running, days]);
}
