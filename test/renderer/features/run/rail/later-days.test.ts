// Tuesday ends in the middle of item b, with item c left over. Wednesday is the last day, and is full.

import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { stateOf } from '../../../../../renderer/features/library/describe-meeting.ts';
import { blockStart } from '../../../../../renderer/features/plan/logic/block-budget.ts';
import { isDayDone, isStillPicked } from '../../../../../renderer/features/run/rail/rail-days.ts';
import { moveLeftOver } from '../../../../../renderer/session/meeting/run/change-day.ts';
import { runDay } from '../../../../../renderer/session/meeting/run/run-day.ts';
import { buildFacts } from '../../../../../renderer/storage/lists/meeting-summary.ts';
import { readRecord, writeRecord } from '../../../../../shared/doc/record.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { ItemId, MeetingId } from '../../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../../shared/domain/plan/find-item.ts';
import { isCrowdedOut, planDay } from '../../../../../shared/domain/plan/plan-times.ts';
import { nextItem } from '../../../../../shared/domain/run/next-item.ts';
import { dayAsPlanned } from '../../../../../shared/domain/run/promised-plan.ts';
import type { RunEvent } from '../../../../../shared/domain/run/run-event.ts';
import { runOrder } from '../../../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../../../shared/domain/run/run-state.ts';
import { endUnit } from '../../../../../shared/domain/run/run-unit.ts';
import type { TimeZone } from '../../../../../shared/domain/time.ts';
import { createComputers } from '../../../../convergence/real-days/computers.ts';
import { present } from '../../../../shared/doc/peers.ts';
import { A, B, C, next, plain, start } from '../../../../shared/domain/presses.ts';
import { at, day, emptyRecord, instant, item, NOW } from '../../../../shared/publish/sample-record.ts';
import { day as dayOfBlocks } from '../../plan/builders.ts';

const zone = 'UTC' as TimeZone;
const W = 'w' as ItemId;
const tuesday = day('tue', '2026-03-10', [
  item('a', { start: at(9), duration: '30' }),
  item('b', { duration: '30' }),
  item('c', { duration: '30' }),
]);
const wednesday = day('wed', '2026-03-11', [
  item('w', { start: at(9), duration: '60' }),
  item('close', { kind: 'close', start: at(10), duration: '' }),
]);
const days = [tuesday, wednesday];
const TUESDAY = [
  start('1', instant('2026-03-10T09:00Z'), A),
  next('2', instant('2026-03-10T09:30Z'), A, B),
  plain('3', instant('2026-03-10T10:30Z'), 'end'),
];
const WEDNESDAY = [...TUESDAY, start('4', instant('2026-03-11T09:00Z'), W)];
const RESUMED = [...WEDNESDAY, next('5', instant('2026-03-11T09:30Z'), W, B)];
const recordOf = (run: readonly RunEvent[]) =>
  emptyRecord({ days, run, meta: { ...emptyRecord().meta, timeZone: zone } });

test('a left-over item is no part of the next day’s plan, and does not fit before its Close', () => {
  const doc = new Y.Doc();
  writeRecord(doc, recordOf(TUESDAY));
  const { mara } = createComputers(doc, instant('2026-03-10T10:31Z'));
  moveLeftOver(mara.open, mara.services, { items: [C], from: tuesday.id, to: wednesday.id });
  const record = { ...readRecord(mara.doc), run: WEDNESDAY };
  const full = present(record.days[1]);
  const plan = planDay(full, zone);
  expect(agendaItems([full]).map(({ id }) => [id, isCrowdedOut(id, full, plan)])).toEqual([
    ['w', false],
    ['c', true],
    ['close', false],
  ]);
  expect(planDay(dayAsPlanned(full, deriveRun(WEDNESDAY), record, zone), zone).end).toBe(at(10));
});

test('a chosen day gives way to another item on screen, and to the one on screen becoming live', () => {
  const before = deriveRun(WEDNESDAY);
  const picked = { day: tuesday.id, shown: B, turn: before.startEvent };
  expect(isStillPicked(picked, B, before)).toBe(true);
  expect(isStillPicked(picked, A, before)).toBe(false);
  expect(isStillPicked(picked, B, deriveRun(RESUMED))).toBe(false);
  expect(isStillPicked({ ...picked, shown: W }, W, deriveRun(RESUMED))).toBe(true);
});

test('yesterday stays done and keeps its times while one of its items is resumed', () => {
  const state = deriveRun(RESUMED);
  expect(days.map((each) => isDayDone(days, each, state, zone))).toEqual([true, false]);
  const times = timeFormat({ ownZone: zone, zoneChoice: 'own' }, zone);
  expect(runDay({ days, times, state, zone }, tuesday).time(instant('2026-03-10T09:00Z'))).toBe('09:00');
});

test('the last day ends the meeting, which then offers nothing that an earlier day left', () => {
  const units = [TUESDAY.slice(0, 2), WEDNESDAY, RESUMED].map((run) => endUnit(days, deriveRun(run), zone));
  expect(units).toEqual(['day', 'meeting', 'meeting']);
  const over = deriveRun([...WEDNESDAY, plain('5', instant('2026-03-11T10:00Z'), 'end')]);
  expect(nextItem(runOrder(days), over)).toBeNull();
});

test('between two days Home names the next one, but not after a rehearsal', () => {
  const stateAfter = (run: readonly RunEvent[]) =>
    stateOf({ ...buildFacts('m' as MeetingId, recordOf(run), NOW), deletedAt: null, waiting: false }, false);
  const rehearsal = [
    start('1', instant('2026-03-08T09:00Z'), A),
    plain('2', instant('2026-03-08T09:05Z'), 'end'),
  ];
  expect(stateAfter(TUESDAY)?.text).toBe('Day 2 of 2 is next');
  expect(stateAfter(rehearsal)?.text).toBe('Planned');
});

test('a section without topics begins when the one before it ends', () => {
  const pause = (id: string, hour: number) => item(id, { kind: 'break', start: at(hour), duration: '60' });
  const frame = dayOfBlocks('d', [pause('tea', 10)], [pause('lunch', 12)], [item('talk', { start: at(14) })]);
  const plan = planDay(frame, zone);
  expect(frame.blocks.map((block) => blockStart(block, plan))).toEqual([at(10), at(11), at(14)]);
});
