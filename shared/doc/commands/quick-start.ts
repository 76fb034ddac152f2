// The least a meeting needs before someone can take notes in it.

import type * as Y from 'yjs';
import { wallTime } from '../../domain/calendar/zones.ts';
import type { BlockId, EventId, ItemId, NewId } from '../../domain/ids.ts';
import type { Day } from '../../domain/meeting.ts';
import { type CalendarDate, type Instant, type TimeZone, timeOfDay } from '../../domain/time.ts';
import { command } from '../entity.ts';
import { readMeeting } from '../read-meeting.ts';
import { addBlock } from './blocks.ts';
import { addDay, editDay } from './days.ts';
import { addItem } from './items.ts';
import { appendRunEvent } from './run.ts';

/** Adds a day with the block that its items go into. */
export function addEmptyDay(doc: Y.Doc, newId: NewId, date: CalendarDate): BlockId | null {
  return command(doc, () => addBlock(doc, newId, addDay(doc, newId, { date })));
}

/** Adds a block if the day has none. */
export function lastBlockOf(doc: Y.Doc, newId: NewId, day: Day): BlockId | null {
  return day.blocks.at(-1)?.id ?? addBlock(doc, newId, day.id);
}

/** Starts a meeting that has no agenda: one item without a time limit, running from `at`. */
export function startWithoutAgenda(
  doc: Y.Doc,
  newId: NewId,
  {
    title,
    at,
    by,
    user,
    zone,
  }: {
    readonly title: string;
    readonly at: Instant;
    readonly by: string;
    readonly user?: string;
    readonly zone: TimeZone;
  },
): ItemId | null {
  const { date, minutes } = wallTime(at, zone);
  const { days } = readMeeting(doc);
  const day = days.find((each) => each.date === date) ?? days[0];
  return command(doc, () => {
    const id = day?.id ?? addDay(doc, newId, { date });
    editDay(doc, id, { unplannedStart: timeOfDay(minutes) });
    const block = day ? lastBlockOf(doc, newId, day) : addBlock(doc, newId, id);
    const item = block && addItem(doc, newId, block, { title, start: timeOfDay(minutes) });
    if (item) appendRunEvent(doc, { id: newId() as EventId, type: 'start', item, at, by }, user);
    return item;
  });
}
