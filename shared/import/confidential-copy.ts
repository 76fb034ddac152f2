// Quorum's own copies that include confidential items. A table marks each such row. The other formats that are read as pages
// say so only of the whole copy, and then all of it is confidential.

import { wallTime } from '../domain/calendar/zones.ts';
import { secretTitles } from '../domain/doubts/titles.ts';
import type { NewId } from '../domain/ids.ts';
import type { JoinWay, MeetingRecord, Person, RecordItem } from '../domain/meeting.ts';
import { marked } from '../domain/plan/confidential.ts';
import type { TimeZone } from '../domain/time.ts';
import { mapItems } from '../domain/versions/said.ts';
import type { RichBlock } from '../text/rich-text.ts';
import { outcomeItem } from './recognise/outcomes/read-outcomes.ts';
import { withOutcomes } from './recognise/read-record.ts';
import { textFor } from './tree/line-ids.ts';
import { type Page, type PagePart, type PageRow, pageCell } from './tree/page.ts';
import { partText } from './tree/sections.ts';

const WORD = '(?:Confidential|Vertraulich|Confidentiel|Confidencial)';
const STATUS = new RegExp(`^${WORD} · `, 'm');
/** After a series' name, or in a page header, the status is told by the date of the copy. */
const DATED_STATUS = new RegExp(`${WORD} · .{1,200},\\s.{5,25}\\d{4}\\b`);
const ROW_MARK = new RegExp(`\\[${WORD}\\]$`, 'i');

/** Whether a line is the status of a confidential copy. */
export function saysConfidential(text: string): boolean {
  return STATUS.test(text) || DATED_STATUS.test(text);
}

export function isConfidentialCopy({ isConfidential, parts, findings = [] }: Page): boolean {
  const margins = findings.filter(({ reason }) => reason?.key === 'import.finding.headerFooter');
  return (
    isConfidential ||
    margins.some(({ text }) => DATED_STATUS.test(text)) ||
    parts.some((part) => part.kind === 'text' && saysConfidential(partText(part)))
  );
}

/** A page without its marked rows, and one with only those; `null` where it has none. */
export function splitMarkedRows(page: Page): readonly [open: Page, secret: Page] | null {
  const [open, secret]: [PagePart[], PagePart[]] = [[], []];
  for (const [i, part] of page.parts.entries()) {
    const [head, ...rows] = part.kind === 'table' ? part.rows : [];
    const column = head?.cells.findIndex(({ text }) => text === 'Item' || text === 'Note') ?? -1;
    const isMarked = ({ cells }: PageRow): boolean => ROW_MARK.test(cells[column]?.text ?? '');
    if (part.kind !== 'table' || !head || !rows.some(isMarked)) {
      open.push(part);
      continue;
    }
    const unmarked = (row: PageRow): PageRow => ({
      ...row,
      cells: row.cells.map((cell, at) =>
        at === column
          ? pageCell([textFor(cell.nodes, cell.text.replace(ROW_MARK, '').trim())], cell.line)
          : cell,
      ),
    });
    const above = page.parts[i - 1];
    if (above?.kind === 'heading') secret.push(above);
    secret.push({ ...part, rows: [head, ...rows.filter(isMarked).map(unmarked)] });
    open.push({ ...part, rows: [head, ...rows.filter((row) => !isMarked(row))] });
  }
  return secret.length > 0
    ? [
        { ...page, parts: open },
        { title: page.title, parts: secret },
      ]
    : null;
}

/** Marks the items whose titles say that they are confidential. `null` if there are none. */
export function withSecretTitles(record: MeetingRecord): MeetingRecord | null {
  const secret = new Set(secretTitles(record.days).flatMap(({ items }) => items));
  return secret.size === 0 ? null : mapItems(record, (item) => marked(item, secret.has(item.id)));
}

/** Marks all that can be marked. Text that was kept in the meeting's details or overview cannot, and moves into an item. */
export function allConfidential(record: MeetingRecord, newId: NewId): MeetingRecord {
  const isNote = ({ kind, value, details }: JoinWay): boolean => kind === 'other' && value + details !== '';
  const notes = record.logistics.filter(isNote).map(({ label, value, details }) => {
    const lines = [value, ...details.split('\n')].filter(Boolean);
    const content = lines.map(
      (text): RichBlock => ({ type: 'paragraph', content: [{ type: 'text', text }] }),
    );
    return outcomeItem(label, content, { newId });
  });
  const { overview, ...rest } = record;
  if (overview) notes.unshift(outcomeItem(record.meta.title, overview.content, { newId }));
  return {
    ...rest,
    logistics: record.logistics.filter((entry) => !isNote(entry)),
    days: withItems(record, notes, newId).map((day) => ({
      ...day,
      blocks: day.blocks.map((block) => ({ ...block, items: block.items.map((item) => marked(item)) })),
    })),
    proposals: record.proposals.map((proposal) => marked(proposal)),
    attachments: record.attachments.map((file) => marked(file)),
    people: record.people.map((person) => marked(person, person.kind === 'guest' || person.kind === 'named')),
  };
}

/** Adds the meeting that was read from the marked rows to the one from the others. */
export function withSecretRows(open: MeetingRecord, rows: MeetingRecord, newId: NewId): MeetingRecord {
  const byName = new Map(open.people.map(({ name, id }) => [name, id]));
  const ids = new Map<unknown, unknown>(rows.people.map(({ name, id }) => [id, byName.get(name)]));
  const json = JSON.stringify(allConfidential(rows, newId));
  const secret: MeetingRecord = JSON.parse(json, (_, value) => ids.get(value) ?? value);
  // Only a guest, or somebody who is merely named, can be left out of a copy.
  const people = secret.people
    .filter(({ name }) => !byName.has(name))
    .map((person): Person => marked({ ...person, kind: person.kind === 'named' ? 'named' : 'guest' }));
  const items = secret.days.flatMap(({ blocks }) => blocks.flatMap((block) => block.items));
  return {
    ...open,
    days: withItems(open, items, newId),
    people: [...open.people, ...people],
    proposals: [...open.proposals, ...secret.proposals],
    attachments: [...open.attachments, ...secret.attachments],
    logistics: [...open.logistics, ...secret.logistics],
    next: [...open.next, ...secret.next],
  };
}

function withItems(
  { days, meta }: MeetingRecord,
  items: readonly RecordItem[],
  newId: NewId,
): MeetingRecord['days'] {
  return withOutcomes(
    days,
    items,
    { date: wallTime(meta.createdAt, meta.timeZone ?? ('UTC' as TimeZone)).date, undated: true },
    newId,
  );
}
