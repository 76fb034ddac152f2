// A meeting from 13:00 to 13:50, with five items of ten minutes, that is changed while it runs.

import { describe, expect, test } from 'vitest';
import { awayPeople } from '../../../../../renderer/features/run/people/away-people.ts';
import {
  changeDuration,
  extraMinutes,
  holdsPlannedEnd,
} from '../../../../../renderer/session/meeting/run/change-duration.ts';
import { hasMinutes } from '../../../../../renderer/session/meeting/run/has-minutes.ts';
import { toPrepare } from '../../../../../renderer/session/meeting/run/to-prepare.ts';
import {
  addItem,
  addSlot,
  editItem,
  type ItemFields,
  removeItem,
} from '../../../../../shared/doc/commands/items.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../../../shared/doc/record.ts';
import { readAttendance } from '../../../../../shared/domain/attendance/attendance.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import { interruptedItem, skippedItems } from '../../../../../shared/domain/run/left-for-later.ts';
import { lateEnd, paceWarning } from '../../../../../shared/domain/run/pace-warning.ts';
import { projectDay } from '../../../../../shared/domain/run/project-day.ts';
import { promisedDay, promisedPlan } from '../../../../../shared/domain/run/promised-plan.ts';
import { placeOf, runOrder } from '../../../../../shared/domain/run/run-order.ts';
import { MINUTE } from '../../../../../shared/domain/time.ts';
import { ITEMS, minute, noteTaker, UTC } from '../../../../convergence/forgotten-next/note-taker.ts';
import { newId, present } from '../../../../shared/doc/peers.ts';
import { at, para } from '../../../../shared/publish/sample-record.ts';

const [A, B, C, D, E] = ITEMS;

function chair() {
  const ana = noteTaker();
  const meeting = () => readMeeting(ana.doc);
  const day = () => present(meeting().days[0]);
  return {
    ...{ ...ana, meeting, day },
    go: (to: ItemId, minutes = 0) => {
      const from = ana.run().item;
      ana.press(from ? { type: 'next', from, to } : { type: 'start', item: to }, minutes);
    },
    add: (fields: ItemFields, index?: number) =>
      present(addItem(ana.doc, newId, present(day().blocks[0]).id, fields, index)),
    type: (item: ItemId, text: string) => changeDuration(ana.open, ana.services, item, text),
    cell: (item: ItemId) => [findItem([day()], item)?.item.duration, extraMinutes(meeting()).get(item)],
    printed: () => ana.print().match(/planned \d[\d:–]+/g),
    interrupted: (isAdded: boolean) =>
      interruptedItem(present(placeOf(runOrder([day()]), ana.run().item)), ana.run(), isAdded)?.item.id,
    skipped: () =>
      skippedItems(day(), ana.run(), {
        hasMinutes: (id) => hasMinutes(ana.doc, id),
        isAdded: () => false,
      }).map(({ item }) => item.id),
    /** The expected and the planned end, in minutes after 13:00. */
    pace: () => {
      const [run, now] = [ana.run(), ana.clock.now()];
      const running = { day: day(), plan: promisedPlan(day(), run, meeting().run, UTC), run, zone: UTC, now };
      const projection = projectDay(running.day, running.plan, run, UTC, now);
      const late = lateEnd(running, projection);
      return {
        ends: late && [late.expected, late.planned].map((time) => (time - minute(0)) / MINUTE),
        warning: paceWarning(running, projection),
      };
    },
  };
}

describe('the planned end', () => {
  test.each(['25', '25 min', '+15', '10 +15'])(
    'typing %s for a later item is overrun, asks nothing, and can be undone',
    (text) => {
      const ana = chair();
      ana.go(A);
      const printed = ana.printed();
      expect(printed).toContain('planned 13:00–13:50');
      ana.type(D, text);
      expect([ana.cell(D), ana.pace(), ana.printed()]).toEqual([
        ['10', 15],
        { ends: [65, 50], warning: null },
        printed,
      ]);
      ana.undo.undo();
      expect([ana.cell(D), ana.pace().ends]).toEqual([['10', undefined], null]);
    },
  );

  test('a second change sets the total, and clearing or mistyping keeps the planned duration', () => {
    const ana = chair();
    ana.go(A);
    ana.type(D, '25');
    ana.type(D, '6');
    expect([ana.type(D, 'soon'), ana.cell(D)]).toEqual([expect.stringContaining('Type minutes'), ['10', -4]]);
    expect([ana.type(D, ''), ana.cell(D)]).toEqual([null, ['10', undefined]]);
    expect([ana.type(D, ''), ana.cell(D)]).toEqual([expect.stringContaining('stays'), ['10', undefined]]);
  });

  test('a duration is edited before the start, after the end, where it was missing, and for an added item', () => {
    const ana = chair();
    ana.type(B, '20');
    ana.type(C, '');
    ana.go(A);
    const added = ana.add({ duration: '5' });
    ana.type(C, '20');
    ana.type(added, '20');
    ana.press({ type: 'end', from: A }, 5);
    ana.type(D, '20');
    for (const item of [B, C, D, added]) expect(ana.cell(item)).toEqual(['20', undefined]);
  });

  test('the slots of a lengthened round share its minutes', () => {
    const ana = chair();
    editItem(ana.doc, D, { kind: 'round', duration: '' });
    const slots = [1, 2].map(() => present(addSlot(ana.doc, newId, D, { duration: '5' })));
    ana.go(A);
    ana.type(D, '25');
    expect([D, ...slots].map(ana.cell)).toEqual([
      ['', 15],
      ['5', 8],
      ['5', 7],
    ]);
    expect(ana.pace().ends).toEqual([65, 50]);
  });

  test('an added item is overrun at once, and a delay from its start on', () => {
    const ana = chair();
    ana.go(A);
    const added = ana.add({ duration: '15' }, 1);
    expect(ana.pace()).toEqual({ ends: [65, 50], warning: null });
    for (const [item, minutes] of [
      [added, 10],
      [B, 25],
    ] as const) {
      ana.go(item, minutes);
      expect(ana.pace()).toMatchObject({ ends: [65, 50], warning: { behind: 15 * MINUTE } });
    }
    expect(ana.printed()).toContain('planned 13:00–13:50');
  });

  test('a pinned Close does not hide the overrun', () => {
    const ana = chair();
    ana.add({ kind: 'close', start: at(13, 50) });
    ana.go(A);
    ana.type(D, '25');
    expect(ana.pace().ends).toEqual([65, 50]);
  });

  test('an item that is added in the free time before a pinned break delays nothing', () => {
    const ana = chair();
    editItem(ana.doc, C, { kind: 'break', start: at(14) });
    ana.go(A);
    ana.go(B, 10);
    ana.go(ana.add({ duration: '15' }, 2), 20);
    expect(ana.pace()).toEqual({ ends: null, warning: null });
  });

  test('a day that began with Start now has promised nothing', () => {
    const ana = chair();
    ana.go(A);
    ana.add({ duration: '15' });
    const day = { ...ana.day(), unplannedStart: at(13) };
    expect(promisedDay(day, ana.run(), ana.meeting().run, UTC)).toBe(day);
  });
});

describe('what was left for later', () => {
  test('a skipped item is offered until it is taken up, and a skipped break never', () => {
    const ana = chair();
    editItem(ana.doc, D, { kind: 'break' });
    ana.go(A);
    for (const item of [B, C, D]) ana.press({ type: 'skip', item });
    ana.go(E, 10);
    expect(ana.skipped()).toEqual([B, C]);
    ana.go(B, 20);
    expect([ana.skipped(), ana.interrupted(false)]).toEqual([[C], undefined]);
  });

  test('an item above the first timed one is offered unless it has minutes', () => {
    const ana = chair();
    ana.write(A, para('Agreed'));
    ana.go(C);
    expect(ana.skipped()).toEqual([B]);
  });

  test.each([
    ['break', true, B, A],
    ['break', false, D, A],
    ['break', false, B, undefined],
    ['topic', true, D, A],
    ['topic', true, B, undefined],
    ['topic', false, D, undefined],
  ] as const)('a %s (added: %s) in place %s interrupts %s', (kind, isAdded, item, interrupted) => {
    const ana = chair();
    editItem(ana.doc, item, { kind });
    ana.go(A);
    ana.go(item, 3);
    expect(ana.interrupted(isAdded)).toBe(interrupted);
    removeItem(ana.doc, A);
    expect(ana.interrupted(isAdded)).toBeUndefined();
  });
});

describe('the attendee', () => {
  test('an item opens on its preparation until its day has begun or passed', () => {
    const ana = chair();
    const prepares = () =>
      [-1440, -5, 1440].map((minutes) => toPrepare(ana.doc, C, minute(minutes)) !== null);
    expect(prepares()).toEqual([true, true, false]);
    ana.write(A, para('Welcome'));
    expect(prepares()).toEqual([true, false, false]);
    ana.go(A, -1500);
    expect(prepares()).toEqual([false, false, false]);
  });

  test.each([
    [1, 0, []],
    [2, 0, ['Cy']],
    [2, 20, []],
  ])('with %i ticks from minute %i, the panel and the minutes call %j absent', (ticks, from, names) => {
    const ana = chair();
    ana.go(A);
    const whole = readRecord(ana.doc);
    const record = {
      ...whole,
      attendance: whole.attendance.slice(0, ticks).map((tick) => ({ ...tick, from: minute(from) })),
    };
    const sitting = { from: minute(0), to: null, state: 'live' } as const;
    const { absent } = awayPeople(record, readAttendance(record, ana.run().stays), sitting, UTC);
    expect(absent.map(({ name }) => name)).toEqual(names);
    expect(/>Absent</.test(ana.print(record))).toBe(names.length > 0);
  });

  test.each([
    [A, ['Cy']],
    [B, []],
  ])(
    'a guest who is not ticked is absent in the panel and the minutes only once %s has run',
    (item, names) => {
      const ana = chair();
      ana.go(A);
      const whole = readRecord(ana.doc);
      const record = {
        ...whole,
        people: whole.people.map((each) =>
          each.name === 'Cy' ? { ...each, kind: 'guest' as const, guestOf: [item] } : each,
        ),
        attendance: whole.attendance.slice(0, 2),
      };
      const sitting = { from: minute(0), to: null, state: 'live' } as const;
      const { absent } = awayPeople(record, readAttendance(record, ana.run().stays), sitting, UTC);
      expect(absent.map(({ name }) => name)).toEqual(names);
      expect(/>Absent</.test(ana.print(record))).toBe(names.length > 0);
    },
  );

  test('only the running day’s last pinned start holds its planned end', () => {
    const ana = chair();
    const close = ana.add({ kind: 'close', start: 830 as never });
    expect(holdsPlannedEnd(ana.meeting(), close)).toBe(false);
    ana.go(A);
    expect([A, close].map((item) => holdsPlannedEnd(ana.meeting(), item))).toEqual([false, true]);
  });
});
