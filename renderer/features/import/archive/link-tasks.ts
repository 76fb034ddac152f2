// Rolling notes list an open task again every week. Linked, its lines read as one task (shared/domain/registers/tasks.ts).

import type { ActionId, PersonId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord, Person } from '../../../../shared/domain/meeting.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import { isClosed, tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import { mapItems } from '../../../../shared/domain/versions/said.ts';
import { mapBlocks } from '../../../../shared/text/map-blocks.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { readRegisters } from '../../../session/library/read-library.ts';
import type { Services } from '../../../session/services.tsx';

type OpenTasks = Map<string, { readonly id: ActionId; readonly date: string }>;

/** In the order given. A line with the words and assignees of a task that its series left open becomes a copy of that task. */
export async function linkRepeatedTasks(
  { library }: Pick<Services, 'library'>,
  records: readonly MeetingRecord[],
): Promise<readonly MeetingRecord[]> {
  const open: OpenTasks = new Map();
  const stored = records.some(({ meta }) => meta.series !== '')
    ? (await readRegisters(library)).registers
    : [];
  for (const { id, text, assignees, status, of, origin } of tasksOf(stored))
    if (!isClosed({ status }))
      open.set(keyOf(origin.of.series, text, of.people, assignees), { id, date: origin.line.day });
  const linked = new Map(
    records
      .filter(({ meta }) => meta.series !== '')
      .toSorted((a, b) => dateOf(a).localeCompare(dateOf(b)))
      .map((record) => [record, link(record, open)]),
  );
  return records.map((record) => linked.get(record) ?? record);
}

function keyOf(
  series: string,
  words: string,
  people: readonly Pick<Person, 'id' | 'name'>[],
  assignees: readonly PersonId[],
): string {
  const names = people.flatMap(({ id, name }) => (assignees.includes(id) ? name : []));
  return JSON.stringify([
    series,
    words
      .trim()
      .toLowerCase()
      .replace(/ ?[.,;!]$/, ''),
    names.sort(),
  ]);
}

function dateOf({ days }: MeetingRecord): string {
  return days[0]?.date ?? '';
}

function link(record: MeetingRecord, open: OpenTasks): MeetingRecord {
  const seen = new Set<string>();
  const line = (block: RichBlock): RichBlock => {
    if (block.type !== 'actionItem') return block;
    const { attrs, content } = block;
    const words = plainText(content.slice(0, 1));
    const key = keyOf(record.meta.series, words, record.people, attrs.assignees);
    const first = open.get(key);
    // Older minutes say nothing of a task that arose later.
    if (words.trim() === '' || seen.has(key) || (first && first.date > dateOf(record))) return block;
    seen.add(key);
    if (isClosed(attrs)) open.delete(key);
    else if (!first) open.set(key, { id: attrs.id, date: dateOf(record) });
    return first
      ? { ...block, attrs: { ...attrs, id: first.id, carriedFrom: attrs.carriedFrom ?? first.date } }
      : block;
  };
  return mapItems(record, (item) => ({
    ...item,
    minutes: mapBlocks(item.minutes, line),
    prep: mapBlocks(item.prep, line),
  }));
}
