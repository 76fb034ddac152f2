// What the user's hands are doing in the selected item, as `followStep` needs to know it.

import type { TiptapEditorHTMLElement } from '@tiptap/core';
import { useMemo, useRef } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { isInSentence, isLineOver } from '../../../editor/in-sentence.ts';
import { editors } from '../../../editor/open-minutes.ts';
import { useListen } from '../../../stores/listen.ts';
import { OVERLAY } from '../../../ui/keyboard/focus-origin.ts';
import { FIELD } from '../../../ui/keyboard/replay-key.ts';
import type { FollowFacts } from './follow-rule.ts';

// i18n-ignore: a selector for minutes, preparation, the notes of a review and the overview
const TEXTS = 'main [contenteditable="true"]';
// i18n-ignore: a CSS selector
const EMPTY_OWN_NOTES = '[data-own-notes="empty"] *';

export const isInText = (): boolean => document.activeElement?.matches(TEXTS) === true;

export interface Writing {
  readonly read: () => Pick<FollowFacts, 'isBusy' | 'line' | 'pause'>;
  /** Whether the user has typed in the selected item since it was selected. */
  readonly hasTyped: () => boolean;
  /** Whether the next word would begin a new line of the selected item's minutes. */
  readonly isLineOver: () => boolean;
  readonly noteActivity: (event: Event) => void;
}

export function useWriting(selected: ItemId | null, onTyped: () => void): Writing {
  const last = useRef<{ item: ItemId | null; field: TiptapEditorHTMLElement | null; at: number }>(null);
  if (last.current?.item !== selected)
    last.current = { item: selected, field: null, at: Number.NEGATIVE_INFINITY };
  const hands = last.current;

  const writing = useMemo((): Writing => {
    const pause = (): number => performance.now() - hands.at;
    return {
      read: () => {
        const focus = document.activeElement ?? document.body;
        const editor = hands.field?.editor;
        // A field beside the page keeps its keys wherever the page goes.
        const isInField =
          focus.closest('main') !== null &&
          focus.matches(FIELD) &&
          !focus.matches(`${TEXTS}, ${EMPTY_OWN_NOTES}`);
        const isBusy =
          isInField ||
          focus.closest(OVERLAY) !== null ||
          getSelection()?.isCollapsed === false ||
          (editor?.isDestroyed === false && editor.view.composing);
        if (!hands.field) return { isBusy, line: null, pause: pause() };
        // The rest of a confidential sentence must not be typed into another item, also after a click elsewhere.
        const mayGoOn = hands.field === focus || hands.field.closest('[data-confidential]') !== null;
        const isEmpty = editor?.state.selection.$head.parent.content.size === 0;
        const line = mayGoOn && isInSentence(editor) ? 'unfinished' : isEmpty ? 'empty' : 'finished';
        return { isBusy, line, pause: pause() };
      },
      hasTyped: () => hands.field !== null,
      isLineOver: () => {
        const editor = editors.get(hands.item);
        return !editor || isLineOver(editor, pause());
      },
      noteActivity: ({ target }) => {
        if (target instanceof Element && target.closest(TEXTS)) hands.at = performance.now();
      },
    };
  }, [hands]);

  const noteInput = (): void => {
    const field = document.activeElement;
    if (!(field instanceof HTMLElement && field.closest(`${TEXTS}, main [data-files-of]`))) return;
    [hands.field, hands.at] = [field, performance.now()];
    if (field.closest('[data-files-of]')) onTyped();
  };
  useListen(
    window,
    {
      beforeinput: noteInput,
      compositionupdate: noteInput,
      paste: noteInput,
      pointerdown: writing.noteActivity,
    },
    { capture: true },
  );
  return writing;
}
