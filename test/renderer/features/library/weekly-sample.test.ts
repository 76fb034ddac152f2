import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { createWeeklySample } from '../../../../renderer/features/library/create-weekly-sample.ts';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { comingMeetings } from '../../../../renderer/session/series/series-list.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { addDays } from '../../../../shared/domain/calendar/zones.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { dueActions } from '../../../../shared/domain/registers/due-actions.ts';
import { isInvented } from '../../../../shared/domain/registers/tasks.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { date, startDesk } from '../../session/series/desk.ts';

test.each([
  ['a Monday', 'Europe/Berlin', '2027-01-04T10:02+01:00', '10:05'],
  ['a Tuesday that is Monday in UTC', 'Pacific/Kiritimati', '2027-01-05T00:00+14:00', '00:05'],
  ['a Wednesday that is Thursday in UTC', 'Pacific/Pago_Pago', '2027-01-06T23:40-11:00', '23:45'],
  ['the last minutes of a year', 'Asia/Kathmandu', '2026-12-31T23:58+05:45', '23:59'],
  ['a Friday after the clocks changed', 'America/New_York', '2027-03-19T09:00-04:00', '09:05'],
  ['a Saturday', 'Australia/Lord_Howe', '2027-01-09T15:29+11:00', '15:30'],
  ['a Sunday, at a time that last Sunday lacked', 'Europe/Berlin', '2027-04-04T02:20+02:00', '02:25'],
])(
  'the weekly sample opened on %s in %s is about to begin, and reviews last week',
  async (_, zone, time, start) => {
    const today = date(time.slice(0, 10));
    const desk = await startDesk(today);
    const now = () => Date.parse(time) as Instant;
    const id = await createWeeklySample({ ...desk.services, ownZone: zone as TimeZone, now });

    const { meta, days } = await desk.library.read(id);
    const minutes = Number(start.slice(0, 2)) * 60 + Number(start.slice(3));
    expect(meta.timeZone).toBe(zone);
    expect(days.map((day) => ({ ...planDay(day, meta.timeZone), date: day.date }))).toMatchObject([
      { date: today, start: minutes, end: minutes + 30 },
    ]);
    const doc = new Y.Doc();
    writeRecord(doc, await desk.library.read(id));
    const { tasks } = await desk.review({ id, doc });
    expect(tasks.map(({ origin, due }) => [origin.of.firstDay, due])).toEqual(
      [0, 0, 7].map((days) => [addDays(today, -7), addDays(today, days)]),
    );
    const meetings = (await listMeetings(desk.library)).filter(({ kind }) => !kind);
    expect(meetings.filter(({ isOver }) => !isOver).map((each) => each.id)).toEqual([id]);
    expect(meetings).toHaveLength(2);
  },
);

test('the weekly sample leaves no coming meeting, topic or reminder, even for a namesake of its people', async () => {
  const desk = await startDesk('2027-01-04');
  const { seriesId = 'none' as never } = (await desk.library.read(await createWeeklySample(desk.services)))
    .meta;
  expect(await desk.inbox(seriesId, '2027-01-04')).toEqual([]);
  expect(comingMeetings(await listMeetings(desk.library), () => date('2027-01-05'))).toEqual([]);

  const { registers } = await readRegisters(desk.library);
  const later = date('2027-02-01');
  expect(dueActions(registers, 'Emil Varga', later)).toEqual([]);
  const real = registers.map((of) => ({
    ...of,
    actions: of.actions.map((line, index) => ({ ...line, id: `real-${index}` as never })),
  }));
  expect(dueActions(real, 'Emil Varga', later)).toHaveLength(1);
});

test('an action item of the weekly sample becomes real when it is reassigned, and not by a note', async () => {
  const desk = await startDesk('2027-01-04');
  await createWeeklySample(desk.services);
  const [{ id } = { id: 'none' as never }] = await desk.tasks();
  const after = (field: string) => isInvented({ id, history: [{ update: { field } }] as never });
  expect([after('note'), after('person')]).toEqual([true, false]);
});

test('opening the weekly sample again gives the same meeting, until that is ended or deleted', async () => {
  const desk = await startDesk('2027-01-04');
  const first = await createWeeklySample(desk.services);
  expect(await createWeeklySample(desk.services)).toBe(first);
  await desk.library.remove(first);
  const second = await createWeeklySample(desk.services);
  await desk.edit(second, (doc) => {
    desk.start({ doc } as never, 'review' as never);
    desk.end({ doc } as never);
    return true;
  });
  await expect
    .poll(async () => (await listMeetings(desk.library)).find(({ id }) => id === second)?.isOver)
    .toBe(true);
  expect(new Set([first, second, await createWeeklySample(desk.services)]).size).toBe(3);
});
