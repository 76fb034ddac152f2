import { CircleCheck, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { formatClock } from '../../../shared/domain/calendar/display.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { parseClock } from '../../../shared/domain/plan/plan-times.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Correction } from '../../../shared/import/corrections/corrections.ts';
import type { CorrectedLine } from '../../../shared/import/corrections/line-roles.ts';
import { suggestionOf } from '../../../shared/import/corrections/typed/apply-suggestion.ts';
import { countQuestions, type Finding, isLeftOut } from '../../../shared/import/report/fidelity-report.ts';
import { Button, IconButton } from '../../ui/controls/button.tsx';
import { excerpt, suggestionLabel } from './correction-words.ts';
import styles from './import-view.module.css';
import { type SortedFindings, sameMessage } from './sort-findings.ts';
import { suggestedMark } from './source/suggested-marks.ts';
import { ZoneQuestion } from './zone-question.tsx';

export interface SourceActions {
  readonly lines: readonly CorrectedLine[];
  /** Selects the line of a finding. */
  show(finding: Finding): void;
  correct(correction: Correction, example: string): void;
  dismiss(finding: Finding): void;
  /** The warnings on screen are about to change. */
  readonly isBusy: boolean;
}

export interface FindingsListProps {
  readonly sorted: SortedFindings;
  readonly record: MeetingRecord;
  readonly zone?: TimeZone | null;
  /** Questions that come before all else, and how many of them are open. */
  readonly children: ReactNode;
  readonly questions: number;
  /** Given where the time zone is to be asked for. */
  readonly onZone?: ((zone: TimeZone | null) => void) | undefined;
  readonly onApply: (finding: Finding) => void;
  readonly source: SourceActions | undefined;
}

export function FindingsList(props: FindingsListProps) {
  const { sorted, zone = null, onZone } = props;
  const asksZone = onZone !== undefined;
  const groups = sorted.groups.filter(({ id }) => !(asksZone && id === 'zone'));
  const zoneFinding = sorted.groups.find(({ id }) => id === 'zone')?.findings[0];
  const count = countQuestions(groups.flatMap(({ findings }) => findings));
  return (
    <>
      <h2>
        {t('import.needsReview')} <span>{count + props.questions + (asksZone && zone === null ? 1 : 0)}</span>
      </h2>
      {props.children}
      {asksZone && <ZoneQuestion finding={zoneFinding} zone={zone} onZone={onZone} />}
      {count > 0 && <p className={styles.how}>{t('import.fixHint')}</p>}
      {count + props.questions === 0 && !asksZone && (
        <p className={styles.none}>
          <CircleCheck /> {t('import.noIssues')}
        </p>
      )}
      {props.source && <p className={styles.how}>{t('import.compareHint')}</p>}
      {groups.map((group) => (
        <section key={group.id} className={styles.group}>
          <h3>
            {t(`import.group.${group.id}`)} · {countQuestions(group.findings)}
          </h3>
          <Findings findings={group.findings} {...props} />
        </section>
      ))}
      {sorted.remarks.length > 0 && (
        <details className={styles.leftovers}>
          <summary>{t('import.remarks', { count: sorted.remarks.length })}</summary>
          <Findings findings={sorted.remarks} {...props} />
        </details>
      )}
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

const FIRST_LINES = 3;

/** Findings that say the same say it once, over their lines. */
function Findings(props: FindingsListProps & { readonly findings: readonly Finding[] }) {
  return sameMessage(props.findings).map(({ message, findings }) => {
    const quoted = findings.filter(({ text, suggestion }) => text !== '' || suggestion !== undefined);
    const lines = [...new Map(quoted.map((one) => [`${one.line}/${one.text}`, one]))].map(
      ([key, finding]) => <FindingLine key={key} finding={finding} {...props} />,
    );
    const more = lines.length > FIRST_LINES + 1 ? lines.splice(FIRST_LINES) : [];
    // Below the last line, so that nothing unseen is marked.
    const all = props.source && lines.length > 1 && (
      <MarkButton findings={quoted} source={props.source} isAll />
    );
    return (
      <div key={message} className={styles.cluster}>
        <p className={styles.message}>{message}</p>
        <ul>{lines}</ul>
        {more.length > 0 && (
          <details>
            <summary>{t('import.moreLines', { count: more.length })}</summary>
            <ul>{more}</ul>
            {all}
          </details>
        )}
        {more.length === 0 && all}
      </div>
    );
  });
}

function FindingLine(props: FindingsListProps & { readonly finding: Finding }) {
  const { finding, record, onApply, source } = props;
  const { kind, text, line } = finding;
  const time = kind === 'time' ? parseClock(finding.suggestion ?? '') : null;
  const place = line === null ? kind === 'structure' && t('common.show') : t('import.line', { line });
  return (
    <li className={styles.finding}>
      <span className={styles.words}>{text && t('import.quoted', { text })}</span>
      <span className={styles.end}>
        {place && source && (
          <Button size="sm" variant="quiet" className={styles.link} onPress={() => source.show(finding)}>
            {place}
          </Button>
        )}
        {line !== null && !source && <span className={styles.line}>{place}</span>}
        {source && <MarkButton findings={[finding]} source={source} />}
        {suggestionOf(finding, record) && (
          <Button
            size="sm"
            onPress={({ target }) => {
              focusNext(target);
              onApply(finding);
            }}
          >
            {suggestionLabel(finding)}
          </Button>
        )}
        {source && kind !== 'correction' && !isLeftOut(finding) && (
          <IconButton
            size="sm"
            label={t('import.dismiss', { text: excerpt(text) })}
            icon={<X />}
            onPress={({ target }) => {
              focusNext(target);
              source.dismiss(finding);
            }}
          />
        )}
      </span>
      {time !== null && (
        <span className={styles.message}>{t('import.didYouMean', { time: formatClock(time) })}</span>
      )}
    </li>
  );
}

/** Marks the words that findings with one message quote as what that message suspects. */
function MarkButton(props: {
  readonly findings: readonly Finding[];
  readonly source: SourceActions;
  readonly isAll?: boolean;
}) {
  const { findings, source, isAll } = props;
  const marks = findings.flatMap((one) => suggestedMark(one, source.lines) ?? []);
  const [first] = marks;
  if (!first || (isAll && marks.length < 2) || marks.some(({ role }) => role !== first.role)) return null;
  const values = [...new Set(marks.flatMap((one) => one.values))];
  const role = t(`import.role.${first.role}`);
  const example = findings.find((one) => suggestedMark(one, source.lines))?.text ?? '';
  return (
    <Button
      size="sm"
      isDisabled={isAll === true && source.isBusy}
      className={isAll ? styles.markAll : undefined}
      {...(!isAll && {
        'aria-label': `${t('import.markOne', { role })}: ${t('import.quoted', { text: example })}`,
      })}
      onPress={({ target }) => {
        focusNext(target);
        source.correct({ ...first, values }, example);
      }}
    >
      {isAll ? t('import.markAll', { role, count: values.length }) : t('import.markOne', { role })}
    </Button>
  );
}

/** The button goes with its warning. */
function focusNext(button: Element): void {
  const next = button.closest('li')?.nextElementSibling?.querySelector('button');
  (next ?? button.closest('aside'))?.focus({ preventScroll: true });
}
