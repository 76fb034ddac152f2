import { CircleCheck, X } from 'lucide-react';
import { formatClock } from '../../../shared/domain/calendar/display.ts';
import type { Attachment, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { parseClock } from '../../../shared/domain/plan/plan-times.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { t, translate } from '../../../shared/i18n/translate.ts';
import type { Correction } from '../../../shared/import/corrections/corrections.ts';
import type { CorrectedLine } from '../../../shared/import/corrections/line-roles.ts';
import { suggestionOf } from '../../../shared/import/corrections/typed/apply-suggestion.ts';
import {
  countQuestions,
  type Finding,
  isDateQuestion,
  isLeftOut,
} from '../../../shared/import/report/fidelity-report.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { describeWarnings, namedOnly } from '../../../shared/publish/exported.ts';
import { Button, IconButton } from '../../ui/controls/button.tsx';
import { excerpt, suggestionLabel } from './correction-words.ts';
import { type Asking, DateOrderQuestion, DateQuestion } from './date-questions.tsx';
import { EncodingQuestion } from './encoding-question.tsx';
import styles from './import-view.module.css';
import { SkippedFiles } from './skipped-files.tsx';
import { sameMessage, sortFindings } from './sort-findings.ts';
import { suggestedMark } from './source/suggested-marks.ts';
import type { ReadFile } from './use-reading.ts';
import { ZoneQuestion } from './zone-question.tsx';

export interface SourceActions {
  readonly lines: readonly CorrectedLine[];
  /** Selects the line of a finding. */
  show(finding: Finding): void;
  correct(correction: Correction, example: string): void;
  dismiss(finding: Finding): void;
}

export interface FindingsListProps {
  readonly file: OpenedFile;
  readonly findings: readonly Finding[];
  readonly record: MeetingRecord;
  /** How many action items of its review are stored in other meetings, and so do not come with this file. */
  readonly reviewed?: number;
  /** The attachments that the file names and does not hold, as a JSON file does all. */
  readonly absent?: readonly Attachment[];
  readonly asking: Asking;
  /** Given for a text file that is not valid Unicode. */
  readonly encoding?: string | undefined;
  readonly zone?: TimeZone | null | undefined;
  /** Given where the time zone is to be asked for. */
  readonly onZone?: ((zone: TimeZone | null) => void) | undefined;
  /** The files of its archive, of which some may have been skipped. */
  readonly files?: readonly ReadFile[] | undefined;
  readonly onApply: (finding: Finding) => void;
  /** Missing where the file has no lines to show. */
  readonly source: SourceActions | undefined;
}

export function FindingsList(props: FindingsListProps) {
  const { findings, asking, zone = null, onZone, reviewed = 0, absent = [] } = props;
  const sorted = sortFindings(findings);
  const asksZone = onZone !== undefined;
  const groups = sorted.groups.filter(({ id }) => !(asksZone && id === 'zone'));
  const zoneFinding = findings.find(({ kind }) => kind === 'time-zone');
  const count = countQuestions(groups.flatMap((group) => group.findings));
  const open = count + findings.filter(isDateQuestion).length;
  return (
    <>
      <h2>
        {t('import.needsReview')} <span>{open + (asksZone && zone === null ? 1 : 0)}</span>
      </h2>
      {props.encoding && (
        <EncodingQuestion
          asking={asking}
          source={props.file}
          encoding={props.encoding}
          isGuess={findings.some(({ kind }) => kind === 'encoding')}
        />
      )}
      <DateQuestion asking={asking} source={props.file} findings={findings} />
      <DateOrderQuestion asking={asking} findings={findings} />
      <SkippedFiles files={props.files ?? []} />
      {asksZone && <ZoneQuestion finding={zoneFinding} zone={zone} onZone={onZone} />}
      {count > 0 && <p className={styles.how}>{t('import.fixHint')}</p>}
      {reviewed > 0 && <p className={styles.how}>{t('import.reviewElsewhere', { count: reviewed })}</p>}
      {absent.length > 0 && <p className={styles.how}>{describeWarnings(namedOnly(absent), translate)}</p>}
      {open === 0 && !asksZone && reviewed === 0 && absent.length === 0 && (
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
          <Findings {...props} findings={group.findings} />
        </section>
      ))}
      {sorted.unseen.length > 0 && (
        <section className={styles.group}>
          <h3>{t('import.unseen', { count: sorted.unseen.length })}</h3>
          <Findings {...props} findings={sorted.unseen} source={undefined} />
        </section>
      )}
      {sorted.remarks.length > 0 && (
        <details className={styles.leftovers}>
          <summary>{t('import.remarks', { count: sorted.remarks.length })}</summary>
          <Findings {...props} findings={sorted.remarks} />
        </details>
      )}
      {sorted.leftOut.length > 0 && (
        <details className={styles.leftovers}>
          <summary>{t('import.skipped', { count: sorted.leftOut.length })}</summary>
          <p className={styles.message}>{t('import.skippedHint')}</p>
          <Findings {...props} findings={sorted.leftOut} />
        </details>
      )}
    </>
  );
}

const FIRST_LINES = 3;

/** Findings that say the same say it once, over their lines. */
function Findings(props: FindingsListProps) {
  return sameMessage(props.findings).map(({ message, findings }) => {
    const quoted = findings.filter(({ text, suggestion }) => text !== '' || suggestion !== undefined);
    const lines = [...new Map(quoted.map((one) => [`${one.line}/${one.text}`, one]))].map(
      ([key, finding]) => <FindingLine key={key} finding={finding} {...props} />,
    );
    const more = lines.length > FIRST_LINES + 1 ? lines.splice(FIRST_LINES) : [];
    // Below the last line, so that nothing unseen is marked.
    const all = props.source && lines.length > 1 && (
      <MarkButton findings={quoted} source={props.source} isAll isBusy={props.asking.isBusy} />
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
  /** The warnings on screen are about to change. */
  readonly isBusy?: boolean;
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
      isDisabled={props.isBusy === true}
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
