// A reader who is on the current item moves on with the meeting. Someone who is typing, has paused in mid-sentence or is
// selecting stays.

import { useEffect, useEffectEvent, useRef } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { isInSentence } from '../../editor/in-sentence.ts';
import { useListen } from '../../stores/listen.ts';

/** A note-taker who stops to listen for this long is still typing, in milliseconds. */
const TYPING_PAUSE = 20_000;
const TYPING_EVENTS = ['beforeinput', 'compositionupdate', 'paste'] as const;

export function useFollowLive(live: ItemId | null, shown: ItemId | null, show: (item: ItemId) => void): void {
  const typedAt = useRef(Number.NEGATIVE_INFINITY);
  const typedIn = useRef<{ readonly field: Element | null; readonly item: ItemId | null }>(null);
  const previous = useRef(live);

  const onInput = (): void => {
    typedAt.current = performance.now();
    typedIn.current = { field: document.activeElement, item: shown };
  };
  useListen(window, Object.fromEntries(TYPING_EVENTS.map((name) => [name, onInput])), { capture: true });

  const follow = useEffectEvent((from: ItemId | null, to: ItemId) => {
    const isBusy =
      performance.now() - typedAt.current < TYPING_PAUSE ||
      (typedIn.current?.item === shown && isInSentence(typedIn.current.field)) ||
      getSelection()?.isCollapsed === false ||
      document.activeElement?.closest('input, textarea, [role$="dialog"], [role="menu"]');
    if (!isBusy && shown !== to && (from === null || from === shown)) show(to);
  });
  useEffect(() => {
    const from = previous.current;
    previous.current = live;
    if (live !== null && live !== from) follow(from, live);
  }, [live]);
}
