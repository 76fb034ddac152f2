// Corrections that change the result after a file has been read: typed details, wording, tasks and dismissed warnings. Pure.

import { groupBy } from '../../../../shared/base/group-by.ts';
import type { NewId } from '../../../../shared/domain/ids.ts';
import type { Correction } from '../../../../shared/import/corrections/corrections.ts';
import type { ImportedMeeting, ImportResult } from '../../../../shared/import/import-page.ts';
import { createFinding, type Finding } from '../../../../shared/import/report/fidelity-report.ts';
import { runsOf } from '../../../../shared/import/tree/hoist.ts';
import { type Suggested, withSuggested } from './apply-suggestion.ts';
import type { Place } from './places.ts';
import { withTyped } from './typed-details.ts';
import { type TypedTask, withTask } from './typed-task.ts';
import { type TypedWords, withWords } from './typed-words.ts';

export interface Edit extends Correction {
  /** One of `meetingKeys`. */
  readonly meeting?: string | undefined;
  readonly task?: TypedTask | undefined;
  readonly words?: TypedWords | undefined;
  readonly accepted?: Suggested | undefined;
  /** The `findingKey` of a warning. */
  readonly dismissed?: string | undefined;
}

export const isForReader = ({ task, words, accepted, dismissed }: Edit): boolean =>
  !(task || accepted || words || dismissed);

export const findingKey = ({ reason, line, text }: Finding): string => `${reason.key}/${line}/${text}`;

/** Ids are new with each reading, so meetings go by their dates. A file's only meeting has no key: its date may be corrected. */
export function meetingKeys(meetings: readonly ImportedMeeting[]): (string | undefined)[] {
  const dateOf = ({ record }: ImportedMeeting): string => record.days[0]?.date ?? '';
  const byDate = groupBy(meetings, dateOf);
  return meetings.map((one) =>
    meetings.length > 1 ? `${dateOf(one)}/${byDate.get(dateOf(one))?.indexOf(one)}` : undefined,
  );
}

/** The place whose words it replaces, if any. */
export function rewordedBy({ task, words }: Edit): Place[] {
  const typed = task?.place.kind === 'action' ? task : words;
  return typed && typed.text !== typed.place.words ? [typed.place] : [];
}

/** In order, since each was made on the result of those before. One whose line or meeting is gone is reported. */
export function withEdits<T extends ImportResult>(result: T, edits: readonly Edit[], newId: NewId): T {
  const meetings = [result, ...(result.earlier ?? [])];
  const keys = meetingKeys(meetings);
  const typed = edits.filter(({ by, dismissed }) => by === 'typed' && !dismissed);
  const [newest, ...earlier] = meetings.map((read, i) => {
    const missed = typed.filter(({ meeting }) => i === 0 && !keys.includes(meeting));
    const own = typed.filter(({ meeting }) => meeting === keys[i]);
    const { record, report } = runsOf(own, (one) => !isForReader(one)).reduce<ImportedMeeting>(
      (before, run) => {
        const after = withRun(before, run, newId);
        if (!after) missed.push(...run);
        return after ? withDroppedLinks(before, after) : before;
      },
      withoutStrays(
        read,
        typed.filter((one) => !own.includes(one)),
      ),
    );
    const dismissed = new Set(edits.map((one) => one.meeting === keys[i] && one.dismissed));
    const findings = [
      ...missed.map(({ task, words, accepted, values }) =>
        createFinding('correction', null, (task ?? words ?? accepted)?.text ?? values.join(', '), {
          key: 'import.finding.correctedGone',
        }),
      ),
      ...report.findings.filter((one) => !dismissed.has(findingKey(one))),
    ];
    return { record, report: { ...report, findings } };
  });
  return { ...result, ...newest, ...(result.earlier && { earlier }) };
}

/** The forms show no links, so the user cannot see which words carry one. */
function withDroppedLinks(before: ImportedMeeting, { record, report }: ImportedMeeting): ImportedMeeting {
  const linksIn = (value: unknown) => new Set(JSON.stringify(value).match(/(?<="href":")[^"]+/g));
  const kept = linksIn(record.days);
  const dropped = [...linksIn(before.record.days)]
    .filter((href) => !kept.has(href))
    .map((href) => createFinding('link', null, href, { key: 'import.finding.linkDropped' }));
  return { record, report: { ...report, findings: [...dropped, ...report.findings] } };
}

function withRun(
  before: ImportedMeeting,
  run: readonly Edit[],
  newId: NewId,
): ImportedMeeting | null | undefined {
  const { task, words, accepted } = run[0] ?? {};
  if (task) return withTask(before, task, newId);
  if (words) return withWords(before, words);
  return accepted ? withSuggested(before, accepted) : withTyped(before, run, newId);
}

/** The reader lists every typed name in each meeting of the file. */
function withoutStrays({ record, report }: ImportedMeeting, others: readonly Edit[]): ImportedMeeting {
  const names = new Set(others.flatMap(({ values }) => values));
  const mentions = names.size > 0 ? JSON.stringify({ ...record, people: [] }) : '';
  const people = record.people.filter(
    ({ id, kind, name, role }) =>
      kind !== 'named' || role || !names.has(name) || mentions.includes(JSON.stringify(id)),
  );
  return { record: { ...record, people }, report };
}
