// The margin of a page, which all its texts share. It exists while it has notes, stands each beside its words, and says which
// are near enough to the view to be drawn. It measures when the page's size or a note changes, not for a key.

import { shallow } from 'zustand/shallow';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { debounce } from '../../../shared/base/debounce.ts';
import { bindKeys } from '../../ui/keyboard/bind-keys.ts';
import { KEYS, toBinding } from '../../ui/keyboard/shortcuts.ts';
import { focusRect, keyboardHeight } from '../../ui/notices/use-floating.ts';
import { rem } from '../../ui/window-size.ts';
import { anchorScroll } from '../scroll-anchor.ts';
import { showSideways } from '../scroller.ts';
import { type Box, locate, type Note, near, stack } from './note.ts';

/** Rem. In less room than this the margin has markers, and a note opens as a sheet. */
const WIDE = 40;
const [GUESSED_HEIGHT, MARKER_HEIGHT] = [7.5, 1.5];
/** Pixels kept free above a note's words, for what sticks to the top, and below the note. */
const [HEAD, FOOT] = [80, 12];
/** Milliseconds for which the selection rests before anything follows it. */
export const REST = 150;

export interface MarginState {
  readonly isWide: boolean;
  readonly drawn: ReadonlySet<Note>;
  /** Those whose words are in or near the view. Their cards may have been pushed out of it. */
  readonly marked: ReadonlySet<Note>;
  /** Stands exactly beside its words. */
  readonly active: Note | null;
  /** The user has gone to the active note, and not only to its words. */
  readonly isOpen: boolean;
}

export interface Margin {
  readonly store: StoreApi<MarginState>;
  /** It shows every item, and has the texts only of those near the view. */
  readonly isOfAllNotes: boolean;
  /** Without a note it only keeps the room. Returns what takes it away. */
  add(note?: Note): () => void;
  /** Follows the size of a note's card. */
  watch(card: HTMLElement): () => void;
  /** Words have moved. */
  refresh(): void;
}

const margins = new WeakMap<HTMLElement, Margin>();

/** That of the page around `frame`, or else its own. */
export function marginOf(frame: HTMLElement): Margin {
  const page = frame.closest<HTMLElement>('main > article') ?? frame;
  const margin = margins.get(page) ?? createMargin(page);
  margins.set(page, margin);
  return margin;
}

function createMargin(page: HTMLElement): Margin {
  const anchor = anchorScroll(page);
  const scroller = anchor?.scroller ?? document.documentElement;
  const isOfAllNotes = page.hasAttribute('data-all-notes');
  const store = createStore<MarginState>(() => ({
    isWide: true,
    drawn: new Set(),
    marked: new Set(),
    active: null,
    isOpen: false,
  }));
  const notes = new Set<Note>();
  /** With tops in the page. */
  let placed: readonly (Box & { readonly note: Note })[] = [];
  let [users, isQueued, mustReveal] = [0, false, false];
  let lastRemoved: Note | undefined;
  let stop: (() => void) | undefined;
  const pageTop = (): number => page.getBoundingClientRect().top;
  const hasFocus = (note: Note | null): boolean => note?.element?.contains(document.activeElement) ?? false;
  const indexOfActive = (boxes: typeof placed): number =>
    boxes.findIndex(({ note }) => note === store.getState().active);

  const place = (): void => {
    const [{ isWide }, frame] = [store.getState(), page.getBoundingClientRect()];
    const boxes = [...notes].map((note) => {
      if (note.element && isWide) note.height = note.element.offsetHeight;
      const height = isWide ? (note.height ?? rem(GUESSED_HEIGHT)) : rem(MARKER_HEIGHT);
      const parent = note.element?.offsetParent?.getBoundingClientRect();
      return { note, parent, height, top: locate(note, frame.top).top - frame.top };
    });
    const stacked = stack(
      boxes.sort((a, b) => a.top - b.top),
      indexOfActive(boxes),
    );
    for (const { note, parent, top } of stacked) {
      if (!note.element || !parent) continue;
      note.element.style.top = `${frame.top + top - parent.top}px`;
      note.element.style.right = `${parent.right - frame.right}px`;
    }
    placed = stacked;
  };
  const choose = (): void => {
    const [top, view] = [scroller.getBoundingClientRect().top - pageTop(), scroller.clientHeight];
    const wanted = near(placed, top - view / 2, top + 1.5 * view, indexOfActive(placed));
    const old = store.getState();
    const drawn = new Set([...wanted.map(({ note }) => note), ...[...old.drawn].filter(hasFocus)]);
    const isSeen = (note: Note): boolean =>
      Number(note.top) < top + 1.25 * view && Number(note.bottom) > top - view / 4;
    const marked = new Set([...notes].filter(isSeen));
    if (!shallow(drawn, old.drawn) || !shallow(marked, old.marked)) store.setState({ drawn, marked });
  };
  /** Scrolls as little as shows the open note with its words. */
  const reveal = (): void => {
    const { active, isOpen, isWide } = store.getState();
    const card = active?.element?.querySelector('article')?.getBoundingClientRect();
    if (!isOpen || !active || !card) return;
    mustReveal = false;
    for (const words of active.words().slice(0, 1)) showSideways(words);
    const [view, words] = [scroller.getBoundingClientRect(), locate(active, pageTop())];
    const covered = isWide
      ? card.bottom + keyboardHeight() - view.bottom
      : words.top + words.height - card.top;
    scroller.scrollTop += Math.min(Math.max(0, covered + FOOT), words.top - view.top - HEAD);
  };
  const update = (): void => {
    isQueued = false;
    const room = page.parentElement?.offsetWidth ?? 0;
    const isWide = room >= rem(WIDE);
    // Scrolling away from a text must not wrap the others anew, which might bring it back.
    const isNeeded = users > 0 || (isOfAllNotes && lastRemoved?.frame.isConnected === false);
    const kind = isWide ? 'cards' : store.getState().isOpen ? 'sheet' : 'markers';
    anchor?.settle();
    if (!isNeeded) delete page.dataset.margin;
    else if (kind !== page.dataset.margin) [page.dataset.margin, mustReveal] = [kind, true];
    page.style.setProperty('--page-w', `${room}px`);
    page.style.setProperty('--keyboard-h', `${keyboardHeight()}px`);
    if (isWide !== store.getState().isWide) store.setState({ isWide });
    anchor?.settle();
    place();
    if (mustReveal) reveal();
    choose();
  };
  const refresh = (): void => {
    if (!isQueued) queueMicrotask(update);
    isQueued = true;
  };
  const resized = new ResizeObserver((entries) => {
    mustReveal ||= entries.some(({ target }) => target.matches('[data-open]:focus-within'));
    place();
    // An observer must not change sizes.
    requestAnimationFrame(refresh);
  });
  store.subscribe((now, before) => {
    if (now.active === before.active && now.isOpen === before.isOpen) return;
    mustReveal = now.isOpen;
    refresh();
  });

  const noteAtCaret = (): Note | null => {
    const { focusNode, focusOffset = 0 } = getSelection() ?? {};
    const has = (range: Range): boolean => !!focusNode && range.isPointInRange(focusNode, focusOffset);
    return placed.findLast(({ note }) => note.words().some(has))?.note ?? null;
  };
  const followCaret = debounce(() => {
    const { drawn, active, isOpen } = store.getState();
    if ([...drawn].some(hasFocus)) return;
    const atCaret = noteAtCaret();
    if (atCaret !== active || isOpen) store.setState({ active: atCaret, isOpen: false });
  }, REST);
  /** To the note of the caret's words, or else the next. On selected words the shortcut starts a comment. */
  const goToNext = (event: KeyboardEvent): void => {
    const at = placed.findIndex(({ note }) => hasFocus(note));
    if (
      event.defaultPrevented ||
      document.activeElement?.closest('[role="dialog"]')?.contains(page) === false
    )
      return;
    if (at < 0 && getSelection()?.type === 'Range') return;
    const from = (focusRect() ?? scroller.getBoundingClientRect()).top - pageTop() - FOOT;
    const below = placed.find(({ note }) => Number(note.top) >= from)?.note;
    const active = (at < 0 ? (noteAtCaret() ?? below) : placed[at + 1]?.note) ?? placed[0]?.note;
    if (!active) return;
    event.preventDefault();
    store.setState({ active, isOpen: true });
  };
  const start = (): (() => void) => {
    const listening = new AbortController();
    const options = { passive: true, signal: listening.signal };
    for (const box of [page, scroller]) resized.observe(box, { box: 'border-box' });
    scroller.addEventListener('scroll', choose, options);
    document.addEventListener('selectionchange', followCaret, options);
    const onKeyboard = (): void => {
      mustReveal = true;
      refresh();
    };
    window.visualViewport?.addEventListener('resize', onKeyboard, options);
    const unbind = bindKeys({ [toBinding(KEYS.comment)]: goToNext }, { capture: true });
    const release = anchor?.hold({
      hasFocus: () => hasFocus(store.getState().active),
      top: () => store.getState().active?.words()[0]?.getClientRects()[0]?.top ?? null,
    });
    return () => {
      listening.abort();
      resized.disconnect();
      followCaret.cancel();
      unbind();
      release?.();
    };
  };
  const add = (note?: Note): (() => void) => {
    if (users++ === 0) stop = start();
    if (note) notes.add(note);
    refresh();
    return () => {
      if (--users === 0) stop?.();
      if (note) notes.delete(note);
      if (note === store.getState().active) store.setState({ active: null, isOpen: false });
      lastRemoved = note;
      refresh();
    };
  };
  const watch = (card: HTMLElement): (() => void) => {
    resized.observe(card);
    return () => resized.unobserve(card);
  };
  return { store, isOfAllNotes, add, watch, refresh };
}
