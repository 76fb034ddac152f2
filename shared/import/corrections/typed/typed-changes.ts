// The corrections that no line holds: typed details, wording, tasks and answers to warnings. They change the built meetings.

import type { ImportedMeeting } from '../../read-meetings.ts';
import type { ImportOptions } from '../../recognise/read-record.ts';
import { countRecord } from '../../report/count-record.ts';
import { createFinding, type Finding } from '../../report/fidelity-report.ts';
import { runsOf } from '../../tree/hoist.ts';
import type { Correction } from '../corrections.ts';
import type { CorrectedLine } from '../line-roles.ts';
import { withSuggested } from './apply-suggestion.ts';
import { namedIn } from './mentions.ts';
import { withTyped } from './typed-details.ts';
import { withTask } from './typed-task.ts';
import { withWords } from './typed-words.ts';

export const findingKey = ({ reason, line, text }: Finding): string => `${reason.key}/${line}/${text}`;

/** Ids are new with each reading, so meetings go by their dates. A file's only meeting has no key: its date may be corrected. */
export function meetingKeys(meetings: readonly ImportedMeeting[]): (string | undefined)[] {
  const dateOf = ({ record }: ImportedMeeting): string => record.days[0]?.date ?? '';
  const byDate = Map.groupBy(meetings, dateOf);
  return meetings.map((one) =>
    meetings.length > 1 ? `${dateOf(one)}/${byDate.get(dateOf(one))?.indexOf(one)}` : undefined,
  );
}

/** In order, since each was made on the result of those before. One whose line or meeting is gone is reported. */
export function withTypedChanges(
  meetings: readonly ImportedMeeting[],
  corrections: readonly Correction[],
  lines: readonly CorrectedLine[],
  options: ImportOptions,
): ImportedMeeting[] {
  const keys = meetingKeys(meetings);
  // A line that is marked as the title overrules one that was typed before.
  const marked = corrections.findLastIndex(({ role, by }) => role === 'title' && by !== 'typed');
  const typed = corrections.filter(
    ({ role, by, dismissed }, i) => by === 'typed' && !dismissed && !(role === 'title' && i < marked),
  );
  return meetings.map((read, i) => {
    const missed = typed.filter(({ meeting }) => i === 0 && !keys.includes(meeting));
    const own = typed.filter(({ meeting }) => meeting === keys[i]);
    const { record, report } = runsOf(own, (one) => one.values.length === 0).reduce<ImportedMeeting>(
      (before, run) => {
        const after = withRun(before, run, lines, options);
        if (!after) missed.push(...run);
        return after ? withDroppedLinks(before, after) : before;
      },
      withoutStrays(
        read,
        typed.filter((one) => !own.includes(one)),
      ),
    );
    const dismissed = new Set(corrections.map((one) => one.meeting === keys[i] && one.dismissed));
    const findings = [
      ...missed.map(({ task, words, accepted, values }) =>
        createFinding('correction', null, (task ?? words ?? accepted)?.text ?? values.join(', '), {
          key: 'import.finding.correctedGone',
        }),
      ),
      ...report.findings.filter((one) => !dismissed.has(findingKey(one))),
    ];
    return { record, report: { ...report, findings, counts: countRecord(record) } };
  });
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
  run: readonly Correction[],
  lines: readonly CorrectedLine[],
  options: ImportOptions,
): ImportedMeeting | null | undefined {
  const { task, words, accepted } = run[0] ?? {};
  if (task) return withTask(before, lines, task, options.newId);
  if (words) return withWords(before, lines, words);
  return accepted ? withSuggested(before, accepted, options.newId) : withTyped(before, run, options);
}

/** The reader lists every typed name in each meeting of the file. */
function withoutStrays({ record, report }: ImportedMeeting, others: readonly Correction[]): ImportedMeeting {
  const names = new Set(others.flatMap(({ values }) => values));
  if (names.size === 0) return { record, report };
  const isNamed = namedIn(record);
  const people = record.people.filter(
    ({ id, kind, name, role }) => kind !== 'named' || role || !names.has(name) || isNamed(id),
  );
  return { record: { ...record, people }, report };
}
