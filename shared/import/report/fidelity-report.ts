// What an import understood, what it understood with doubt, and what it could not place. Together with the record it
// accounts for every visible word of the page: a word is in the record, in `readings`, or in a finding that `isLeftOut`.

import { formatDate } from '../../domain/calendar/zones.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { inEnglish, type Message, type MessageKey, message } from '../../i18n/message.ts';
import type { LineKind } from '../tree/corrected.ts';

export type FindingKind =
  /** The zone is not stated, or stated in a way that is no zone name. */
  | 'time-zone'
  /** The title, the topics or the attendees were not found, or look wrong. */
  | 'structure'
  | 'date'
  /** No date was found, and the meeting is undated until the user gives one. */
  | 'no-date'
  /** Day and month could be swapped; such dates stay words until the user chooses. */
  | 'date-order'
  /** Text that was not understood where it stood, and is kept in the meeting's details. */
  | 'unplaced'
  | 'time'
  /** A time at which the meeting may start. It is the suggestion, if the half of the day is plain. */
  | 'start'
  /** Names in or below an item's title. Those of a title are the suggestion. */
  | 'presenter'
  /** An item without a start, or without a length because its neighbour has no start. */
  | 'untimed'
  | 'duration'
  /** Columns were taken by their content or place, not by their heading. */
  | 'columns'
  /** Somebody the page names who is on no list of it. */
  | 'person'
  /** A name one slip away from a person's: kept as written, the person is the suggestion. */
  | 'look-alike'
  /** The page shows a user name where a name should be. */
  | 'user-name'
  | 'action'
  /** Preparation and minutes were not told apart by the page. */
  | 'preparation'
  | 'proposal'
  | 'link'
  | 'image'
  | 'encoding'
  /** The structure of a PDF is guessed, and its scanned pages are not read. */
  | 'pdf'
  /** What the page says is confidential was marked so. */
  | 'confidential'
  /** A correction that could not be followed. */
  | 'correction'
  /** A table of contents: it lists what the page has anyway. */
  | 'contents'
  /** Words of the wiki around the page: buttons, placeholders, derived reports. */
  | 'furniture'
  /** Comments, hidden text and tracked deletions. A document that has any is not kept with the meeting. */
  | 'unseen'
  /** Text that found no place in the meeting. */
  | 'leftover';

export interface Finding {
  readonly kind: FindingKind;
  /** Line of the source, from 1; `null` for the page as a whole. */
  readonly line: number | null;
  /** The words of the page it is about; '' when it is about something missing. */
  readonly text: string;
  /** Worded by `explainFinding`. Values whose names end in "Date" are calendar dates. */
  readonly reason: Message;
  /** The explanation in English. */
  readonly message: string;
  /** What to take instead, ready to be applied. */
  readonly suggestion?: string;
  /** A weak doubt, such as one that rests on the file's name alone. It is told, not asked. */
  readonly isHint?: true;
}

/** Words that became structure (a time, a heading, a label) and therefore stand nowhere in the record as written. */
export interface Reading {
  readonly line: number;
  readonly text: string;
  /** What they were read as: "day", "start", "column heading". */
  readonly as: string;
}

/** A line of the source, which the result is compared with. */
export interface WrittenLine {
  readonly line: number | null;
  readonly text: string;
  /** The line's number in a numbered list. */
  readonly label?: string | undefined;
}

export interface FidelityCounts {
  readonly days: number;
  readonly blocks: number;
  /** Agenda items without breaks and closes. */
  readonly items: number;
  readonly breaks: number;
  readonly closes: number;
  readonly cancelled: number;
  readonly actions: number;
  readonly decisions: number;
  readonly attendees: number;
  readonly apologies: number;
  readonly people: number;
  readonly proposals: number;
  readonly attachments: number;
  readonly waysToJoin: number;
  readonly nextMeetings: number;
}

export interface FidelityReport {
  readonly source: string;
  readonly counts: FidelityCounts;
  readonly findings: readonly Finding[];
  readonly readings: readonly Reading[];
}

const LEFT_OUT: readonly FindingKind[] = ['contents', 'furniture', 'unseen', 'leftover'];

/** True for text that is in the report only, not in the record. */
export function isLeftOut(finding: Finding): boolean {
  return LEFT_OUT.includes(finding.kind);
}

export const isUnseen = ({ kind }: Finding): boolean => kind === 'unseen';

const TOLD_KINDS: readonly FindingKind[] = [
  'unplaced',
  'untimed',
  'user-name',
  'preparation',
  'proposal',
  'link',
  'image',
];
const TOLD: readonly MessageKey[] = [
  'import.finding.afternoon',
  'import.finding.dateFromName',
  'import.finding.noActions',
  'import.finding.noAssignee',
  'import.finding.noAttendees',
  'import.finding.noDecisions',
  'import.finding.oneAttendee',
  'import.finding.oneTopic',
  'import.finding.separateOutcomes',
  'import.finding.shortName',
  'import.finding.unlisted',
  'import.finding.vagueTitle',
];

/** True where the user has something to decide. The other findings only tell what was done, or what the document lacks. */
export function isQuestion(finding: Finding): boolean {
  const { kind, reason } = finding;
  if (reason.key === 'import.finding.linkDropped') return true;
  return !finding.isHint && !isLeftOut(finding) && !TOLD_KINDS.includes(kind) && !TOLD.includes(reason.key);
}

/** Findings that say the same are asked once, over their lines. */
export function countQuestions(findings: readonly Finding[]): number {
  return new Set(findings.filter(isQuestion).map(({ message }) => message)).size;
}

export function explainFinding(
  { kind, reason }: Pick<Finding, 'kind' | 'reason'>,
  format: (text: Message) => string,
  showDate: (date: CalendarDate, style: 'long') => string,
): string {
  const values = Object.entries(reason.values ?? {}).map(([name, value]) => [
    name,
    name.endsWith('Date') ? showDate(value as CalendarDate, 'long') : value,
  ]);
  const text = format({ ...reason, values: Object.fromEntries(values) });
  return kind === 'unplaced' ? format(message('import.finding.keptInDetails', { reason: text })) : text;
}

export function createFinding(
  kind: FindingKind,
  line: number | null,
  text: string,
  reason: Message,
): Finding {
  return { kind, line, text, reason, message: explainFinding({ kind, reason }, inEnglish, formatDate) };
}

/** The lines that something was read from. */
export interface Origin {
  readonly kind: LineKind;
  readonly lines: readonly string[];
  /** The id of the item, action, decision or motion. */
  readonly made?: string | undefined;
  /** The id of an earlier one, for which `made` was left out. */
  readonly repeats?: string;
}

/** Collects findings and readings while a page is read. */
export interface ReportDraft {
  find(kind: FindingKind, line: number | null, text: string, reason: Message, suggestion?: string): void;
  /** Like `find`, for what `isHint`. */
  hint(kind: FindingKind, line: number | null, text: string, reason: Message): void;
  /** Makes hints of the findings so far that are `isWeak`. */
  soften(isWeak: (finding: Finding) => boolean): void;
  read(line: number, text: string, as: string): void;
  /** Gives lines their role. */
  assign(kind: LineKind, lines: readonly string[], made?: string): void;
  repeat(made: string, earlier: string): void;
  /** Turns the leftovers so far into `unplaced` findings, and gives their texts for the caller to keep. */
  keepLeftovers(): string[];
  finish(): { findings: readonly Finding[]; readings: readonly Reading[] };
}

/** What is assigned goes into `origins`. */
export function draftReport(origins: Origin[] = []): ReportDraft {
  const findings: Finding[] = [];
  const readings: Reading[] = [];
  return {
    find(kind, line, text, reason, suggestion) {
      const finding = createFinding(kind, line, text.trim(), reason);
      findings.push(suggestion === undefined ? finding : { ...finding, suggestion });
    },
    hint(kind, line, text, reason) {
      findings.push({ ...createFinding(kind, line, text.trim(), reason), isHint: true });
    },
    soften(isWeak) {
      for (const [index, finding] of findings.entries())
        if (isWeak(finding)) findings[index] = { ...finding, isHint: true };
    },
    read(line, text, as) {
      if (text.trim() !== '') readings.push({ line, text: text.trim(), as });
    },
    assign(kind, lines, made) {
      if (lines.length > 0) origins.push({ kind, lines, made });
    },
    repeat(made, repeats) {
      origins.push({ kind: 'skipped', lines: [], made, repeats });
    },
    keepLeftovers: () =>
      findings.flatMap((finding, index) => {
        if (finding.kind !== 'leftover') return [];
        findings[index] = createFinding('unplaced', finding.line, finding.text, finding.reason);
        return finding.text === '' ? [] : [finding.text];
      }),
    finish: () => ({
      findings: findings.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0)),
      readings: readings.toSorted((a, b) => a.line - b.line),
    }),
  };
}

/** True where the record lacks a date until the user answers. */
export function isDateQuestion({ kind }: Finding): boolean {
  return kind === 'no-date' || kind === 'date-order';
}
