// Somebody who stays on a public item while the meeting is on a confidential one may finish their line there. Their next line
// goes to the confidential item, unless they have chosen another item since the move. The way back has no such rule: a writer
// who lags behind would be taken into public minutes with the rest of the confidential ones.

import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { isLineOver } from '../../editor/in-sentence.ts';
import { editors, finishLine, requestCaret } from '../../editor/open-minutes.ts';
import { useListen } from '../../stores/listen.ts';
import { OVERLAY } from '../../ui/keyboard/focus-origin.ts';
import { FIELD, isWritingKey, replay } from '../../ui/keyboard/replay-key.ts';
import { READING_KEYS } from './controls/caret-rules.ts';

/** Milliseconds between looks at a line whose writer has paused. */
const CHECK_EVERY = 1_000;

/** `secret` is the running item if it is confidential or closed, the shown one is less so, and this person can write in it. */
export function useFollowConfidential(
  live: ItemId | null,
  shown: ItemId | null,
  secret: ItemId | null,
): void {
  const [place, setPlace] = useState({ live, shown, isLeftBehind: false });
  if (place.live !== live || place.shown !== shown)
    setPlace({ live, shown, isLeftBehind: place.shown === shown });
  const target = place.isLeftBehind ? secret : null;
  const activeAt = useRef(Number.NEGATIVE_INFINITY);

  const follow = (): void => {
    finishLine();
    requestCaret('sent', { item: target, place: (editor) => editor.commands.arrive() });
  };
  const isOver = (): boolean => {
    const editor = editors.get(shown);
    return !editor || isLineOver(editor, performance.now() - activeAt.current);
  };
  const isInMinutes = (): boolean => editors.get(shown)?.view.hasFocus() === true;
  const isOutsideFields = (): boolean => !document.activeElement?.closest(`${FIELD}, select, ${OVERLAY}`);
  const noteActivity = ({ target: part }: Event): void => {
    if (part instanceof Node && editors.get(shown)?.view.dom.contains(part))
      activeAt.current = performance.now();
  };

  const check = useEffectEvent((): void => {
    if (target && isInMinutes() && getSelection()?.isCollapsed !== false && isOver()) follow();
  });
  useEffect(() => {
    if (!target) return;
    // A key can make several transactions, and the page cannot change during an effect.
    const checkSoon = (): void => queueMicrotask(check);
    const editor = editors.get(shown)?.on('update', checkSoon);
    const timer = setInterval(check, CHECK_EVERY);
    checkSoon();
    return () => {
      editor?.off('update', checkSoon);
      clearInterval(timer);
    };
  }, [target, shown]);

  useListen(
    window,
    {
      keydown: (event) => {
        const isWriting = isWritingKey(event) && !READING_KEYS.includes(event.key);
        if (!target || !isWriting || !(isInMinutes() || isOutsideFields()) || !isOver()) {
          noteActivity(event);
          return;
        }
        event.stopImmediatePropagation();
        follow();
        // Unless the editor handles the key, the browser applies it wherever the focus is after this event.
        if (!document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', event)))
          event.preventDefault();
      },
      paste: (event) => {
        const { clipboardData } = event;
        if (!target || !clipboardData || !(isInMinutes() || isOutsideFields())) return;
        const addsLines =
          clipboardData.files.length > 0 || /\n\s*\S/.test(clipboardData.getData('text/plain'));
        if (!addsLines && !isOver()) return;
        event.stopImmediatePropagation();
        event.preventDefault();
        follow();
        replay(clipboardData);
      },
      beforeinput: noteActivity,
      compositionupdate: noteActivity,
      pointerdown: noteActivity,
    },
    { capture: true },
  );
}
