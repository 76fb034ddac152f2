// A file's source, the result and what needs review, side by side. A narrow window shows the source or the other two.

import { type ReactNode, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { t } from '../../../shared/i18n/translate.ts';
import type { Correction, TypedTask } from '../../../shared/import/corrections/corrections.ts';
import { lineOfFinding } from '../../../shared/import/corrections/line-roles.ts';
import { formOf } from '../../../shared/import/corrections/typed/places.ts';
import { findingKey, meetingKeys } from '../../../shared/import/corrections/typed/typed-changes.ts';
import { detailsOf, typedCorrections } from '../../../shared/import/corrections/typed/typed-details.ts';
import type { OpenedFile as OpenedMeeting } from '../../../shared/import/open-file.ts';
import { type Finding, isDateQuestion } from '../../../shared/import/report/fidelity-report.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Segmented } from '../../ui/controls/segmented.tsx';
import { announce } from '../../ui/overlays/live-region.tsx';
import { describe, elsewhere } from './correction-words.ts';
import { DetailsDialog } from './edits/details-dialog.tsx';
import { type EditForm, OpenForm } from './edits/edit-button.tsx';
import { TaskDialog } from './edits/task-dialog.tsx';
import { WordsDialog } from './edits/words-dialog.tsx';
import { FindingsList, type FindingsListProps } from './findings-list.tsx';
import styles from './import-view.module.css';
import { NO_SELECTION, selectOnly } from './source/selection.ts';
import { SourcePane } from './source/source-pane.tsx';
import { suggestedMark } from './source/suggested-marks.ts';
import { correctionsOf, type MadeCorrection, type ReadFile } from './use-reading.ts';

export interface ReviewPanesProps extends Pick<FindingsListProps, 'asking' | 'zone' | 'onZone' | 'files'> {
  readonly source: OpenedFile;
  readonly opened: OpenedMeeting;
  /** Which of the file's meetings is shown. */
  readonly index?: number;
  /** The other files of its archive. */
  readonly others?: readonly ReadFile[];
  readonly children: ReactNode;
}

export function ReviewPanes(props: ReviewPanesProps) {
  const { source, opened, asking, others = [] } = props;
  const { answers, onAnswers } = asking;
  const lines = opened.lines?.length ? opened.lines : undefined;
  const meetings = useMemo(() => [opened, ...(opened.earlier ?? [])], [opened]);
  const [selection, setSelection] = useState(NO_SELECTION);
  const [pane, setPane] = useState<'result' | 'source'>('result');
  const [form, setForm] = useState<{ kind: EditForm | 'details'; task?: TypedTask } | null>(null);
  const task = form?.task;
  const shown = meetings[props.index ?? 0] ?? opened;
  const { record, report } = shown;
  const list = useRef<HTMLDivElement>(null);
  const keys = useMemo(() => meetingKeys(meetings), [meetings]);
  const meeting = keys[meetings.indexOf(shown)];
  // What was typed for another meeting of the file is listed there.
  const made = correctionsOf(answers, source).filter(
    ({ correction: one }) => one.meeting === meeting || !keys.includes(one.meeting),
  );

  const undo = (one: MadeCorrection): void => {
    onAnswers({
      ...answers,
      corrections: answers.corrections.filter(
        (other) => other !== one && !(one.step && other.step === one.step),
      ),
    });
    announce(t('common.undone'));
    // The button goes with its correction.
    list.current?.focus();
  };
  const show = (finding: Finding): void => {
    const line = lines && lineOfFinding(lines, finding);
    const mark = lines && suggestedMark(finding, lines);
    flushSync(() => {
      setPane('source');
      if (line)
        setSelection({
          ...selectOnly(Number(line.id)),
          parts: mark?.by === 'part' ? mark.values : undefined,
        });
    });
    list.current?.focus();
  };
  const last = made.at(-1);
  const add = (more: readonly MadeCorrection[]): void => {
    // A corrected date replaces the answer to the question about it.
    const hasDate = more.some(({ correction }) => correction.role === 'date');
    const dates = new Map([...answers.dates].filter(([file]) => file !== source || !hasDate));
    onAnswers({ ...answers, dates, corrections: [...answers.corrections, ...more] });
  };
  const correct = (correction: Correction, example: string, inAllFiles = false): void => {
    const one = { correction, example, source, inAllFiles };
    const isRepeat =
      JSON.stringify([last?.correction, last?.inAllFiles]) === JSON.stringify([correction, inAllFiles]);
    if (!isRepeat) add([one]);
    announce(`${describe(one)} ${elsewhere(one, others)}`.trim());
  };
  const edit = (made: Correction, example: string): MadeCorrection => ({
    correction: { ...made, meeting },
    example,
    source,
    inAllFiles: false,
  });
  const answer = (finding: Finding, how: Partial<Correction>): void => {
    const one = edit({ role: 'text', by: 'typed', values: [], ...how }, finding.text);
    add([one]);
    announce(describe(one));
  };
  const dismiss = (finding: Finding): void => answer(finding, { dismissed: findingKey(finding) });
  const apply = (finding: Finding): void => answer(finding, { accepted: finding });
  const onClose = (): void => setForm(null);
  const openForm = (kind: EditForm, id: string): void => {
    const task = formOf(record, lines ?? [], id);
    if (task) setForm({ kind, task });
  };
  const details = detailsOf(record, !report.findings.some(isDateQuestion));

  return (
    <div className={styles.review} data-pane={lines && pane}>
      {lines && (
        <>
          <nav className={styles.switch} aria-label={t('common.show')}>
            <Segmented
              label={t('common.show')}
              value={pane}
              onChange={setPane}
              options={[
                { id: 'result', label: t('import.result') },
                { id: 'source', label: t('import.source') },
              ]}
            />
          </nav>
          <SourcePane
            lines={lines}
            meetings={meetings}
            selection={selection}
            hasOtherFiles={others.length > 0}
            isMain={pane === 'source'}
            listRef={list}
            onSelect={setSelection}
            onUndo={last && (() => undo(last))}
            onCorrect={correct}
          />
        </>
      )}
      <section
        role={pane === 'result' ? 'main' : undefined}
        className={styles.understood}
        aria-label={t('import.preview')}
        tabIndex={0}
      >
        <div className={styles.column}>
          {lines && (
            <div className={styles.editDetails}>
              <Button size="sm" onPress={() => setForm({ kind: 'details' })}>
                {t(opened.earlier ? 'import.editNames' : 'import.editDetails')}
              </Button>
            </div>
          )}
          <OpenForm value={lines && openForm}>{props.children}</OpenForm>
        </div>
        {form?.kind === 'details' && (
          <DetailsDialog
            details={details}
            hasDate={!opened.earlier}
            onClose={onClose}
            onSave={(typed) =>
              add(
                typedCorrections(details, typed).map((one) => ({
                  ...edit(one, one.accepted?.text ?? one.values.join(', ')),
                  step: /title|date/.test(one.role) ? undefined : typed,
                })),
              )
            }
          />
        )}
        {task && form.kind === 'editWords' && (
          <WordsDialog
            place={task.place}
            onClose={onClose}
            onSave={(words) => add([edit({ role: 'text', by: 'typed', values: [], words }, words.text)])}
          />
        )}
        {task && form.kind !== 'editWords' && (
          <TaskDialog
            task={task}
            people={record.people}
            onClose={onClose}
            onSave={(typed) =>
              add([edit({ role: 'action', by: 'typed', values: [], task: typed }, typed.text)])
            }
          />
        )}
      </section>
      <aside tabIndex={-1} className={styles.findings} aria-label={t('import.needsReview')}>
        {made.length > 0 && (
          <section className={styles.corrections}>
            <h2>
              {t('import.corrections')} <span>{made.length}</span>
            </h2>
            <ul>
              {made.map((one) => (
                <li key={answers.corrections.indexOf(one)} className={styles.finding}>
                  <span className={styles.words}>{describe(one)}</span>
                  <Button
                    size="sm"
                    aria-label={t('import.undoCorrection', { correction: describe(one) })}
                    onPress={() => undo(one)}
                  >
                    {t('common.undo')}
                  </Button>
                  {one.inAllFiles && <p className={styles.elsewhere}>{elsewhere(one, others)}</p>}
                </li>
              ))}
            </ul>
          </section>
        )}
        <FindingsList
          {...props}
          file={source}
          encoding={opened.encoding}
          record={record}
          reviewed={opened.isEmbedded || props.others ? 0 : (record.review?.tasks.length ?? 0)}
          absent={record.attachments.filter(({ sha256 }) => sha256 && !opened.attachments.has(sha256))}
          // For an archive, the time zone is asked for once, in its list.
          findings={report.findings.filter(({ kind }) => !props.others || kind !== 'time-zone')}
          source={lines && { lines, show, correct, dismiss }}
          onApply={apply}
        />
      </aside>
    </div>
  );
}
