// How an action item went: its history, and a field for a note. A note is kept when one leaves its field.

import { useId, useState } from 'react';
import { displayLanguage } from '../../../../shared/domain/calendar/region.ts';
import { missingReason, reasonNote } from '../../../../shared/domain/registers/status-reason.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { useUnsubmitted } from '../../../ui/editing/use-draft.ts';
import { History } from '../follow-up/history.tsx';
import type { ActionEntry } from '../model/action-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from './action-details.module.css';

export function Progress({
  entry,
  autoFocus = false,
}: {
  readonly entry: ActionEntry;
  readonly autoFocus?: boolean;
}) {
  const question = missingReason(entry);
  const { edit, readOnly, today, me, people, reviewing } = useRegister(entry);
  const [text, setText] = useState('');
  useUnsubmitted(text.trim() !== '');
  const title = useId();
  const add = () => {
    const words = text.trim();
    setText('');
    if (words === '') return;
    const said = question ? reasonNote(question, words, displayLanguage()) : words;
    const note = { date: today, by: people.idIn(entry.of, me), text: said };
    edit([{ entry, note }], t('actions.noteAdded', { text: note.text }));
  };
  return (
    <section aria-labelledby={title} className={styles.part} data-undoable>
      <h3 id={title}>{t('actions.progress')}</h3>
      <History entry={entry} />
      {!readOnly && !reviewing?.reviewItem && (
        <TextField
          label={question ? t('actions.askReason', { status: question }) : t('actions.addNote')}
          hideLabel={!question}
          placeholder={question ? '' : t('actions.addNote')}
          autoFocus={autoFocus}
          value={text}
          onChange={setText}
          // Whoever only looks something up in another window has not finished the note.
          onBlur={() => document.hasFocus() && add()}
          onKeyDown={(event) => {
            if (event.key === 'Enter') add();
            if (event.key !== 'Escape' || text === '') return;
            // The first Escape keeps the note, and the second closes the details.
            event.stopPropagation();
            add();
          }}
        />
      )}
    </section>
  );
}
