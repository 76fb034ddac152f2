// Rolling notes list an open task again every week. Linked, its lines read as one task (shared/domain/registers/tasks.ts).

import type { ActionId, MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord, Person } from '../../../../shared/domain/meeting.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import { isFinished, tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import { mapItems } from '../../../../shared/domain/versions/said.ts';
import { findStatus } from '../../../../shared/grammar/action-text.ts';
import { namesIn } from '../../../../shared/grammar/name-list.ts';
import { isShortFor } from '../../../../shared/grammar/names.ts';
import { mapBlocks } from '../../../../shared/text/map-blocks.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { readRegisters } from '../../../session/library/read-library.ts';
import type { Services } from '../../../session/services.tsx';

/** The days on which a task was open. */
interface Span {
  readonly id: ActionId;
  owners: readonly string[];
  from: string;
  until: string | null;
  /** False where the meeting in which it arose was deleted. */
  hasOrigin: boolean;
}

type Spans = Map<string, readonly Span[]>;

/** The usual spelling of each name that has several. */
type Spellings = ReadonlyMap<string, string>;

/** In the order given. A line with the words and an assignee of a task that its series left open becomes a copy of that task. */
export async function linkRepeatedTasks(
  { library }: Pick<Services, 'library'>,
  records: readonly MeetingRecord[],
  /** The series that stored meetings are about to join. */
  joining: ReadonlyMap<MeetingId, string>,
  spellings: Spellings,
): Promise<readonly MeetingRecord[]> {
  const spans: Spans = new Map();
  const stored = records.some(({ meta }) => meta.series !== '')
    ? (await readRegisters(library)).registers
    : [];
  for (const { id, text, assignees, status, day, of, origin } of tasksOf(stored)) {
    const { key, owners } = identify(
      joining.get(origin.of.meeting) ?? origin.of.series,
      text,
      of.people,
      assignees,
      spellings,
    );
    const span = {
      id,
      owners,
      from: origin.line.day,
      until: isFinished({ status }) ? day : null,
      hasOrigin: origin.line.carriedFrom === null,
    };
    spans.set(key, [...(spans.get(key) ?? []), span]);
  }
  const linked = new Map(
    records
      .filter(({ meta }) => meta.series !== '')
      .toSorted((a, b) => dateOf(a).localeCompare(dateOf(b)))
      .map((record) => [record, link(record, spans, spellings)]),
  );
  return records.map((record) => linked.get(record) ?? record);
}

/** Links the meetings of a new series, given the oldest first, as their import will. */
export function linkAmong(records: readonly MeetingRecord[], spellings: Spellings): readonly MeetingRecord[] {
  const spans: Spans = new Map();
  return records.map((record) => link({ ...record, meta: { ...record.meta, series: '' } }, spans, spellings));
}

/** Names that were on no list of their meeting, and so stayed in the words: "Ann/BoE- Fix the gate". */
const UNLISTED = /^(\p{Lu}[\p{L}/ ]{0,40}?) ?- /u;

function identify(
  series: string,
  words: string,
  people: readonly Pick<Person, 'id' | 'name'>[],
  assignees: readonly PersonId[],
  spellings: Spellings,
): Pick<Span, 'owners'> & { readonly key: string } {
  const [head = '', written] = (assignees.length === 0 && UNLISTED.exec(words)) || [];
  const names = people.flatMap(({ id, name }) =>
    assignees.includes(id) ? (spellings.get(name) ?? name) : [],
  );
  const task = words.slice(head.length, findStatus(words)?.before).trim().toLowerCase();
  return {
    key: JSON.stringify([series, task.replace(/ ?[.,;!]$/, '')]),
    owners: [...names, ...namesIn(written?.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' '))].sort(),
  };
}

function shareOwner(some: readonly string[], others: readonly string[]): boolean {
  return some.some((a) => others.some((b) => a === b || isShortFor(a, b) || isShortFor(b, a)));
}

function dateOf({ days }: MeetingRecord): string {
  return days[0]?.date ?? '';
}

function link(record: MeetingRecord, spans: Spans, spellings: Spellings): MeetingRecord {
  const seen = new Set<string>();
  const line = (block: RichBlock): RichBlock => {
    if (block.type !== 'actionItem') return block;
    const { attrs, content } = block;
    const words = plainText(content.slice(0, 1));
    const { key, owners } = identify(record.meta.series, words, record.people, attrs.assignees, spellings);
    if (words.trim() === '' || seen.has(`${key}${owners}`)) return block;
    seen.add(`${key}${owners}`).add(attrs.id);
    const [date, all] = [dateOf(record), spans.get(key) ?? []];
    const isSame = (span: Span): boolean => `${span.owners}` === `${owners}`;
    const known = all.filter(
      (span) => !seen.has(span.id) && (isSame(span) || shareOwner(span.owners, owners)),
    );
    const open = known.filter(({ from, until }) => from <= date && (until === null || date < until));
    const current = open.findLast(isSame) ?? open.at(-1);
    if (current) {
      seen.add(current.id);
      current.owners = owners;
      if (isFinished(attrs)) current.until = date;
      return {
        ...block,
        attrs: { ...attrs, id: current.id, carriedFrom: attrs.carriedFrom ?? current.from },
      };
    }
    if (isFinished(attrs)) return block;
    // Otherwise, older minutes say nothing of a task that arose later.
    const orphan = known.find(({ from, hasOrigin }) => !hasOrigin && from > date);
    if (orphan) [orphan.from, orphan.hasOrigin] = [date, true];
    else spans.set(key, [...all, { id: attrs.id, owners, from: date, until: null, hasOrigin: true }]);
    return orphan ? { ...block, attrs: { ...attrs, id: orphan.id } } : block;
  };
  return mapItems(record, (item) => ({
    ...item,
    minutes: mapBlocks(item.minutes, line),
    prep: mapBlocks(item.prep, line),
  }));
}
