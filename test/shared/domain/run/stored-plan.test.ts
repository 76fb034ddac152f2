// A meeting from 13:00 to 13:50, with five items of ten minutes, whose plan is stored when it starts.

import fc from 'fast-check';
import { strToU8 } from 'fflate';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { resetPresses } from '../../../../renderer/session/meeting/run/press.ts';
import { addBlock } from '../../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../../shared/doc/commands/days.ts';
import { addItem, editItem, moveItem, removeItem } from '../../../../shared/doc/commands/items.ts';
import { startWithoutAgenda } from '../../../../shared/doc/commands/quick-start.ts';
import { copyMeeting } from '../../../../shared/doc/copy-meeting.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { runOf } from '../../../../shared/doc/schema.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day, MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { statedPlan } from '../../../../shared/domain/plan/stated-plan.ts';
import { storedDay, storePlan } from '../../../../shared/domain/plan/stored-plan.ts';
import { pressesToReset } from '../../../../shared/domain/run/corrections.ts';
import { promisedPlan, replacementPlan } from '../../../../shared/domain/run/promised-plan.ts';
import { reportRun } from '../../../../shared/domain/run/run-report.ts';
import { REVIEW_ID } from '../../../../shared/domain/series/standing.ts';
import { MINUTE, type TimeZone, timeOfDay } from '../../../../shared/domain/time.ts';
import { versionsOf } from '../../../../shared/domain/versions/versions.ts';
import { readMeetingJson } from '../../../../shared/import/meeting-json.ts';
import { closedMinutes } from '../../../../shared/publish/closed-minutes.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import { openVersion } from '../../../../shared/publish/versions/open-version.ts';
import { writeMeetingJson } from '../../../../shared/publish/write-meeting-json.ts';
import { ITEMS, minute, noteTaker, UTC } from '../../../convergence/forgotten-next/note-taker.ts';
import { date, fork, meet, newId, present } from '../../doc/peers.ts';
import { exported, reopen } from '../../publish/export-samples.ts';
import { at, day, emptyRecord, item } from '../../publish/sample-record.ts';

const [A, B, C] = ITEMS;
const DAY = 24 * 60;

function chair(doc?: Y.Doc) {
  const ana = noteTaker(doc);
  const record = () => readRecord(ana.doc);
  const today = () => present(record().days[0]);
  return {
    ...{ ...ana, record, today },
    /** Times the first item from one minute after 13:00 until another. */
    hold: (from: number, to: number) => {
      ana.press({ type: 'start', item: A }, from);
      ana.press({ type: 'end', from: A }, to);
    },
    lengthen: (minutes: number) => editItem(ana.doc, B, { duration: `${10 + minutes}` }),
    swap: () => moveItem(ana.doc, C, { block: present(today().blocks[0]).id, index: 1 }),
    /** The day's planned hours, as the minutes print them. */
    hours: (of: MeetingRecord = record()) => /planned (\d[\d:–]+)/.exec(ana.print(of))?.[1],
  };
}

test('a stored plan gives the times of the agenda that it was made from', () => {
  const duration = fc.constantFrom('', '0', '15', '30+', '45-60', '2 hours', '90 s');
  const start = fc.option(fc.nat(DAY - 1).map(timeOfDay), { freq: 2 });
  const line = fc.record({ duration, start, kind: fc.constantFrom('topic', 'break', 'close') });
  const lines = fc.array(fc.tuple(line, fc.array(line, { maxLength: 2 })), { maxLength: 6 });
  const dates = fc.constantFrom('2026-03-10', '2026-03-29', '2026-10-25');
  const zone = 'Europe/Berlin' as TimeZone;
  fc.assert(
    fc.property(lines, dates, fc.nat(8), (all, on, review) => {
      const items = all.map(([fields, slots], i) =>
        i === review
          ? item(REVIEW_ID, { start: i === 0 ? fields.start : null, duration: '' })
          : item(`i${i}`, { ...fields, slots: slots.map((slot, j) => item(`i${i}-${j}`, slot)) }),
      );
      const agenda = day('d', on, items);
      const stated = (of: Day) => {
        const plan = statedPlan(of, zone);
        return [plan.from, plan.to, [...plan.slots].map(([id, { from, to }]) => [id, from, to])];
      };
      expect(stated(storedDay(storePlan(agenda, zone), agenda, zone))).toEqual(stated(agenda));
    }),
    { numRuns: 500 },
  );
});

test('a plan has ids and times, unknown ones as null, and no words', () => {
  const ana = chair();
  editItem(ana.doc, B, { title: 'Salaries', duration: '' });
  ana.hold(0, 5);
  const unknown = ITEMS.slice(2).map((id) => ({ item: id, start: null, minutes: 10 }));
  expect(Object(ana.record().run[0]).plan).toEqual({
    day: 'd1',
    end: null,
    items: [{ item: A, start: 780, minutes: 10 }, { item: B, start: 790, minutes: null }, ...unknown],
  });
});

describe('which plan counts', () => {
  test('a day that was never timed prints its agenda', () => {
    const ana = chair();
    ana.press({ type: 'start', item: A });
    ana.undo.undo();
    ana.lengthen(5);
    expect(ana.print()).toContain('13:00–13:55');
  });

  test.each([
    ['while the first runs', 1],
    ['after the first has ended', 60],
  ])('a second start that is made apart %s does not count', (_, second) => {
    const ana = chair();
    const ben = chair(fork(ana.doc));
    ana.hold(0, 45);
    ben.lengthen(5);
    ben.press({ type: 'start', item: A }, second);
    meet(ana.doc, ben.doc);
    expect([ana.hours(), ben.hours()]).toEqual(['13:00–13:50', '13:00–13:50']);
  });

  test.each([
    ['the day before', -DAY, -DAY + 20],
    ['for seconds that morning', -300, -299.5],
  ])('the real start replaces the plan of a rehearsal %s, also an unseen one', (_, from, to) => {
    for (const isSeen of [true, false]) {
      const ana = chair();
      const ben = isSeen ? ana : chair(fork(ana.doc));
      ana.hold(from, to);
      ben.lengthen(5);
      expect(promisedPlan(ben.today(), ben.run(), ben.record().run, UTC).end).toBe(at(13, 55));
      ben.hold(0, 45);
      meet(ana.doc, ben.doc);
      ana.lengthen(20);
      expect(ana.hours()).toBe('13:00–13:55');
    }
  });

  test.each([
    [0.5, 1],
    [50, 60],
    [50, DAY],
  ])('a day that ended after %d minutes keeps its plan when it is reopened after %d', (end, again) => {
    const ana = chair();
    ana.hold(0, end);
    ana.lengthen(5);
    ana.hold(again, again + 5);
    expect(ana.hours()).toBe('13:00–13:50');
  });

  test('clearing the times clears the plan', () => {
    const ana = chair();
    ana.hold(0, 5);
    ana.lengthen(5);
    resetPresses(ana.open, ana.services, pressesToReset(ana.record(), UTC));
    ana.hold(10, 20);
    expect(ana.hours()).toBe('13:00–13:55');
  });

  test('Start now stores no plan, and neither does reopening that meeting', () => {
    const doc = new Y.Doc();
    writeRecord(doc, emptyRecord());
    const first = present(
      startWithoutAgenda(doc, newId, { title: 'Talk', at: minute(0), by: '', zone: UTC }),
    );
    const ana = chair(doc);
    ana.press({ type: 'end', from: first }, 0.5);
    ana.press({ type: 'start', item: first }, 300);
    expect(ana.run().plans).toEqual([]);
  });

  test('reopening a day that an earlier release timed stores no plan', () => {
    const held = chair();
    held.hold(0, 45);
    const doc = new Y.Doc();
    const run = held.record().run.map((event) => {
      if (event.type !== 'start') return event;
      const { plan: _, ...press } = event;
      return press;
    });
    writeRecord(doc, { ...held.record(), run });
    const ana = chair(doc);
    ana.hold(60, 65);
    ana.lengthen(5);
    expect([ana.run().plans, ana.hours()]).toEqual([[], '13:00–13:55']);
  });

  test('Move agenda to now shifts the timer and not the minutes', () => {
    const ana = chair();
    ana.press({ type: 'start', item: A }, 40);
    ana.press({ type: 'shift', day: ana.today().id, minutes: 40 });
    expect(promisedPlan(ana.today(), ana.run(), ana.record().run, UTC).end).toBe(at(14, 30));
    expect(ana.hours()).toBe('13:00–13:50');
  });

  test('a Next that begins the second day stores that day’s plan, and clearing that day keeps the first one’s', () => {
    const ana = chair();
    const block = present(addBlock(ana.doc, newId, addDay(ana.doc, newId, { date: date('2026-03-11') })));
    const first = present(addItem(ana.doc, newId, block, { start: at(9), duration: '30' }));
    ana.press({ type: 'start', item: A });
    ana.press({ type: 'next', from: A, to: first }, 20 * 60);
    ana.lengthen(5);
    ana.press({ type: 'plan', plan: present(replacementPlan(ana.record(), ana.today().id, UTC)) });
    expect(ana.run().plans.map(({ plan }) => plan.end)).toEqual([at(13, 50), at(9, 30), at(13, 55)]);
    resetPresses(ana.open, ana.services, pressesToReset(ana.record(), UTC));
    expect(ana.run().plans.map(({ plan }) => plan.end)).toEqual([at(13, 50), at(13, 55)]);
  });

  test('the present agenda can replace a wrong plan, and that can be undone', () => {
    const ana = chair();
    const replacement = () => replacementPlan(ana.record(), ana.today().id, UTC);
    ana.hold(0, 45);
    expect(replacement()).toBeNull();
    addItem(ana.doc, newId, present(ana.today().blocks[0]).id, { duration: '15' });
    ana.press({ type: 'plan', plan: present(replacement()) });
    expect([ana.hours(), replacement()]).toEqual(['13:00–14:05', null]);
    ana.undo.undo();
    expect(ana.hours()).toBe('13:00–13:50');
  });
});

describe('Planned vs. actual', () => {
  test('a punctual meeting stays punctual after one of its items is deleted', () => {
    const ana = chair();
    ana.press({ type: 'start', item: A });
    for (const [i, to] of ITEMS.slice(1).entries())
      ana.press({ type: 'next', from: ITEMS[i] as ItemId, to }, 10 * (i + 1));
    ana.press({ type: 'end' }, 50);
    removeItem(ana.doc, B);
    expect(reportRun(ana.record().days, ana.run(), UTC)[0]).toMatchObject({
      late: 0,
      sums: [
        { kind: 'removed', planned: 10 * MINUTE, over: 0 },
        { kind: 'total', planned: 50 * MINUTE, over: 0 },
      ],
    });
  });

  test('an item of 45 seconds took "under 1", whichever way it is rounded', () => {
    const ana = chair();
    ana.press({ type: 'start', item: A });
    ana.press({ type: 'next', from: A, to: B }, 0.5);
    ana.press({ type: 'next', from: B, to: C }, 1.25);
    ana.press({ type: 'end' }, 2.25);
    const actual = [...ana.print().matchAll(/^\| 13:0\d \|.*\| 10 \| (.*) \|.*\|$/gm)].map(
      ([, cell]) => cell,
    );
    expect(actual).toEqual(['under 1', 'under 1', '1']);
  });
});

describe('where the plan goes', () => {
  function reordered() {
    const ana = chair();
    ana.press({ type: 'start', item: A });
    ana.press({ type: 'next', from: A, to: C }, 10);
    ana.press({ type: 'end' }, 20);
    ana.swap();
    ana.lengthen(5);
    return ana;
  }

  test.each(['json', 'html'] as const)('a reopened %s file has it', async (format) => {
    const record = reordered().record();
    const bytes =
      format === 'json' ? strToU8(writeMeetingJson(record)) : (await exported(format, record)).bytes;
    const doc = new Y.Doc();
    writeRecord(doc, reopen(`meeting.${format}`, bytes).record);
    expect(chair(doc).hours()).toBe('13:00–13:50');
  });

  test('JSON gives scripts the stored times', () => {
    const { days } = JSON.parse(writeMeetingJson(reordered().record()));
    expect(days[0].blocks[0].items[1]).toMatchObject({ id: C, planned: { start: '13:20', end: '13:30' } });
  });

  test('a published version keeps its plan after that is replaced', () => {
    const ana = reordered();
    const options = defaultPublishOptions('minutes', minute(60));
    const version = freezeVersion(ana.record(), { by: '', options });
    ana.press({ type: 'plan', plan: present(replacementPlan(ana.record(), ana.today().id, UTC)) });
    const today = { ...ana.record(), publications: [{ ...version, id: newId() as never }] };
    const opened = openVersion(today, present(versionsOf(today.publications)[0]));
    expect([opened.ok && ana.hours(opened.value.record), ana.hours()]).toEqual([
      '13:00–13:50',
      '13:00–13:55',
    ]);
  });

  test('closed minutes have their item’s stored time, and no other item’s id', () => {
    const ana = reordered();
    const closed = closedMinutes(
      emptyRecord({ days: [day('x', '2026-03-10', [item(C)])] }),
      ana.record(),
      [],
    );
    expect(ana.hours(closed)).toBe('13:20–13:30');
    expect(Object(closed.run[0]).plan.items).toEqual([{ item: C, start: at(13, 20), minutes: 10 }]);
  });

  test('a duplicate has none', () => {
    const copy = chair(new Y.Doc());
    copyMeeting(reordered().doc, copy.doc, minute(100));
    expect([copy.run().plans, planDay(copy.today(), UTC).end]).toEqual([[], at(13, 55)]);
  });

  const slot = { item: A, start: 0, minutes: 1 };
  test.each([
    'a plan',
    { day: 'd1', end: null },
    { day: 'd 1', end: null, items: [] },
    { day: 'd1', end: 1e300, items: [] },
    { day: 'd1', end: null, items: [{ ...slot, minutes: -5 }] },
    { day: 'd1', end: null, items: [{ ...slot, slots: [{ ...slot, start: '9:00' }] }] },
  ])('the broken plan %j is refused in a file, and a peer’s start counts without it', (plan) => {
    const ana = chair();
    const run = [
      { id: 's', at: minute(0), by: '', type: 'start', item: A, plan },
      { id: 'p', at: minute(1), by: '', type: 'plan', plan },
    ];
    const file = JSON.stringify({ ...JSON.parse(writeMeetingJson(ana.record())), run });
    expect(readMeetingJson(file).ok).toBe(false);
    runOf(ana.doc).push(run);
    expect([ana.run().item, ana.run().plans, ana.hours()]).toEqual([A, [], '13:00–13:50']);
  });
});
