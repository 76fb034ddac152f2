// Takes the keys at a closed item that has no editor: before its session has begun or opened, while that cannot be edited,
// and for somebody who is not its reader.

import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { editors, registerNotesField } from '../../../editor/open-minutes.ts';
import { ownNotesOf } from '../../../session/meeting/closed/own-notes.ts';
import { useClosedItem, useHasWritableHome } from '../../../session/meeting/closed/use-closed.ts';
import { useLocked, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { holdTyping } from '../../../ui/hold-typing.ts';
import styles from './item-page.module.css';

export function OwnNotesField({ item }: { readonly item: ItemId }): ReactNode {
  const open = useOpenMeeting();
  const notes = ownNotesOf(open, useServices().library.settings);
  const text = useStore(notes.texts, (texts) => texts[item] ?? '');
  const closed = useClosedItem(item);
  const readOnly = useLocked();
  const hasHome = useHasWritableHome(item);
  const takesKeys = !readOnly && !hasHome;
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const isComposing = useRef(false);
  const [hasCaret, setCaret] = useState(false);
  useLayoutEffect(() => {
    const element = takesKeys && field.current;
    if (!element) return;
    // Typing goes on after the notes of an earlier visit.
    if (document.activeElement !== element) element.selectionStart = element.value.length;
    return registerNotesField(item, element);
  }, [item, takesKeys]);
  useLayoutEffect(() => {
    if (!hasCaret) return;
    notes.setCaret(item);
    return () => notes.setCaret(null);
  }, [notes, item, hasCaret]);
  // The notes are typed again in the session's editor, so that a sentence goes on and "a:" makes an action item.
  useEffect(() => {
    if (!hasCaret || closed?.status !== 'member' || takesKeys) return;
    const handOver = (): void => {
      const editor = editors.get(item);
      if (!notes.isDue(item) || document.activeElement !== field.current) return;
      if (!editor || isComposing.current || !document.hasFocus()) {
        frame = requestAnimationFrame(handOver);
        return;
      }
      const typed = notes.texts.getState()[item] ?? '';
      holdTyping({ field: editor.view.dom, typed, onDropped: (rest) => notes.keep(item, rest) });
      notes.write(item, '');
      if (closed.resumeAfter) editor.commands.resumeAfter(closed.resumeAfter);
      else editor.commands.arrive();
      editor.view.focus();
    };
    let frame = requestAnimationFrame(handOver);
    return () => cancelAnimationFrame(frame);
  }, [notes, item, hasCaret, closed, takesKeys]);
  if (!takesKeys && !hasCaret && text === '') return null;
  const isWaiting = takesKeys && closed?.status !== 'outsider';
  return (
    <div className={styles.aside} data-own-notes={text ? 'written' : 'empty'}>
      <TextField
        multiline
        label={t('closed.notes.label')}
        description={t(isWaiting ? 'closed.notes.waiting' : 'closed.notes.private')}
        inputRef={field}
        value={text}
        onChange={(next) => notes.write(item, next)}
        onFocusChange={setCaret}
        onCompositionStart={() => (isComposing.current = true)}
        onCompositionEnd={() => (isComposing.current = false)}
      />
      {text !== '' && !readOnly && hasHome && (
        <Button size="sm" className={styles.asideButton} onPress={() => notes.addToMinutes(item)}>
          {t('closed.notes.add')}
        </Button>
      )}
    </div>
  );
}
