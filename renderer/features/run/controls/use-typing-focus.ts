// In Run, what a note-taker types or pastes outside a field or an overlay goes to the minutes on screen. No control has to know
// of this. People who reach a control by Tab, F6 or a screen reader keep their place and their keys.

import { useCallback, useEffect, useEffectEvent, useRef } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { CURRENT_MINUTES, editorIn, MINUTES } from '../../../editor/focus-text.ts';
import { isToPrepare } from '../../../session/meeting/run/to-prepare.ts';
import { isToWrite } from '../../../session/meeting/run/to-write.ts';
import { useListen } from '../../../stores/listen.ts';
import { isHoldingTyping, whenComposed } from '../../../ui/hold-typing.ts';
import { focusOrigin, OVERLAY } from '../../../ui/keyboard/focus-origin.ts';
import { FIELD, FOCUSABLE, isWritingKey, replay } from '../../../ui/keyboard/replay-key.ts';
import { useMayTakeFocus } from '../../../ui/late-focus.ts';
import { useVisit, type Visit } from '../visit.ts';

/** A menu has to close, or the editor to load, before the minutes can take the focus. */
const MAX_FRAMES = 120;
/** These keys begin no sentence, and a reader has other uses for them, such as scrolling. */
// i18n-ignore: values of KeyboardEvent.key
const READERS_KEYS = [' ', '?', 'Enter', 'Backspace'];

/**
 * Gives the minutes the focus before the next key, which input methods and dictation need.
 * `changesItem`: another item comes on screen, so keyboard users are taken to its minutes too.
 */
export type FocusMinutes = (changesItem: boolean) => void;

export function useTypingFocus(shown: ItemId | null, canControl: boolean): FocusMinutes {
  const visit = useVisit();
  const mayTakeFocus = useMayTakeFocus();
  /** The frame in which the minutes are next offered the focus, or 0. */
  const frame = useRef(0);
  const isNoteTaker = useRef(false);
  isNoteTaker.current = canControl || visit.typedIn.getState().size > 0;

  const cancel = useCallback((): void => {
    cancelAnimationFrame(frame.current);
    frame.current = 0;
  }, []);
  const focusSoon = useCallback(
    function attempt(isForAnybody: boolean, left = MAX_FRAMES): void {
      cancel();
      frame.current = requestAnimationFrame(() => {
        frame.current = 0;
        if ((isForAnybody || isNoteTaker.current) && !enter(visit) && left > 0)
          attempt(isForAnybody, left - 1);
      });
    },
    [visit, cancel],
  );
  useEffect(() => cancel, [cancel]);

  const isStray = (): boolean => {
    if (!isNoteTaker.current || isInField() || isHoldingTyping()) return false;
    return frame.current !== 0 || !focusOrigin.isNavigating || isOnPage();
  };
  const noteTyping = ({ target }: Event): void => {
    const [item, items] = [itemOf(target), visit.typedIn.getState()];
    if (item && !items.has(item)) visit.typedIn.setState(new Set(items).add(item), true);
  };
  useListen(
    window,
    {
      keydown: (event) => {
        if (!document.activeElement?.closest(OVERLAY) && (isInField() || /^(?:Tab|F6|Arrow)/.test(event.key)))
          cancel();
        if (!isStray() || !isWritingKey(event) || isPanelKey(event)) return;
        const isWriting = frame.current !== 0 || (shown !== null && visit.typedIn.getState().has(shown));
        // A clicked button or box would be pressed again.
        const isReading = !isWriting && (isOnPage() || document.activeElement?.matches('a'));
        if ((isReading && READERS_KEYS.includes(event.key)) || !enter(visit)) return;
        event.stopImmediatePropagation();
        // Unless the editor handles the key, the browser applies it wherever the focus is after this event.
        if (!document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', event)))
          event.preventDefault();
      },
      paste: (event) => {
        noteTyping(event);
        if (!event.clipboardData || !isStray() || !enter(visit)) return;
        event.stopImmediatePropagation();
        event.preventDefault();
        replay(event.clipboardData);
      },
      input: noteTyping,
      pointerdown: cancel,
      focusin: ({ target }) => (visit.caretIn = itemOf(target) ?? visit.caretIn),
      click: (event) => isOnBlankPage(event) && enter(visit, minutesNear(event)),
    },
    { capture: true },
  );

  const onShown = useEffectEvent((item: ItemId | null, isAsked: boolean) => {
    if (visit.caretIn !== item) visit.caretIn = null;
    if (isAsked && mayTakeFocus())
      return whenComposed(() => {
        enter(visit);
        // The editor may be yet to come, or be mounted again, as React's strict mode does.
        focusSoon(true);
      });
    if (item && isToPrepare(item)) return;
    const { element, input, isNavigating } = focusOrigin;
    // In All notes, it was the focus that chose this item.
    if (
      !item ||
      document.activeElement?.closest<HTMLElement>('main [data-files-of]')?.dataset.filesOf === item
    )
      return;
    const hadCaret = element?.matches('[data-findable][contenteditable="true"]') && input !== 'touch';
    const isBack = visit.caretIn !== null && input !== 'touch';
    const hasTyped = visit.typedIn.getState().size > 0;
    // A dialog that led here would return the focus to the old item's minutes, which All notes still shows.
    const isSent =
      input !== 'touch' &&
      (frame.current !== 0 || (element?.isConnected === false && element.closest(OVERLAY)));
    if (
      hadCaret ||
      (isSent && isStray()) ||
      (hasTyped && (input === 'mouse' || isBack) && !isNavigating && isStray())
    )
      enter(visit) || focusSoon(true);
    return undefined;
  });
  const isAsked = shown !== null && isToWrite(shown);
  useEffect(() => onShown(shown, isAsked), [shown, isAsked]);

  return useCallback(
    (changesItem) => {
      const { input } = focusOrigin;
      // On a phone the on-screen keyboard would cover the meeting.
      if (input !== 'touch' && (input !== 'keyboard' || changesItem)) focusSoon(input === 'keyboard');
    },
    [focusSoon],
  );
}

/** Focuses the minutes: at the caret that they keep, or ready to begin a new line. Nothing scrolls until a key is typed. */
function enter(visit: Visit, minutes = document.querySelector(CURRENT_MINUTES)): boolean {
  const editor = editorIn(minutes);
  if (!editor || document.activeElement?.closest(OVERLAY)) return false;
  const { view, commands } = editor;
  if (document.activeElement === view.dom) return true;
  if (visit.caretIn === itemOf(view.dom)) commands.restoreCaret();
  else commands.arrive();
  view.focus();
  return document.activeElement === view.dom;
}

/** The item whose minutes `target` is the editor of. */
function itemOf(target: EventTarget | null): ItemId | undefined {
  const minutes =
    target instanceof HTMLElement && target.isContentEditable ? target.closest<HTMLElement>(MINUTES) : null;
  return minutes?.dataset.minutesOf as ItemId | undefined;
}

function isInField(): boolean {
  const focused = document.activeElement;
  return Boolean(focused?.matches(`${FIELD}, select`) || focused?.closest(OVERLAY));
}

/** Whether the key is a shortcut of the side panel that has the focus. */
function isPanelKey({ key }: KeyboardEvent): boolean {
  return (
    document.activeElement?.closest<HTMLElement>('[data-beside]')?.dataset.beside?.includes(key) ?? false
  );
}

/** Whether no control has the focus. */
function isOnPage(): boolean {
  return document.activeElement?.matches('body, main') ?? true;
}

function isOnBlankPage({ target, detail }: MouseEvent): boolean {
  if (!(target instanceof Element) || detail === 0 || focusOrigin.input !== 'mouse') return false;
  // Safari gives a clicked button no focus.
  const isBlank = target.closest('[data-run] > main') && !target.closest(`${FOCUSABLE}, label, summary`);
  return Boolean(isBlank) && isOnPage() && getSelection()?.isCollapsed !== false;
}

/** The minutes of the item that was clicked. Beside the items, the current ones while they are in sight, else the nearest. */
function minutesNear({ target, clientY }: MouseEvent): Element | null {
  const item = (target as Element).closest('[data-files-of]');
  if (item) return item.querySelector(MINUTES);
  const page = (target as Element).closest('main')?.getBoundingClientRect();
  const distance = (minutes: Element): number => {
    const { top, bottom } = minutes.getBoundingClientRect();
    const isInSight = page && bottom > page.top && top < page.bottom;
    return isInSight && minutes.matches(CURRENT_MINUTES) ? -1 : Math.max(0, top - clientY, clientY - bottom);
  };
  return [...document.querySelectorAll(MINUTES)].sort((a, b) => distance(a) - distance(b))[0] ?? null;
}
