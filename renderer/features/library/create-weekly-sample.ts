import { writeRecord } from '../../../shared/doc/record.ts';
import { addDays, wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { SAMPLE_TASK } from '../../../shared/domain/registers/tasks.ts';
import { occurrenceId, seriesIdFrom } from '../../../shared/domain/series/next-id.ts';
import { weekdayOf, weeklyOn } from '../../../shared/domain/series/recurrence.ts';
import { DAY_MINUTES, timeOfDay } from '../../../shared/domain/time.ts';
import { listMeetings, readRegisters } from '../../session/library/read-library.ts';
import { createSeries } from '../../session/series/create-series.ts';
import type { SeriesServices } from '../../session/series/series-services.ts';
import { weeklySample } from './weekly-sample.ts';

/**
 * Makes a weekly series of last week's meeting and one that is about to begin, and resolves with the latter. The series ends today,
 * so that Home does not list an invented meeting every week. Today's sample is reused until it has been ended or deleted.
 */
export async function createWeeklySample(services: SeriesServices): Promise<MeetingId> {
  const { library, now, ownZone, newId } = services;
  const { date: today, minutes } = wallTime(now(), ownZone);
  const [all, { registers }] = await Promise.all([listMeetings(library), readRegisters(library)]);
  const samples = registers.flatMap(({ seriesId, actions }) =>
    seriesId && actions.some(({ id }) => id.startsWith(SAMPLE_TASK)) ? occurrenceId(seriesId, today) : [],
  );
  const made = all.find(({ id, isOver, deletedAt }) => samples.includes(id) && !isOver && deletedAt === null);
  if (made) return made.id;

  // The next round time, so that the meeting does not begin behind schedule. It is still today.
  const start = timeOfDay(Math.min(minutes - (minutes % 5) + 5, DAY_MINUTES - 1));
  const { last, current } = weeklySample({ today, start, timeZone: ownZone, createdAt: now() }, newId);
  const [seriesId, since] = [seriesIdFrom(newId()), addDays(today, -7)];
  const store = (record: MeetingRecord, id: MeetingId): Promise<MeetingId> =>
    library.create((doc) => writeRecord(doc, { ...record, meta: { ...record.meta, seriesId } }), { id });
  await store(last, occurrenceId(seriesId, since));
  const id = await store(current, occurrenceId(seriesId, today));
  await createSeries(services, {
    ...{ id: seriesId, name: current.meta.series, from: { id, record: current }, members: [], since },
    rules: [
      { from: since, rule: weeklyOn(since, [weekdayOf(since)]) },
      { from: addDays(today, 1), rule: null },
    ],
    repeats: (item) =>
      last.days.some(({ blocks }) => blocks.some(({ items }) => items.some((each) => each.id === item.id))),
  });
  return id;
}
