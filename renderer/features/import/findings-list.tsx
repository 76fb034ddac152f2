import { CircleCheck } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { formatClock } from '../../../shared/domain/calendar/display.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { parseClock } from '../../../shared/domain/plan/plan-times.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Finding } from '../../../shared/import/report/fidelity-report.ts';
import { Button } from '../../ui/controls/button.tsx';
import { suggestionOf } from './apply-suggestion.ts';
import styles from './import-view.module.css';
import { type SortedFindings, sameMessage } from './sort-findings.ts';
import { ZoneQuestion } from './zone-question.tsx';

export interface FindingsListProps {
  readonly sorted: SortedFindings;
  readonly record: MeetingRecord;
  readonly asksZone: boolean;
  /** Questions that come before all else, and how many of them are open. */
  readonly children: ReactNode;
  readonly questions: number;
  readonly onZone: (zone: TimeZone | null) => void;
  readonly onRecord: (record: MeetingRecord) => void;
}

export function FindingsList(props: FindingsListProps) {
  const { sorted, asksZone } = props;
  const groups = sorted.groups.filter(({ id }) => !(asksZone && id === 'zone'));
  const zoneFinding = sorted.groups.find(({ id }) => id === 'zone')?.findings[0];
  const count = groups.reduce((sum, group) => sum + group.findings.length, 0);
  return (
    <>
      <h2>
        {t('import.needsReview')}{' '}
        <span>{count + props.questions + (asksZone && props.record.meta.timeZone === null ? 1 : 0)}</span>
      </h2>
      {props.children}
      {asksZone && (
        <ZoneQuestion finding={zoneFinding} zone={props.record.meta.timeZone} onZone={props.onZone} />
      )}
      {count > 0 && <p className={styles.how}>{t('import.fixHint')}</p>}
      {count + props.questions === 0 && !asksZone && (
        <p className={styles.none}>
          <CircleCheck /> {t('import.noIssues')}
        </p>
      )}
      {groups.map((group) => (
        <section key={group.id} className={styles.group}>
          <h3>
            {t(`import.group.${group.id}`)} · {group.findings.length}
          </h3>
          <Findings findings={group.findings} {...props} />
        </section>
      ))}
      {sorted.leftOut.length > 0 && (
        <details className={styles.leftovers}>
          <summary>{t('import.skipped', { count: sorted.leftOut.length })}</summary>
          <p className={styles.message}>{t('import.skippedHint')}</p>
          <Findings findings={sorted.leftOut} {...props} />
        </details>
      )}
    </>
  );
}

/** Findings that say the same say it once, over their lines. */
function Findings(props: FindingsListProps & { readonly findings: readonly Finding[] }) {
  return sameMessage(props.findings).map(({ message, findings }) => (
    <div key={`${message}/${findings[0]?.line}`} className={styles.cluster}>
      <p className={styles.message}>{message}</p>
      <ul>
        {findings
          .filter((finding) => finding.text !== '' || finding.suggestion !== undefined)
          .map((finding) => (
            <FindingLine key={`${finding.line}/${finding.text}`} finding={finding} {...props} />
          ))}
      </ul>
    </div>
  ));
}

function FindingLine(props: FindingsListProps & { readonly finding: Finding }) {
  const { finding, record, onRecord } = props;
  const [applied, setApplied] = useState({ finding, done: '' });
  // Reading the file again with a date undoes what was applied.
  const done = applied.finding === finding ? applied.done : '';
  const suggestion = suggestionOf(finding, record);
  const time = finding.kind === 'time' ? parseClock(finding.suggestion ?? '') : null;
  return (
    <li className={styles.finding}>
      <span className={styles.words}>{finding.text && t('import.quoted', { text: finding.text })}</span>
      <span className={styles.end}>
        {finding.line !== null && (
          <span className={styles.line}>{t('import.line', { line: finding.line })}</span>
        )}
        {!done && suggestion && (
          <Button
            size="sm"
            onPress={() => {
              onRecord(suggestion.apply(record));
              setApplied({ finding, done: suggestion.done });
            }}
          >
            {suggestion.label}
          </Button>
        )}
      </span>
      {done && (
        <span className={styles.message} role="status">
          {done}
        </span>
      )}
      {time !== null && (
        <span className={styles.message}>{t('import.didYouMean', { time: formatClock(time) })}</span>
      )}
    </li>
  );
}
