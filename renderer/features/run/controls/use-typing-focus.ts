// The one home of the caret in Run. The *editors* of minutes register by item. A *request* asks for the caret in one, for a
// *reason*: a control was used, an item is shown, or nothing else takes a key, paste or click. `grantCaret` says from the *facts*
// to whom it is *granted*. A request that has to wait is *pending*, and replaces the one before. It is tried again when an editor
// registers or an overlay closes, and ends when the user goes elsewhere. While the editor's code loads, keys wait in `holdTyping`.

import { useEffect, useEffectEvent, useRef } from 'react';
import { flushSync } from 'react-dom';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { editors, notesFields, type Reason, run, type Target } from '../../../editor/open-minutes.ts';
import { loadEditor } from '../../../editor/text-editor.tsx';
import { ownNotesOf } from '../../../session/meeting/closed/own-notes.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { isOpenedTo } from '../../../session/meeting/run/to-write.ts';
import { useServices } from '../../../session/services.tsx';
import { useListen } from '../../../stores/listen.ts';
import { holdTyping, isHoldingTyping, whenComposed } from '../../../ui/hold-typing.ts';
import { focusOrigin, OVERLAY } from '../../../ui/keyboard/focus-origin.ts';
import { FIELD, FOCUSABLE, isWritingKey, replay } from '../../../ui/keyboard/replay-key.ts';
import { useMayTakeFocus } from '../../../ui/late-focus.ts';
import type { Selection } from '../use-selection.ts';
import { useVisit, type Visit } from '../visit.ts';
import { type CaretFacts, type Grant, grantCaret, READING_KEYS } from './caret-rules.ts';

// i18n-ignore: a selector for the editor of a shared text
const TEXT = '[data-findable][contenteditable="true"]';
// i18n-ignore: a CSS selector
const OWN_NOTES = '[data-own-notes] textarea';

type Request = Target & { readonly grant: Grant; endHold?: Dispose };

interface Circumstances {
  readonly canControl: boolean;
  readonly hasEnded: boolean;
  readonly folded: ReadonlySet<ItemId>;
}

export function useTypingFocus(
  { selected: shown, show, landingOf }: Selection,
  { canControl, hasEnded, folded }: Circumstances,
): void {
  const [open, { library }] = [useOpenMeeting(), useServices()];
  const visit = useVisit();
  const mayTakeFocus = useMayTakeFocus();
  const pending = useRef<Request | null>(null);

  /** Fulfils a request or gives it up, and returns `null`. Returns the request if it has to wait. */
  const settle = useEffectEvent((request: Request | null): Request | null => {
    if (!request || (request.endHold && !isHoldingTyping())) return null;
    const item = request.item ?? shown;
    const editor = editors.get(item);
    const isGranted = request.grant === 'anybody' || canControl || visit.hasWritten;
    const notes = editor ? undefined : notesFields.get(item);
    const isCovered = focused().closest(OVERLAY) || (editor?.view.dom ?? notes)?.closest('[inert]');
    const onDropped = (text: string): void => {
      if (item && open.closed.store.getState().items.has(item))
        ownNotesOf(open, library.settings).keep(item, text);
    };
    if (!isGranted || (editor === undefined && !notes)) request.endHold?.();
    else if (notes && !isCovered) whenComposed(() => notes.focus());
    else if (isCovered || (!editor && request.endHold)) return request;
    else if (editor) whenComposed(() => enter(visit, item, request.place));
    // The keys stay with their item, which may be confidential.
    else
      return { ...request, item, endHold: holdTyping({ work: loadEditor(), changesView: true, onDropped }) };
    return null;
  });
  // In the next frame, so that what a control or an overlay has done is drawn.
  const retry = useEffectEvent((): void => {
    if (pending.current) requestAnimationFrame(() => (pending.current = settle(pending.current)));
  });
  const request = useEffectEvent((reason: Reason, target: Target = {}): void => {
    const isHolding = pending.current?.endHold !== undefined;
    const grant = grantCaret(reason, {
      ...readFacts(visit, shown, pending.current !== null && !isHolding),
      hasEnded,
    });
    if (grant === 'nobody' || (isHolding && isHoldingTyping())) return;
    if (target.place) flushSync(() => target.item && show(target.item, 'end'));
    // Somebody who types into a folded item opens it.
    else if (reason === 'writing' && grant === 'anybody' && shown && folded.has(shown))
      flushSync(() => show(shown));
    const asked = { ...target, grant };
    // React's strict mode mounts a new editor twice, so an item that was opened to write in is entered again.
    const next = reason === 'sent' && !target.item ? asked : pending.current;
    pending.current = reason === 'press' || reason === 'change' ? asked : (settle(asked) ?? next);
    retry();
  });
  const isSent = shown !== null && isOpenedTo('write', shown);
  useEffect(() => {
    run.current = { shown, request, retry };
    if (visit.caretIn !== shown) visit.caretIn = null;
    if (landingOf(shown) !== 'none') request(isSent && mayTakeFocus() ? 'sent' : 'shown');
    const overlays = new MutationObserver(retry);
    overlays.observe(document.body, { childList: true });
    overlays.observe(document.documentElement, { subtree: true, attributeFilter: ['inert'] });
    return () => {
      overlays.disconnect();
      retry();
      run.current = null;
    };
  }, [shown, isSent, visit, mayTakeFocus, landingOf]);

  /** Asks for the caret. If that takes the focus into a field, stops the event and returns true. */
  const divert = (event: Event, reason: Reason): boolean => {
    if (focusKind() === 'field') return false;
    request(reason);
    if (focusKind() === 'field') event.stopImmediatePropagation();
    return focusKind() === 'field';
  };
  const noteTyping = ({ target }: Event): void => {
    const [item, items] = [itemOf(target), visit.typedIn.getState()];
    if (item || (target instanceof Element && target.closest(`${TEXT}, ${OWN_NOTES}`)))
      visit.hasWritten = true;
    if (item && !items.has(item)) visit.typedIn.setState(new Set(items).add(item), true);
  };
  useListen(
    window,
    {
      keydown: (event) => {
        const isMovingOn = focusKind() === 'field' || /^(?:Tab|F6|Arrow)/.test(event.key);
        if (isMovingOn && !focused().closest(OVERLAY) && !isHoldingTyping()) pending.current = null;
        const panelKeys = focused().closest<HTMLElement>('[data-beside]')?.dataset.beside;
        const reason = READING_KEYS.includes(event.key) ? 'reading-key' : 'writing';
        if (!isWritingKey(event) || panelKeys?.includes(event.key) || !divert(event, reason)) return;
        // Unless the editor handles the key, the browser applies it wherever the focus is after this event.
        if (!focused().dispatchEvent(new KeyboardEvent('keydown', event))) event.preventDefault();
      },
      paste: (event) => {
        noteTyping(event);
        if (!event.clipboardData || !divert(event, 'writing')) return;
        event.preventDefault();
        replay(event.clipboardData);
      },
      input: noteTyping,
      pointerdown: () => (pending.current = null),
      focusin: ({ target }) => (visit.caretIn = itemOf(target) ?? visit.caretIn),
      click: (event) => isOnBlankPage(event) && request('sent', { item: itemNear(event, shown) }),
    },
    { capture: true },
  );
}

/** Focuses minutes: at `place`, at the caret that they keep, or ready to begin a new line. */
function enter(visit: Visit, item: ItemId | null, place: Target['place']): void {
  const editor = editors.get(item);
  if (!editor || (editor.view.hasFocus() && !place)) return;
  if (!place) editor.commands[visit.caretIn === item ? 'restoreCaret' : 'arrive']();
  editor.view.focus();
  place?.(editor);
}

function readFacts(visit: Visit, shown: ItemId | null, isPending: boolean): Omit<CaretFacts, 'hasEnded'> {
  const [{ element }, typedIn] = [focusOrigin, visit.typedIn.getState()];
  const other = element?.isConnected === false && element.closest(OVERLAY) ? 'closed-overlay' : 'other';
  return {
    ...focusOrigin,
    focus: focusKind(),
    lastFocus: element?.matches(`${TEXT}, ${OWN_NOTES}`) ? 'text' : other,
    isPending,
    isInItem: shown !== null && (isOpenedTo('prepare', shown) || itemAround(focused()) === shown),
    hasTyped: shown && typedIn.has(shown) ? 'here' : visit.hasWritten ? 'elsewhere' : 'nowhere',
    isBack: visit.caretIn !== null,
  };
}

const focused = (): Element => document.activeElement ?? document.body;
const itemAround = (part: Element): ItemId | undefined =>
  part.closest<HTMLElement>('main [data-files-of]')?.dataset.filesOf as ItemId | undefined;

function focusKind(): CaretFacts['focus'] {
  const part = focused();
  if (part.matches(`${FIELD}, select`) || part.closest(OVERLAY) || isHoldingTyping()) return 'field';
  // Letters pick an option of a drop-down list that was reached by keyboard.
  if (focusOrigin.isNavigating && part.matches('[aria-haspopup="listbox"]')) return 'field';
  return part.matches('body, main') ? 'page' : part.matches('a') ? 'link' : 'control';
}

/** The item whose minutes `target` is the editor of. */
function itemOf(target: EventTarget | null): ItemId | null | undefined {
  if (!(target instanceof HTMLElement && target.isContentEditable)) return null;
  return [...editors.keys()].find((item) => editors.get(item)?.view.dom.contains(target));
}

function isOnBlankPage({ target, detail }: MouseEvent): boolean {
  if (!(target instanceof Element) || detail === 0 || focusOrigin.input !== 'mouse') return false;
  // Safari gives a clicked button no focus.
  const isBlank = target.closest('[data-run] > main') && !target.closest(`${FOCUSABLE}, label, summary`);
  return Boolean(isBlank) && focusKind() === 'page' && getSelection()?.isCollapsed !== false;
}

/** The item that was clicked. Beside the items, the one on screen while its minutes are in sight, else the nearest. */
function itemNear({ target, clientY }: MouseEvent, shown: ItemId | null): ItemId | null | undefined {
  const page = (target as Element).closest('main')?.getBoundingClientRect();
  const distance = (item: ItemId | null): number => {
    const { top, bottom } = editors.get(item)?.view.dom.getBoundingClientRect() ?? new DOMRect();
    const isInSight = page && bottom > page.top && top < page.bottom;
    return isInSight && item === shown ? -1 : Math.max(0, top - clientY, clientY - bottom);
  };
  return itemAround(target as Element) ?? [...editors.keys()].sort((a, b) => distance(a) - distance(b))[0];
}
