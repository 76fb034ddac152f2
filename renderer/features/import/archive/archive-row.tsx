import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import { isDateQuestion } from '../../../../shared/import/report/fidelity-report.ts';
import { Checkbox } from '../../../ui/checkbox.tsx';
import { Chip } from '../../../ui/chip.tsx';
import { DateField } from '../../../ui/date-field.tsx';
import { countWords } from '../count-words.ts';
import { type Asking, answerDate } from '../date-questions.tsx';
import styles from './archive-row.module.css';
import type { ArchiveEntry } from './import-archive.ts';

export interface ArchiveRowProps {
  readonly entry: ArchiveEntry;
  readonly asking: Asking;
  readonly isChosen: boolean;
  readonly isDuplicate: boolean;
  readonly onChosen: (isChosen: boolean) => void;
}

export function ArchiveRow({ entry, asking, isChosen, isDuplicate, onChosen }: ArchiveRowProps) {
  const {
    source,
    opened: { record, report },
  } = entry;
  const given = asking.answers.dates.get(source) ?? null;
  const date = record.days[0]?.date;
  const needsDate = report.findings.some(isDateQuestion);
  const doubts = report.findings.filter(
    (finding) => !isDateQuestion(finding) && finding.kind !== 'time-zone',
  );
  return (
    <li className={styles.meeting}>
      <div>
        <Checkbox label={record.meta.title || source.name} checked={isChosen} onChange={onChosen} />
        <div className={styles.about}>
          {source.name} · {countWords(record).join(', ')}
          {doubts.length > 0 && (
            <details>
              <summary>{doubts.length} to check</summary>
              {doubts
                .map(
                  ({ line, text, message }) =>
                    `${line === null ? '' : `Line ${line}: `}${text && `“${text.slice(0, 80)}” `}${message}`,
                )
                .join('\n')}
            </details>
          )}
        </div>
      </div>
      {(isDuplicate || entry.isRepeat) && <Chip>{isDuplicate ? 'Already imported' : 'Duplicate'}</Chip>}
      {needsDate && <Chip tone="warn">Needs a date</Chip>}
      {given !== null || report.findings.some(({ kind }) => kind === 'no-date') ? (
        <DateField
          label={`Date of ${source.name}`}
          hideLabel
          value={given}
          onChange={(next) => answerDate(asking, source, next)}
        />
      ) : (
        date && !needsDate && <time dateTime={date}>{formatDate(date, 'long')}</time>
      )}
    </li>
  );
}
