import { BLANK_BLOCK, BLANK_DAY, BLANK_RECORD, BLANK_RECORD_ITEM } from '../fields/tables.ts';
import type { BlockId, DayId, ItemId, MeetingId } from '../ids.ts';
import type { MeetingRecord, RecordItem } from '../meeting.ts';
import type { CalendarDate, Instant } from '../time.ts';

export const TASKS = 'tasks' as ItemId;
export const SECRET_TASKS = 'confidential-tasks' as ItemId;

/** An empty list for the tasks that are added outside a meeting. */
export function taskListRecord(
  seriesId: MeetingId | null,
  name: string,
  date: CalendarDate,
  createdAt: Instant,
): MeetingRecord {
  const item = (id: ItemId): RecordItem => ({ id, ...BLANK_RECORD_ITEM, confidential: id === SECRET_TASKS });
  const block = { id: 'tasks' as BlockId, ...BLANK_BLOCK, items: [item(TASKS), item(SECRET_TASKS)] };
  const meta = { ...BLANK_RECORD.meta, title: name, series: name, template: true, createdAt };
  return {
    ...BLANK_RECORD,
    meta: { ...meta, kind: 'tasks', ...(seriesId && { seriesId }) },
    days: [{ id: 'tasks' as DayId, ...BLANK_DAY, date, blocks: [block] }],
  };
}
