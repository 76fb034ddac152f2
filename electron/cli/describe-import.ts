import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { agendaItems } from '../../shared/domain/plan/find-item.ts';
import { collectRegisters } from '../../shared/domain/registers/registers.ts';
import {
  countQuestions,
  type FidelityReport,
  type Finding,
  type FindingKind,
  isDateQuestion,
  isLeftOut,
  isQuestion,
  isUnseen,
} from '../../shared/import/report/fidelity-report.ts';
import { terminalLine } from './terminal-line.ts';

const LONGEST_TITLE = 80;
const MOST_LINES = 12;

/** One line on what the meeting holds, then each kind of doubt and of text that was left out, with its lines. */
export function describeImport(record: MeetingRecord, report: FidelityReport | null): string {
  const { actions, decisions } = collectRegisters(record);
  const items = agendaItems(record.days).filter((item) => item.kind === 'topic' || item.kind === 'round');
  const held = [
    count(record.days.length, 'day'),
    count(items.length, 'item'),
    count(actions.length, 'action item'),
    count(decisions.length, 'decision'),
    count(record.people.length, 'person', 'people'),
    count(record.attachments.length, 'attachment'),
    count(record.proposals.length, 'proposal'),
  ];
  const title = terminalLine(record.meta.title, LONGEST_TITLE) || 'Untitled meeting';
  const lines = [`${title}: ${held.join(', ')}.`];
  const findings = report?.findings.filter(({ kind }) => kind !== 'time-zone') ?? [];
  const rank = (finding: Finding): number =>
    isDateQuestion(finding) || finding.kind === 'structure' ? 0 : 1;
  const questions = findings.filter(isQuestion).sort((a, b) => rank(a) - rank(b));
  const remarks = findings.filter((finding) => !isQuestion(finding) && !isLeftOut(finding));
  const left = findings.filter((finding) => isLeftOut(finding) && !isUnseen(finding));
  const sections = [
    [`Please check: ${count(countQuestions(questions), 'warning')}.`, questions],
    [`For information: ${count(remarks.length, 'remark')}.`, remarks],
    [`${count(left.length, 'passage')} not imported.`, left],
  ] as const;
  for (const [heading, own] of sections) {
    if (own.length > 0) lines.push(heading);
    for (const key of new Set(own.map(({ reason }) => reason.key)))
      lines.push(describeFindings(own.filter(({ reason }) => reason.key === key)));
  }
  const unseen = findings.filter(isUnseen);
  if (unseen.length > 0) lines.push(`Comments and hidden text: ${count(unseen.length, 'passage')} left out.`);
  for (const same of Map.groupBy(unseen, ({ message }) => message).values())
    lines.push(
      ...same
        .slice(0, MOST_LINES)
        .map((one, i) => describeFindings(i < MOST_LINES - 1 ? [one] : same.slice(i))),
    );
  if (record.meta.timeZone === null) lines.push('The time zone is not stated; give it with --zone.');
  return `${lines.join('\n')}\n`;
}

const REMEDIES: Partial<Record<FindingKind, string>> = {
  'no-date': ' None is printed; give it with --date YYYY-MM-DD.',
  'date-order': ' It was kept as words; choose with --date-order dmy or mdy.',
};

/** Of findings for one reason, the first is quoted and the others are given by line. */
function describeFindings([first, ...others]: readonly Finding[]): string {
  if (!first) return '';
  const { kind, line, text, message } = first;
  const quote = text === '' ? '' : `"${terminalLine(text, LONGEST_TITLE)}": `;
  const lines = [...new Set(others.flatMap((other) => other.line ?? []))];
  const shown = lines.length > MOST_LINES ? [...lines.slice(0, MOST_LINES), '…'] : lines;
  const places = lines.length === 0 ? '' : `: ${lines.length === 1 ? 'line' : 'lines'} ${shown.join(', ')}`;
  const more = others.length === 0 ? '' : ` (${others.length} more like this${places})`;
  return `  ${line === null ? '' : `line ${line}: `}${quote}${terminalLine(message)}${REMEDIES[kind] ?? ''}${more}`;
}

function count(n: number, one: string, many = `${one}s`): string {
  return `${n} ${n === 1 ? one : many}`;
}
