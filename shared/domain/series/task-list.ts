import { EMPTY_RICH_DOC } from '../../text/rich-text.ts';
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
  const item = (id: ItemId): RecordItem => ({
    ...{ id, kind: 'topic', title: '', presenters: [], presenterNote: '', start: null, duration: '' },
    ...{ cancelled: null, confidential: id === SECRET_TASKS, tickets: [], slots: [] },
    ...{ prep: EMPTY_RICH_DOC, minutes: EMPTY_RICH_DOC },
  });
  const block = {
    id: 'tasks' as BlockId,
    title: '',
    moderators: [],
    items: [item(TASKS), item(SECRET_TASKS)],
  };
  return {
    meta: {
      title: name,
      series: name,
      timeZone: null,
      template: true,
      createdAt,
      kind: 'tasks',
      ...(seriesId && { seriesId }),
    },
    days: [{ id: 'tasks' as DayId, date, title: '', blocks: [block] }],
    ...{ logistics: [], people: [], proposals: [], comments: [], run: [], attendance: [], attachments: [] },
    ...{ next: [], publications: [] },
  };
}
