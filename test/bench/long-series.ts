// A weekly or daily series of many meetings, as real documents, and a way to put it into a browser's library.
import type { Page } from 'playwright-core';
import * as Y from 'yjs';
import { DERIVED_FORM, derive } from '../../renderer/storage/lists/derived.ts';
import { crc32 } from '../../renderer/storage/log/checksum.ts';
import { writeRecord } from '../../shared/doc/record.ts';
import { seedPlan } from '../../shared/doc/series/plan.ts';
import { addDays } from '../../shared/domain/calendar/zones.ts';
import type { ActionUpdate } from '../../shared/domain/follow-up/updates.ts';
import type { ActionId, MeetingId } from '../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { occurrenceId, seriesIdFrom } from '../../shared/domain/series/next-id.ts';
import { EVERY_DAY, weekdayOf, weeklyOn } from '../../shared/domain/series/recurrence.ts';
import { standingRecord } from '../../shared/domain/series/standing.ts';
import type { CalendarDate, Instant } from '../../shared/domain/time.ts';
import {
  action,
  at,
  day,
  decision,
  doc,
  emptyRecord,
  ids,
  item,
  para,
  person,
} from '../shared/publish/sample-record.ts';

export const SERIES_ID: MeetingId = seriesIdFrom('bench');
export const SERIES_NAME = 'Platform weekly';
const PEOPLE = ['Ann', 'Ben', 'Catarina', 'Dov'];
const NOTES = 'The rollout reached the second site. Two kiosks still lose their connection at night. '.repeat(
  4,
);

/** Every fifth task is open, and is due a week after its meeting. Every fourth meeting leaves a topic. */
function buildMeeting(
  week: number,
  date: CalendarDate,
  tasks: readonly number[],
  isTickedLater = false,
): MeetingRecord {
  const lines = tasks.map((task) =>
    action(`task-${task}`, `Follow up on ticket ${task}`, {
      assignees: ids(PEOPLE[task % PEOPLE.length] ?? ''),
      due: addDays(date, 7),
      status: isTickedLater || task % 5 === 0 ? 'open' : 'done',
    }),
  );
  const items = [
    item('news', {
      title: 'News',
      start: at(9),
      minutes: doc(para(NOTES), decision(`decision-${week}`, `Ship release ${week}`)),
    }),
    item('metrics', { title: 'Metrics', minutes: doc(para(NOTES), ...lines) }),
    item(`topic-${week}`, {
      title: `Topic of week ${week}`,
      minutes: doc(week % 4 === 0 ? para() : para(NOTES)),
    }),
  ];
  const record = emptyRecord({
    people: PEOPLE.map((name) => person(name, name)),
    days: [day('day', date, items)],
  });
  return {
    ...record,
    meta: { ...record.meta, title: SERIES_NAME, series: SERIES_NAME, seriesId: SERIES_ID, occurrence: date },
  };
}

function buildRows(id: MeetingId, write: (doc: Y.Doc) => void) {
  const made = new Y.Doc();
  write(made);
  const bytes = Y.encodeStateAsUpdate(made);
  const derived = derive(id, made, Date.now() as Instant);
  made.destroy();
  return { id, bytes: Buffer.from(bytes).toString('base64'), crc: crc32(bytes), derived };
}

/** The last meeting was three days before `today`. The page must have opened its library, and be reloaded afterwards. */
export async function putSeries(
  page: Page,
  weeks: number,
  tasks: number,
  today: CalendarDate,
  daysApart: 1 | 7 = 7,
  ticksInReviews = false,
): Promise<void> {
  const first = addDays(today, -3 - daysApart * (weeks - 1));
  const rule = weeklyOn(first, daysApart === 1 ? EVERY_DAY : [weekdayOf(first)]);
  const all = Array.from({ length: tasks }, (_, task) => task);
  const rows = Array.from({ length: weeks }, (_, week) => {
    const date = addDays(first, daysApart * week);
    const own = all.filter((task) => Math.floor((task * weeks) / tasks) === week);
    const record = buildMeeting(week, date, own, ticksInReviews && week < weeks - 1);
    const ticked = all.filter(
      (task) => ticksInReviews && task % 5 !== 0 && Math.floor((task * weeks) / tasks) === week - 1,
    );
    const updates = ticked.map(
      (task): ActionUpdate => ({
        ...{
          id: `tick-${task}`,
          task: `task-${task}` as ActionId,
          meeting: occurrenceId(SERIES_ID, addDays(date, -daysApart)),
        },
        ...{
          by: 'Ann',
          date,
          at: Date.parse(date) as Instant,
          replaces: [],
          inReview: true,
          field: 'status',
          to: 'done',
        },
      }),
    );
    return buildRows(occurrenceId(SERIES_ID, date), (to) => writeRecord(to, { ...record, updates }));
  });
  const standing = standingRecord(buildMeeting(0, first, []), {
    ...{ seriesId: SERIES_ID, name: SERIES_NAME, language: 'en', createdAt: 0 as Instant },
    repeats: ({ id }) => !id.startsWith('topic'),
  });
  const series = buildRows(SERIES_ID, (to) => {
    writeRecord(to, standing);
    seedPlan(to, { rules: [{ from: first, rule }], since: first });
  });
  await page.evaluate(
    async ([json, form]) => {
      const open = indexedDB.open('quorum');
      const db = await new Promise<IDBDatabase>((resolve, reject) => {
        open.onsuccess = () => resolve(open.result);
        open.onerror = () => reject(open.error);
      });
      const transaction = db.transaction(
        ['meetings', 'updates', 'summaries', 'registers', 'passages'],
        'readwrite',
      );
      for (const { id, bytes, crc, derived } of JSON.parse(json) as ReturnType<typeof buildRows>[]) {
        const { summary, register, passages, files } = derived;
        transaction.objectStore('meetings').put({ id, createdAt: summary.updatedAt, deletedAt: null });
        const binary = Uint8Array.from(atob(bytes), (char) => char.charCodeAt(0));
        const added = transaction
          .objectStore('updates')
          .add({ meeting: id, at: summary.updatedAt, bytes: binary, crc });
        added.onsuccess = () => {
          const of = { id, through: added.result, form };
          transaction.objectStore('summaries').put({ ...of, summary, files });
          transaction.objectStore('registers').put({ ...of, register });
          transaction.objectStore('passages').put({ ...of, passages });
        };
      }
      await new Promise<void>((resolve, reject) => {
        transaction.oncomplete = () => resolve();
        transaction.onerror = () => reject(transaction.error);
      });
      db.close();
    },
    [JSON.stringify([series, ...rows]), DERIVED_FORM] as const,
  );
}
