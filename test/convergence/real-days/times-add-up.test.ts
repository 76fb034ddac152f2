// Two chairs hold random days, at times apart. After every step, the times on each screen can be added up with a pencil, and
// every planned time is that of the agenda with which the day was started. QUORUM_MEETINGS sets how many days are held.

import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { railLine } from '../../../renderer/features/run/rail/rail-line.ts';
import { plannedDay } from '../../../renderer/session/meeting/agenda/day-plan.ts';
import { startsToCome } from '../../../renderer/session/meeting/run/calls.ts';
import { changeDuration } from '../../../renderer/session/meeting/run/change-duration.ts';
import { endOfDay } from '../../../renderer/session/meeting/run/moment-words.ts';
import { addItem, cancelItem, editItem, moveItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems, findItem } from '../../../shared/domain/plan/find-item.ts';
import { formatClock, itemEstimate, parseClock } from '../../../shared/domain/plan/plan-times.ts';
import { liveLength } from '../../../shared/domain/run/fixed-starts.ts';
import { nextItem } from '../../../shared/domain/run/next-item.ts';
import { projectDay } from '../../../shared/domain/run/project-day.ts';
import { promisedPlan } from '../../../shared/domain/run/promised-plan.ts';
import { replanDay } from '../../../shared/domain/run/replan.ts';
import { clockAt } from '../../../shared/domain/run/run-clock.ts';
import { placeOf, runOrder } from '../../../shared/domain/run/run-order.ts';
import { reportRun } from '../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { type Instant, MINUTE, timeOfDay } from '../../../shared/domain/time.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { mulberry } from '../../renderer/session/meeting/room/clock-room.ts';
import { fork, meet, newId, present } from '../../shared/doc/peers.ts';
import { day, emptyRecord, item } from '../../shared/publish/sample-record.ts';
import { minute, noteTaker, UTC } from '../forgotten-next/note-taker.ts';

const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const SEEDS = Array.from({ length: Number(process.env.QUORUM_MEETINGS ?? 8) }, (_, index) => FIRST + index);
const BEGIN = 13 * 60;
const times = timeFormat({ ownZone: UTC, zoneChoice: 'own' }, UTC);
const minuteOfDay = (at: number): number => BEGIN + Math.floor((at - minute(0)) / MINUTE);

interface Announced {
  readonly spans: ReadonlyMap<string, readonly [start: number, end: number]>;
  readonly end: number;
}
type Check = (record: MeetingRecord, announced: Announced, now: Instant) => void;

test.each(SEEDS)('the times on screen add up on random day %i', (seed) => hold(seed, checkSum));
test.each(SEEDS)('no planned time changes on random day %i', (seed) => hold(seed, checkPlanned));

function hold(seed: number, check: Check): void {
  const random = mulberry(seed);
  const between = (low: number, high: number) => low + Math.floor(random() * (high - low + 1));
  const pick = <T>(list: readonly T[]): T | undefined => list[between(0, list.length - 1)];
  const spans = new Map<string, [number, number]>();
  let end = BEGIN;
  const items = [...'abcdefg'].map((id, index) => {
    const isBreak = index === 3 && random() < 0.6;
    const [start, length] = [end + (isBreak ? between(0, 15) : 0), between(6, 40)];
    end = start + length;
    spans.set(id, [start, end]);
    const pin = index === 0 || isBreak ? timeOfDay(start) : null;
    return item(id, { title: id, kind: isBreak ? 'break' : 'topic', start: pin, duration: `${length}` });
  });
  const doc = new Y.Doc();
  const meta = { ...emptyRecord().meta, timeZone: UTC };
  writeRecord(doc, emptyRecord({ meta, days: [day('d', '2026-03-10', items)] }));
  const both = [noteTaker(doc), noteTaker(fork(doc))];
  let now = between(0, 5);
  present(both[0]).press({ type: 'start', item: present(items[0]).id }, now);
  meet(...both.map((each) => each.doc));

  const story: string[] = [];
  for (let left = 25; left > 0; left -= 1) {
    // Quarters of a minute are exact, and as often as the screen looks at the clock.
    now += between(1, 48) / 4;
    const who = present(pick(both));
    who.clock.minutes = now;
    const { days } = readRecord(who.doc);
    const [run, block] = [who.run(), present(days[0]?.blocks[0])];
    const [from, any] = [run.item, pick(block.items)];
    const to = nextItem(runOrder(days), run, present(days[0]).date)?.item.id;
    const next = () => to && who.press(from ? { type: 'next', from, to } : { type: 'start', item: to });
    const steps = {
      next,
      'next again': next,
      overrun: () => undefined,
      pause: () => from && who.press({ type: run.phase === 'paused' ? 'resume' : 'pause', from }),
      skip: () => to && who.press({ type: 'skip', item: to }),
      break: () => {
        const index = block.items.findIndex(({ id }) => id === from) + 1;
        const added = present(addItem(who.doc, newId, block.id, { kind: 'break', duration: '5' }, index));
        if (from) who.press({ type: 'next', from, to: added });
      },
      move: () => any && moveItem(who.doc, any.id, { block: block.id, index: between(0, 6) }),
      delete: () => any && removeItem(who.doc, any.id),
      cancel: () => any && random() < 0.4 && cancelItem(who.doc, any.id, ''),
      duration: () =>
        any?.kind === 'topic' && changeDuration(who.open, who.services, any.id, `${between(5, 50)}`),
      pin: () => any && editItem(who.doc, any.id, { start: timeOfDay(BEGIN + between(0, 200)) }),
      end: () => from && left < 10 && who.press({ type: 'end', from }),
    };
    const [name, act] = present(pick(Object.entries(steps)));
    story.push(name);
    act();
    if (random() < 0.6) meet(...both.map((each) => each.doc));
    try {
      for (const each of both) check(readRecord(each.doc), { spans, end }, minute(now));
    } catch (error) {
      throw new Error(`After ${story.join(', ')}: ${error}`, { cause: error });
    }
  }
}

function checkSum(record: MeetingRecord, announced: Announced, now: Instant): void {
  const { days } = record;
  const [today, state] = [present(days[0]), deriveRun(record.run)];
  const live = placeOf(runOrder(days), state.item);
  if (!live) return;
  const plan = promisedPlan(today, state, record.run, UTC);
  const projection = projectDay(today, plan, state, UTC, now);
  const running = { day: today, plan, run: state, zone: UTC, now };
  const adjusted = (shorten: boolean) => present(replanDay(running, { extend: 0, shorten, without: null }));
  const reminders = startsToCome(record, UTC, now);

  const length = liveLength(days, state, UTC);
  const { remaining } = clockAt(state, length, live.item.kind, now);
  // A break with a fixed end runs out also while the timer is paused.
  const from = length === itemEstimate(live.item)?.low ? now : (state.pausedAt ?? now);
  let sum = minuteOfDay(Math.max(now, from + present(remaining)));
  for (const [id, projected] of projection.items) {
    const { item } = present(findItem(days, id));
    const facts = { item, format: plannedDay(times, today), isTimed: true, state, projected };
    const line = railLine({ ...facts, slot: plan.slots.get(id), passed: new Set() });
    if (projected.kept) sum = present(item.start);
    if (projected.reached) expect(line.time, `the start of ${id}`).toBe(formatClock(sum));
    const others = [
      reminders.get(id),
      present(adjusted(false).items.find((each) => each.item === item)).start,
    ];
    for (const at of others) if (at) expect(minuteOfDay(at), `${id} in a reminder or the dialog`).toBe(sum);
    sum += Math.max(0, Number(line.length) - Math.round((state.done.get(id)?.spent ?? 0) / MINUTE));
  }
  const facts = { days, plans: new Map([[today.id, plan]]), live, state, zone: UTC, times };
  expect(parseClock(present(endOfDay(facts, today, projection.end)).time), 'the end').toBe(sum);
  expect(minuteOfDay(adjusted(false).end), 'the end in the dialog').toBe(sum);
  if ([...projection.items.values()].some(({ pin }) => pin !== null)) return;
  expect(projection.behind, 'the delay').toBe((sum - announced.end) * MINUTE);
  const shortened = adjusted(true);
  if (sum > announced.end && shortened.inTime)
    expect(minuteOfDay(shortened.end), 'the end after shortening').toBe(announced.end);
}

function checkPlanned(record: MeetingRecord, { spans, end }: Announced, now: Instant): void {
  const [today, run] = [present(record.days[0]), deriveRun(record.run)];
  const plan = promisedPlan(today, run, record.run, UTC);
  const report = present(reportRun(record.days, run, UTC)[0]);
  expect([plan.end, minuteOfDay(present(report.plannedEnd))], 'the planned end').toEqual([end, end]);
  for (const line of report.blocks.flatMap(({ lines }) => lines)) {
    const span = spans.get(line.item);
    expect(
      [line.plannedStart && minuteOfDay(line.plannedStart), line.planned],
      `the row of ${line.item}`,
    ).toEqual(span ? [span[0], (span[1] - span[0]) * MINUTE] : [null, null]);
  }
  const total = present(report.sums.at(-1));
  if (total.kind === 'total') expect(total.planned, 'the planned total').toBe((end - BEGIN) * MINUTE);

  const minutes = renderMarkdown(record, defaultPublishOptions('minutes', now));
  const printed = [...minutes.matchAll(/^- Planned: (.*)$/gm)].map(([, span]) => span);
  const expected = agendaItems(record.days).flatMap(
    ({ id }) => spans.get(id)?.map(formatClock).join('–') ?? [],
  );
  expect(printed, 'the times in the minutes').toEqual(expected);
  expect(minutes).toContain(`planned ${formatClock(BEGIN)}–${formatClock(end)}`);
}
