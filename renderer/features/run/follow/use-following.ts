// Collects the facts for `followStep`, and carries out its answer. `useFollowScroll` does the scrolling.

import { useCallback, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { editors, finishLine, requestCaret } from '../../../editor/open-minutes.ts';
import { useClosedItems } from '../../../session/meeting/closed/use-closed.ts';
import { useLocked } from '../../../session/meeting/meeting-context.tsx';
import { useListen } from '../../../stores/listen.ts';
import { OVERLAY } from '../../../ui/keyboard/focus-origin.ts';
import { FIELD, isWritingKey, replay } from '../../../ui/keyboard/replay-key.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { READING_KEYS } from '../controls/caret-rules.ts';
import type { Selection } from '../use-selection.ts';
import { useVisit } from '../visit.ts';
import { compareReaders, type FollowStep, followStep, nextPlace, type Place } from './follow-rule.ts';
import { isInText, useWriting } from './use-writing.ts';

/** Milliseconds between looks at a writer who may have come to rest. */
const CHECK_EVERY = 500;

export interface Following {
  /** An item runs, and the user's selection or view is elsewhere. */
  readonly isAway: boolean;
  /** The user writes on in an item that the meeting has left. */
  readonly isWaiting: boolean;
  /** Whether the view is to keep up with the running item's minutes at this moment. */
  readonly readsOn: () => boolean;
  /** Whether the user has typed in the selected item. */
  readonly isWriting: () => boolean;
  readonly setScrolledAway: (isAway: boolean) => void;
}

/** Call it before `useTypingFocus`, whose key listener has to come after this one's. */
export function useFollowing(
  running: ItemId | null,
  { selected, asked, show }: Selection,
  confidential: ReadonlySet<ItemId>,
): Following {
  const [closed, readOnly, visit] = [useClosedItems(), useLocked(), useVisit()];
  const place = usePlace(running, selected, asked !== null);
  const [isScrolledAway, setScrolledAway] = useState(false);
  if (isScrolledAway && running === null) setScrolledAway(false);
  const [waitsIn, setWaitsIn] = useState<ItemId | null>(null);
  const writing = useWriting(selected, () => setScrolledAway(false));

  /** `isLineOver` is asked only on the way into a confidential item. */
  const stepOf = (isLineOver: () => boolean): FollowStep => {
    if (running === null || selected === null) return 'stay';
    const canWrite = !readOnly && closed.get(running)?.status !== 'outsider';
    const hasWritten = writing.hasTyped() || visit.typedIn.getState().has(selected);
    const readers = compareReaders(selected, running, { confidential, closed });
    return followStep({
      ...writing.read(),
      place,
      isScrolledAway,
      mustCarry: canWrite && readers === 'fewer' && isLineOver(),
      mightDisclose: hasWritten && readers === 'others',
    });
  };
  const carry = (): void => {
    finishLine();
    requestCaret('sent', { item: running, place: (editor) => editor.commands.arrive() });
  };
  const isInMinutes = (): boolean => editors.get(selected)?.view.hasFocus() === true;
  const isApart = running !== null && place !== 'running' && place !== 'chosen';

  const check = useEffectEvent((): void => {
    if (!isApart) return;
    const step = stepOf(() => isInMinutes() && getSelection()?.isCollapsed !== false && writing.isLineOver());
    setWaitsIn(step === 'wait' ? selected : null);
    if (step === 'carry') carry();
    if (step !== 'go' && step !== 'select') return;
    if (writing.hasTyped()) finishLine();
    // The caret would take the page along. The next letter brings both to the running item.
    if (step === 'select' && isInText()) (document.activeElement as HTMLElement).blur();
    show(running, step === 'go' ? 'end' : 'none');
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: each move of the timer is checked at once
  useEffect(() => {
    if (!isApart) return;
    // A key can make several transactions, and the page cannot change during an effect.
    const checkSoon = (): void => queueMicrotask(check);
    const editor = editors.get(selected)?.on('update', checkSoon);
    const timer = setInterval(check, CHECK_EVERY);
    checkSoon();
    return () => {
      editor?.off('update', checkSoon);
      clearInterval(timer);
    };
  }, [isApart, running, selected]);

  const carries = (isLineOver: () => boolean): boolean => {
    const isFree = (): boolean =>
      isInMinutes() || !document.activeElement?.closest(`${FIELD}, select, ${OVERLAY}`);
    return isApart && stepOf(() => isFree() && isLineOver()) === 'carry';
  };
  useListen(
    window,
    {
      keydown: (event) => {
        if (!isWritingKey(event) || READING_KEYS.includes(event.key) || !carries(writing.isLineOver))
          return writing.noteActivity(event);
        event.stopImmediatePropagation();
        carry();
        // Unless the editor handles the key, the browser applies it wherever the focus is after this event.
        if (!document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', event)))
          event.preventDefault();
      },
      paste: (event) => {
        const data = event.clipboardData;
        const addsLines = data && (data.files.length > 0 || /\n\s*\S/.test(data.getData('text/plain')));
        if (!data || !carries(() => addsLines || writing.isLineOver())) return;
        event.stopImmediatePropagation();
        event.preventDefault();
        carry();
        replay(data);
      },
    },
    { capture: true },
  );

  const latest = useRef(stepOf);
  useLayoutEffect(() => {
    latest.current = stepOf;
  });
  return useStable({
    isAway: running !== null && (isScrolledAway || place === 'chosen' || place === 'chosen-earlier'),
    isWaiting: isApart && waitsIn === selected,
    readsOn: useCallback(() => latest.current(() => false) === 'read-on', []),
    isWriting: writing.hasTyped,
    setScrolledAway,
  });
}

/** The browser's history entry remembers that its item was followed and not chosen, so that a reader who reloads catches up. */
function usePlace(running: ItemId | null, selected: ItemId | null, isAsked: boolean): Place {
  const now = { running, selected };
  const [known, setKnown] = useState(() => {
    const isChosen = isAsked && running !== null && history.state?.followed !== selected;
    return { ...now, place: nextPlace(isChosen ? 'chosen' : 'behind', now, now) };
  });
  const place = nextPlace(known.place, known, now);
  if (known.running !== running || known.selected !== selected) setKnown({ ...now, place });
  useEffect(() => {
    const followed = place === 'running' || place === 'behind' ? selected : null;
    if (isAsked && (history.state?.followed ?? null) !== followed)
      history.replaceState({ ...history.state, followed }, '');
  }, [place, selected, isAsked]);
  return place;
}
