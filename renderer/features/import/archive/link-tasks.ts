// Rolling notes list an open task again every week. Linked, its lines read as one task (shared/domain/registers/tasks.ts).

import type { ActionId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord, RecordItem } from '../../../../shared/domain/meeting.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import { isClosed } from '../../../../shared/domain/registers/tasks.ts';
import { mapBlocks } from '../../../../shared/text/map-blocks.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';

type OpenTasks = Map<string, { readonly id: ActionId; readonly date: string }>;

/** In the order given. A line with the words and assignees of a task that its series left open becomes a copy of that task. */
export function linkRepeatedTasks(records: readonly MeetingRecord[]): readonly MeetingRecord[] {
  const open: OpenTasks = new Map();
  const linked = new Map(
    records
      .filter(({ meta }) => meta.series !== '')
      .toSorted((a, b) => dateOf(a).localeCompare(dateOf(b)))
      .map((record) => [record, link(record, open)]),
  );
  return records.map((record) => linked.get(record) ?? record);
}

function dateOf({ days }: MeetingRecord): string {
  return days[0]?.date ?? '';
}

function link(record: MeetingRecord, open: OpenTasks): MeetingRecord {
  const seen = new Set<string>();
  const line = (block: RichBlock): RichBlock => {
    if (block.type !== 'actionItem') return block;
    const { attrs, content } = block;
    const words = plainText(content.slice(0, 1)).trim().toLowerCase();
    const names = record.people.flatMap(({ id, name }) => (attrs.assignees.includes(id) ? name : []));
    const key = JSON.stringify([record.meta.series, words, names.sort()]);
    if (words === '' || seen.has(key)) return block;
    seen.add(key);
    const first = open.get(key);
    if (isClosed(attrs)) open.delete(key);
    else if (!first) open.set(key, { id: attrs.id, date: dateOf(record) });
    return first
      ? { ...block, attrs: { ...attrs, id: first.id, carriedFrom: attrs.carriedFrom ?? first.date } }
      : block;
  };
  const item = (each: RecordItem): RecordItem => ({
    ...each,
    minutes: mapBlocks(each.minutes, line),
    prep: mapBlocks(each.prep, line),
    slots: each.slots.map(item),
  });
  const days = record.days.map((day) => ({
    ...day,
    blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(item) })),
  }));
  return { ...record, days };
}
