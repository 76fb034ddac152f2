import { formatDate, formatDateRange } from '../../../shared/domain/calendar/display.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { cx } from '../../ui/cx.ts';
import { InPlace } from '../../ui/in-place.tsx';
import { type ActionEntry, isOverdue, NO_DATE } from './action-entry.ts';
import { DueChoice } from './due-choice.tsx';
import { useRegister } from './register-context.ts';
import styles from './register-table.module.css';

/** The due date in words; a press opens a date field and the dates most often meant. */
export function DueCell({ entry }: { readonly entry: ActionEntry }) {
  const { today, edit, readOnly } = useRegister(entry);
  const late = isOverdue(entry, today);
  const words = dueWords(entry.due, today);
  const shown = <span className={cx(late && styles.late, !entry.due && styles.nobody)}>{words}</span>;
  if (readOnly) return shown;
  return (
    <InPlace
      label={`When is it due: ${entry.text}`}
      name={`${late ? `Overdue, due ${words}` : saidDue(entry.due, today)}: ${entry.text}`}
      value={shown}
    >
      {(close) => (
        <DueChoice
          due={entry.due}
          today={today}
          onClose={close}
          onChange={(due) => edit([{ entry, patch: { due } }], `${saidDue(due, today)}: ${entry.text}`)}
        />
      )}
    </InPlace>
  );
}

/** "Fri 28 Nov", with the year when it is not this one. */
export function dueWords(due: CalendarDate | null, today: CalendarDate): string {
  if (due === null) return NO_DATE;
  return due.slice(0, 4) === today.slice(0, 4) ? formatDate(due, 'short') : formatDateRange(due, due);
}

/** "Due Fri 28 Nov", where it stands alone. */
export function saidDue(due: CalendarDate | null, today: CalendarDate): string {
  return due === null ? NO_DATE : `Due ${dueWords(due, today)}`;
}
