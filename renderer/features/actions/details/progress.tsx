// How an action item went: dated notes, in the minutes below it. A note is kept when one leaves its field.

import { useId, useState } from 'react';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import { displayLanguage } from '../../../../shared/domain/calendar/region.ts';
import { missingReason, reasonNote } from '../../../../shared/domain/registers/status-reason.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { Avatar } from '../../../ui/display/avatar.tsx';
import { useUnsubmitted } from '../../../ui/editing/use-draft.ts';
import { type ActionEntry, namesOf } from '../model/action-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from './action-details.module.css';
import { ConfidentialMark } from './confidential-mark.tsx';
import { LineText } from './task-tickets.tsx';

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
  // The note would be stored in a public item of another meeting.
  const isRefused = reviewing?.hasSecretReview && !entry.confidential && text === '';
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
      {entry.progress.length > 0 && (
        <ol className={styles.notes}>
          {entry.progress.map((note, i) => {
            const [name = ''] = note.by === null ? [] : namesOf(entry, [note.by]);
            const when = note.date === null ? t('actions.noDate') : formatDate(note.date, 'long');
            return (
              // biome-ignore lint/suspicious/noArrayIndexKey: notes have no identity but their place
              <li key={i}>
                <Avatar name={name} size="sm" />
                <div>
                  <span className={styles.when}>
                    {when}
                    {name && `, ${name}`}
                  </span>
                  <ConfidentialMark of={note} />
                  <LineText of={entry.of} text={note.text} />
                </div>
              </li>
            );
          })}
        </ol>
      )}
      {!readOnly && isRefused && <p className={styles.when}>{t('actions.review.confidential')}</p>}
      {!readOnly && !isRefused && (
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
            // What is written is not left by closing the details.
            if (event.key === 'Escape' && text !== '') event.stopPropagation();
          }}
        />
      )}
    </section>
  );
}
