// Checks a meeting against its source, field by field. The readers go by exact phrases, so that they change nothing on a guess.
// The checks must not share those phrases, or they would miss what the readers miss. They go by broad shapes instead: a clock
// time, a run of names, a word that opens a line. Whatever has such a shape and is not in its field is a finding.
// For agenda items the burden of proof is reversed: an item passes if the source vouches for it.

import type { Day, MeetingRecord, RecordItem } from '../../domain/meeting.ts';
import type { DayDraft } from '../recognise/agenda/agenda-draft.ts';
import type { PlacedPage } from '../recognise/placed-part.ts';
import { compareFacts } from './compare-facts.ts';
import { compareItems, type ItemSource } from './compare-items.ts';
import { compareOutcomes, findRepeatedActions, softenProse } from './compare-outcomes.ts';
import { compareOutline } from './compare-outline.ts';
import { compareAttendance, findOddNames } from './compare-people.ts';
import type { ReportDraft } from './fidelity-report.ts';
import { linesOfParts } from './written-lines.ts';

export interface ReadAgenda extends Pick<ItemSource, 'isMinutes' | 'isPerson'> {
  readonly drafts: readonly DayDraft[];
  /** The days that were built of the drafts, item for item. */
  readonly days: readonly Day<RecordItem>[];
  /** The title of the item that the importer adds for loose text. */
  readonly notesTitle: string;
}

/** Bounds the time that a check takes. */
const MOST_LINES = 5000;

export function checkResult(
  record: MeetingRecord,
  placed: PlacedPage,
  { drafts, days, notesTitle, isMinutes, isPerson }: ReadAgenda,
  report: ReportDraft,
): void {
  const { page, parts } = placed;
  const written = linesOfParts(page.parts).filter(({ text }) => text !== '');
  const lines = written.slice(0, MOST_LINES);
  const settled = new Set(parts.flatMap(({ part }) => (part.corrected ? part.line : [])));
  const source: ItemSource = {
    headings: page.parts.filter((part) => part.kind === 'heading'),
    isMinutes,
    isPerson,
    isSettled: ({ line, title }) => settled.has(line) || title === notesTitle,
  };
  const blocks = drafts.flatMap((day) => day.blocks);
  const topics = blocks.flatMap(({ items }) => items).filter(({ title }) => title !== notesTitle);
  compareItems(drafts, days, source, report);
  compareOutline(blocks, lines, placed, source, report);
  compareFacts(record, lines, topics[0]?.line ?? 0, report);
  compareAttendance(record, lines, topics, report);
  findOddNames(record, lines, report);
  findRepeatedActions(record, report);
  softenProse(report);
  compareOutcomes(record, written, isMinutes, report);
}
