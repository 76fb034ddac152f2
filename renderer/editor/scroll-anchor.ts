// Scroll anchoring: what one writes or reads stays where it is on screen when others write above it, when something above it
// grows or is wrapped anew, and when a strip pushes the whole view down. Safari has none, and that of the other browsers
// knows neither the caret nor that a line's element may be given another line's words.

import { bisect } from '../../shared/base/sorted.ts';
import { scrollerOf } from '../ui/scroller-of.ts';

// i18n-ignore: selectors, without the heading that sticks with the toolbar and the entries of threads
const LINES = [
  'h1, h2:not(:has(~ [role="toolbar"]))',
  'li:not([data-findable] *, [data-id] *)',
  '[data-findable] :is(p, h4, h5, h6, pre, div[dir])',
].join();
// i18n-ignore: a selector
const SELECTED = ':scope > [data-all-notes] > [data-selected]';
/** Most of these lines decide, so one that is moved away does not take the view along. */
const VOTERS = 5;

/** A top edge in the window; `null` once it is gone. */
type Measure = () => number | null;

/** What is being written in. It goes before what is read, as long as it is in view. */
export interface Holder {
  readonly hasFocus: () => boolean;
  readonly top: Measure;
}

export interface ScrollAnchor {
  readonly scroller: HTMLElement;
  /** Returns what lets go. */
  hold(holder: Holder): () => void;
  /** Makes up for what has moved since the last look. */
  settle(): void;
  /** Settles only if the content has changed or was scrolled since the last look. */
  catchUp(): void;
  /** Accepts what has moved: the user did it. */
  look(): void;
  /** Calls `listener` whenever the user has scrolled, until the result is called. */
  onScrolled(listener: () => void): () => void;
}

const anchors = new WeakMap<HTMLElement, ScrollAnchor>();

/** Anchors what scrolls `element` from now on; `null` where nothing does. */
export function anchorScroll(element: Element): ScrollAnchor | null {
  const scroller = scrollerOf(element);
  if (scroller && !anchors.has(scroller)) anchors.set(scroller, createAnchor(scroller));
  return (scroller && anchors.get(scroller)) ?? null;
}

function createAnchor(scroller: HTMLElement): ScrollAnchor {
  const holders = new Set<Holder>();
  const listeners = new Set<() => void>();
  let seen: readonly { readonly measure: Measure; readonly top: number | null }[] = [];
  let scrolled = 0;
  /** The fraction of a pixel that the browser has not scrolled. */
  let owed = 0;
  let frame = 0;
  let windowWidth = innerWidth;
  /** The selected item, and how far below the scroller's top it began. */
  let selected: { readonly section: Element; readonly depth: number } | null = null;

  const look = (): void => {
    if (frame) cancelAnimationFrame(frame);
    frame = 0;
    changes.takeRecords();
    scrolled = scroller.scrollTop;
    const { top, bottom } = scroller.getBoundingClientRect();
    const measure = [...holders].find((holder) => holder.hasFocus())?.top;
    const held = measure?.() ?? Number.NaN;
    if (measure && held >= top && held < bottom) seen = [{ measure, top: held }];
    else seen = scrolled > 0 ? linesFrom(scroller, top).map((line) => ({ measure: line, top: line() })) : [];
  };
  /** A new window width lays out the bars anew. The selected item's heading then stays in view, unless that hides the held line. */
  const headingMove = (): number | null => {
    if (innerWidth === windowWidth || !selected?.section.isConnected) return null;
    const { top, height } = scroller.getBoundingClientRect();
    const move = scrolled > 0 ? topOf(selected.section) - top - selected.depth : 0;
    const held = (seen[0]?.measure() ?? top) - top - move;
    return selected.depth >= 0 && Math.max(selected.depth, held) < height * 0.9 ? move : null;
  };
  const settle = (): void => {
    const { scrollTop, scrollHeight, clientHeight } = scroller;
    // Content that shrinks pulls the scroll back to its new end.
    const end = scrollHeight - clientHeight;
    const isPulled = scrolled > end + 1 && Math.abs(scrollTop - end) <= 1;
    const byHand = isPulled ? 0 : scrollTop - scrolled;
    const moves = seen.flatMap(({ measure, top }) => {
      const now = measure();
      return now === null || top === null ? [] : now - top + scrollTop - scrolled;
    });
    const usual = moves.sort((a, b) => a - b)[moves.length >> 1] ?? 0;
    const heading = headingMove();
    const moved = heading === null ? usual : heading + scrollTop - scrolled;
    const hasMoved = isPulled ? moves.length > 0 : Math.abs(moved) >= 1;
    // After a jump, what was in view no longer counts.
    if (hasMoved && Math.abs(byHand) < clientHeight) {
      // A short page at its top gets no room added: the line moves into the empty space, and the title stays.
      const to = Math.min(Math.max(0, scrolled + byHand + moved + owed), scrolled > 0 ? Infinity : end);
      scrollTo(scroller, to);
      owed = (to - scroller.scrollTop) % 1;
    }
    look();
    // Not in `look`, which runs for each letter. What moves the item also scrolls or resizes, and so settles.
    const section = scroller.querySelector(SELECTED);
    selected = section && { section, depth: topOf(section) - topOf(scroller) };
    if (Math.abs(byHand) >= 1) for (const listener of listeners) listener();
  };
  const soon = (): void => {
    frame ||= requestAnimationFrame(settle);
  };
  const catchUp = (): void => {
    if (frame || scroller.scrollTop !== scrolled) settle();
  };
  const changes = new MutationObserver(soon);
  const resized = new ResizeObserver(() => {
    settle();
    // Only now have the bars followed the window's width: a scroll event comes before the media queries' events.
    windowWidth = innerWidth;
  });
  const observe = (): void => {
    resized.disconnect();
    for (const box of [scroller, ...scroller.children]) resized.observe(box, { box: 'border-box' });
  };
  observe();
  new MutationObserver(observe).observe(scroller, { childList: true });
  changes.observe(scroller, { childList: true, characterData: true, subtree: true });
  scroller.style.overflowAnchor = 'none';
  // What one does oneself may move the line; so what others moved is put right before.
  for (const type of ['scroll', 'keydown', 'compositionstart', 'mousedown', 'focusin'])
    scroller.addEventListener(type, settle, { capture: true, passive: true });
  scroller.addEventListener('beforeinput', catchUp, { capture: true, passive: true });
  scroller.addEventListener('focusout', soon);
  const hold = (holder: Holder): (() => void) => {
    holders.add(holder);
    return () => {
      holders.delete(holder);
      if (holders.size === 0) scroller.style.paddingBottom = '';
    };
  };
  const onScrolled = (listener: () => void): (() => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  return { scroller, hold, settle, catchUp, look, onScrolled };
}

/** The first lines with words that reach below `edge`. */
function linesFrom(scroller: HTMLElement, edge: number): Measure[] {
  const section = sectionAt(scroller, edge);
  const lines = [...(section ?? scroller).querySelectorAll(LINES)];
  const first = bisect(lines, (line) => line.getBoundingClientRect().bottom <= edge);
  const bottom = edge + scroller.clientHeight;
  const voters = lines
    .slice(first, first + 4 * VOTERS)
    .filter((line) => line.textContent !== '' && line.getBoundingClientRect().top < bottom)
    .slice(0, VOTERS)
    .map((line) => follow(line, section));
  return voters.length === 0 && section ? [() => (section.isConnected ? topOf(section) : null)] : voters;
}

/** On a page of many items, only the lines of one decide: the selected one in the upper half of the view, or else the first. */
function sectionAt(scroller: HTMLElement, edge: number): Element | undefined {
  const sections = [...(scroller.querySelector(':scope > [data-all-notes]')?.children ?? [])];
  const first = bisect(sections, (section) => section.getBoundingClientRect().bottom <= edge);
  const middle = bisect(sections, (section) => topOf(section) < edge + scroller.clientHeight / 2);
  return sections.slice(first, middle).find((each) => each.hasAttribute('data-selected')) ?? sections[first];
}

const topOf = (element: Element): number => element.getBoundingClientRect().top;

/** A line is known by its words: in its own element, or else in the nearest one of its text. */
function follow(line: Element, section: Element | undefined): Measure {
  const [words, text] = [line.textContent, line.closest('[data-findable]')];
  const was = topOf(line);
  const scope = text?.parentElement?.closest('[data-minutes-of]') ?? section;
  return () => {
    if (line.isConnected && line.textContent === words) return topOf(line);
    // A text that is read gives way to its editor when it comes near.
    const place = text?.isConnected ? text : text && scope?.isConnected && scope;
    const others = place ? [...place.querySelectorAll(line.localName)] : [];
    const tops = others.filter(({ textContent }) => textContent === words).map(topOf);
    return tops.sort((a, b) => Math.abs(a - was) - Math.abs(b - was))[0] ?? null;
  };
}

/** Where the content ends too soon to be scrolled that far, room is added below it, and taken away on the way back. */
function scrollTo(scroller: HTMLElement, to: number): void {
  const { top } = scroller.getBoundingClientRect();
  const end = scroller.lastElementChild?.getBoundingClientRect().bottom ?? top;
  const room = to === 0 ? 0 : to + scroller.clientHeight - (end - top + scroller.scrollTop);
  scroller.style.paddingBottom = room > 0 ? `${room}px` : '';
  scroller.scrollTop = to;
}
