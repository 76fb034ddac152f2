import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { isDateQuestion } from '../../../../shared/import/report/fidelity-report.ts';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { DateField } from '../../../ui/controls/date-field.tsx';
import { Chip } from '../../../ui/display/chip.tsx';
import { countWords } from '../count-words.ts';
import { type Asking, answerDate } from '../date-questions.tsx';
import { findingText } from '../finding-text.ts';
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
              <summary>{t('import.toCheck', { count: doubts.length })}</summary>
              <p>
                {doubts
                  .map((finding) =>
                    [
                      finding.line !== null && t('import.line', { line: finding.line }),
                      finding.text && t('import.quoted', { text: finding.text.slice(0, 80) }),
                      findingText(finding),
                    ]
                      .filter(Boolean)
                      .join(' · '),
                  )
                  .join('\n')}
              </p>
            </details>
          )}
        </div>
      </div>
      {(isDuplicate || entry.isRepeat) && (
        <Chip>{isDuplicate ? t('import.alreadyImported') : t('import.duplicate')}</Chip>
      )}
      {needsDate && <Chip tone="warn">{t('import.needsDate')}</Chip>}
      {given !== null || report.findings.some(({ kind }) => kind === 'no-date') ? (
        <DateField
          label={t('import.dateOf', { name: source.name })}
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
