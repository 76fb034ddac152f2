// Plays a meeting's days: every step does something to the app, and notes what really happened.

import { expect } from 'vitest';
import * as Y from 'yjs';
import { changeDuration, extraMinutes } from '../../../renderer/session/meeting/run/change-duration.ts';
import {
  appendPress,
  makeMove,
  resetPresses,
  skipLive,
} from '../../../renderer/session/meeting/run/press.ts';
import { addBlock } from '../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../shared/doc/commands/days.ts';
import {
  addItem,
  bringBackItem,
  cancelItem,
  removeItem,
  restoreItem,
} from '../../../shared/doc/commands/items.ts';
import { createMeeting } from '../../../shared/doc/commands/meeting.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { statedPlan } from '../../../shared/domain/plan/stated-plan.ts';
import { pressesToReset, turnsOf, typedMoment } from '../../../shared/domain/run/corrections.ts';
import { gapBefore, type Move } from '../../../shared/domain/run/off-plan.ts';
import { dayAsPlanned, promisedPlan } from '../../../shared/domain/run/promised-plan.ts';
import { deriveRun, elapsedAt } from '../../../shared/domain/run/run-state.ts';
import type { Instant, TimeOfDay, TimeZone } from '../../../shared/domain/time.ts';
import { setOffline } from '../../../shared/text/crdt/write/context.ts';
import { mulberry } from '../../renderer/session/meeting/room/clock-room.ts';
import { date, newId, present } from '../../shared/doc/peers.ts';
import { playAccident } from './accidents.ts';
import { type Computer, createComputers, SETTLE } from './computers.ts';
import { HOUR, MINUTE, type Stretch, spentOn, watchIn } from './truth.ts';

/** A morning, an evening that passes midnight, and the nights in which clocks go forward and back. */
const STARTS = [
  ['Europe/Berlin', '2026-03-10T10:00+01:00'],
  ['Asia/Tokyo', '2026-03-10T23:30+09:00'],
  ['Europe/Berlin', '2026-03-29T01:30+01:00'],
  ['America/New_York', '2026-11-01T00:45-04:00'],
] as const;
/** Days lie this far apart, so that what is forgotten on one is dealt with before the next. */
const DAYS_APART = 7;

/** `hasAccidents`: between the same steps, the other person presses something by mistake, and the chair takes it back. */
export function play(seed: number, story: string[], hasAccidents = false) {
  const mishap = mulberry(-seed);
  const slip = mulberry(seed + 2_000_000);
  const wish = mulberry(seed + 1_000_000);
  const random = mulberry(seed);
  const between = (low: number, high: number) => low + Math.floor(random() * (high - low + 1));
  const pick = <T>(list: readonly T[]) => present(list[between(0, list.length - 1)]);
  const [zoneName, first] = pick(STARTS);
  const zone = zoneName as TimeZone;
  const watch = watchIn(zone);
  const doc = new Y.Doc();
  createMeeting(doc, { title: 'Board', timeZone: zone, createdAt: 0 as Instant });
  const days = Array.from({ length: between(1, 3) }, (_, index) => {
    const start = Date.parse(first) + index * DAYS_APART * 24 * HOUR;
    const block = present(addBlock(doc, newId, addDay(doc, newId, { date: date(watch.date(start)) })));
    const items = ['A', 'B', 'C', 'D'].map((letter, place) => {
      const pin = place === 0 ? (watch.minutes(start) as TimeOfDay) : null;
      return present(addItem(doc, newId, block, { title: `${letter}${index}`, duration: '10', start: pin }));
    });
    return { start, items };
  });
  const { mara, ben, both, world, ...net } = createComputers(doc, present(days[0]).start - 30 * HOUR);

  let truth: Stretch[] = [];
  /** Who steers. While they are apart, only that one knows all. */
  let chair = mara;
  let [today, nights] = [0, 0];
  /** The day stands only because the chair moved on while the other reset it. Undoing that move would clear it. */
  let wasSpared = false;
  const removed = new Map<ItemId, () => unknown>();
  const other = () => (chair === mara ? ben : mara);
  const live = () => truth.find(({ to }) => to === null);
  const pause = () => live()?.pauses.find(({ to }) => to === null);
  const meeting = (who = chair) => readMeeting(who.doc);
  const note = (what: string) =>
    story.push(`${watch.date(world.time)} ${watch.clock(world.time)} ${chair.name}: ${what}`);
  const wait = (minutes: number) => net.passUntil(world.time + minutes * MINUTE);
  const anotherItem = (chance = random) => {
    const items = present(days[today]).items.filter((id) => id !== live()?.item && !removed.has(id));
    return present(items[Math.floor(chance() * items.length)]);
  };
  const begin = (item: string, follows: boolean) =>
    truth.push({ item, day: today, from: world.time, to: null, pauses: [], follows });
  const anyMove = (): Move =>
    random() < 0.2 ? { type: 'end' } : { type: pick(['next', 'back'] as const), to: anotherItem() };

  function setPaused(isPaused: boolean): void {
    const { item, pauses } = present(live());
    if (isPaused) {
      appendPress(chair.open, chair.services, { type: 'pause', from: item as ItemId });
      pauses.push({ from: world.time, to: null });
    } else move({ type: 'resume' });
  }

  /** `ended`: the item really ended then, long ago. `isEvident`: the app can know that. */
  function move(wanted: Move, ended?: number, isEvident = false): void {
    const stretch = present(live());
    const gap = gapBefore(wanted, meeting(), zone, chair.now());
    let answer: Instant | undefined;
    if (ended !== undefined) {
      const { since, suggested } = present(gap);
      if (isEvident) expect(Math.abs(suggested - ended), 'the suggestion').toBeLessThan(1_000);
      const range = { from: since, until: chair.now(), near: suggested, at: suggested };
      answer = present(typedMoment(watch.minutes(ended) as TimeOfDay, range, zone));
      expect(watch.clock(answer)).toBe(watch.clock(ended));
      // An hour that comes twice is the only doubt.
      expect([0, 1], 'the date of the answer').toContain(Math.round(Math.abs(answer - ended) / HOUR));
    } else if (wanted.type !== 'end') expect(gap, 'a question without a gap').toBeNull();
    makeMove(chair.open, chair.services, stretch.item as ItemId, wanted, answer);
    if (wanted.type === 'resume' && answer === undefined) present(pause()).to = world.time;
    else {
      stretch.to = answer ?? world.time;
      if (wanted.type !== 'end') begin('to' in wanted ? wanted.to : stretch.item, answer === undefined);
    }
  }

  function start(): void {
    const item = anotherItem();
    appendPress(chair.open, chair.services, { type: 'start', item });
    begin(item, false);
  }

  /** The live item has had no time before. */
  const canSkip = () => truth.filter(({ item }) => item === live()?.item).length === 1 && !wasSpared;

  /** The next item takes the place of the live one. The wait counts for no item. */
  function skip(): ItemId {
    const [stretch, to] = [present(live()), anotherItem()];
    expect(skipLive(chair.open, chair.services, { to }), 'skipping').toBe(true);
    expect(deriveRun(meeting().run).skipped.has(stretch.item as ItemId), 'it is skipped').toBe(true);
    Object.assign(stretch, {
      item: to,
      from: world.time,
      waitFrom: stretch.waitFrom ?? stretch.from,
      pauses: [],
    });
    return to;
  }

  /** The other skips the live item offline, while the chair goes on with it and then leaves it. */
  function moveAfterOfflineSkip(wanted: Move): void {
    const who = other();
    note('has not seen an offline skip');
    setOffline(who.doc, true);
    expect(skipLive(who.open, who.services, { to: anotherItem(slip) }), 'skipping offline').toBe(true);
    setOffline(who.doc, false);
    wait(1);
    move(wanted);
  }

  function moveOn(): void {
    const wanted = anyMove();
    if (canSkip() && world.isTogether && slip() < 0.5) moveAfterOfflineSkip(wanted);
    else move(wanted);
  }

  function setClock(who: Computer, off: number): void {
    who.system.off = off;
    who.now();
  }

  /** While nothing runs, the app has nothing but the system clock to go by. */
  function fixIdleClocks(): void {
    if (!live()) for (const each of both) setClock(each, 0);
  }

  function reset(who = chair): void {
    resetPresses(who.open, who.services, pressesToReset(meeting(who), zone));
    truth = truth.filter(({ day }) => day !== today);
  }

  function undone(act: () => void): void {
    const before = structuredClone(truth);
    for (const each of both) setClock(each, 0);
    act();
    net.sync();
    wait(2);
    expect(chair.undo.undo(), 'undo').toBe(true);
    truth = before;
  }

  function rejoin(): void {
    net.setTogether(true);
    net.sync();
  }

  function correct(): void {
    const own = truth.filter(({ day }) => day === today);
    const stretch = pick(own);
    const before = truth[truth.indexOf(stretch) - 1];
    const to = Math.floor(stretch.from / MINUTE + pick([-9, -3, 4, 10])) * MINUTE;
    // What becomes of a pause that a correction hands to another item is nobody's truth.
    if (stretch.pauses.length + (before?.pauses.length ?? 0) > 0) return;
    const turns = turnsOf(present(meeting().days[today]), meeting(), zone, chair.now());
    const turn = present(
      turns.find(({ press }) => press === deriveRun(meeting().run).stays[truth.indexOf(stretch)]?.begunBy),
    );
    const typed = typedMoment(watch.minutes(to) as TimeOfDay, turn, zone);
    const earliest = stretch.waitFrom ?? (stretch.follows ? before?.from : before?.to) ?? 0;
    if (to >= earliest && to <= (stretch.to ?? world.time)) {
      expect(typed, 'the corrected time').toBe(to);
      appendPress(chair.open, chair.services, { type: 'backdate', event: turn.press, to: present(typed) });
      stretch.from = to;
      if (before && stretch.follows && stretch.waitFrom === undefined) before.to = to;
    } else if (typed !== null)
      expect(Math.abs(typed - to), 'refused, or the same day').toBeLessThanOrEqual(HOUR);
  }

  function forget(): void {
    const stretch = present(live());
    const planned = stretch.from + (10 + (extraMinutes(meeting()).get(stretch.item as ItemId) ?? 0)) * MINUTE;
    const isEvident =
      pause() !== undefined ||
      (stretch.pauses.length === 0 && world.time < planned && !removed.has(stretch.item as ItemId));
    const ended = pause()?.from ?? (isEvident ? planned : world.time);
    const asleep = between(5 * 60, 30 * 60);
    if (random() < 0.5) for (const each of both) each.system.stoodStill += asleep * MINUTE - SETTLE;
    wait(asleep);
    nights += 1;
    if (!pause() && random() < 0.5) setPaused(true);
    const wanted = pause() && random() < 0.3 ? ({ type: 'resume' } as const) : anyMove();
    // End suggests the end of the whole day.
    move(wanted, ended, isEvident && wanted.type !== 'end');
    if (live() && random() < 0.5) {
      net.passUntil(world.time + 3_000);
      expect(gapBefore({ type: 'end' }, meeting(), zone, chair.now()), 'asked twice').toBeNull();
      move({ type: 'end' });
      net.passUntil(world.time + 57_000);
    }
  }

  const always = () => true;
  const isLive = () => live() !== undefined;
  const hasTimes = () => truth.some(({ day }) => day === today);
  const steps: readonly (readonly [name: string, when: () => boolean, act: () => unknown])[] = [
    ['starts', () => !isLive(), start],
    ...Array.from({ length: 3 }, () => ['moves on', isLive, moveOn] as const),
    ['pauses or resumes', isLive, () => setPaused(!pause())],
    ['forgets the timer', () => isLive() && nights < 3, forget],
    ['corrects a start', hasTimes, correct],
    ['moves on and undoes it', isLive, () => undone(() => move(anyMove()))],
    ['skips the live item for now', canSkip, skip],
    ['skips the live item and undoes it', canSkip, () => undone(skip)],
    [
      'skips the live item, and so does the other a little later',
      () => canSkip() && world.isTogether,
      () => {
        const to = skip();
        net.passUntil(world.time + MINUTE);
        expect(skipLive(other().open, other().services, { to }), 'skipping too').toBe(true);
      },
    ],
    ['resets and undoes it', hasTimes, () => undone(reset)],
    ['resets', () => hasTimes() && world.isTogether && random() < 0.3, () => reset()],
    ['hands over', () => world.isTogether, () => (chair = other())],
    ['parts or rejoins', always, () => (world.isTogether ? net.setTogether(false) : rejoin())],
    ['reloads', always, () => pick(both).reload()],
    [
      'sleeps',
      always,
      () => {
        const [who, minutes] = [pick(both), between(1, 15)];
        who.system.stoodStill += minutes * MINUTE;
        world.time += minutes * MINUTE;
        if (random() < 0.5) who.clock().tick();
        if (random() < 0.5) who.clock().resume();
      },
    ],
    [
      'has the clock set back, or right again',
      isLive,
      () => {
        const who = world.isTogether ? pick(both) : chair;
        if (deriveRun(meeting(who).run).item)
          setClock(who, who.system.off === 0 ? -between(1, 90) * MINUTE - 7_000 : 0);
      },
    ],
    [
      'moves on at the same time as the other',
      () => isLive() && world.isTogether,
      () => {
        const [from, wanted] = [present(live()).item as ItemId, anyMove()];
        move(wanted);
        world.time += 5;
        makeMove(other().open, other().services, from, wanted);
        world.time -= 5;
      },
    ],
    [
      'goes on timing offline while the other resets',
      () => isLive() && world.isTogether,
      () => {
        net.setTogether(false);
        const before = truth;
        reset(other());
        truth = before;
        setClock(other(), 0);
        wait(2);
        move(anyMove());
        rejoin();
        wasSpared = true;
        // The reset holds for what was over by then.
        const last = truth.findLastIndex(({ follows }) => !follows);
        truth = truth.filter(({ day }, index) => day !== today || index >= last);
      },
    ],
    [
      'deletes or cancels an item',
      () => removed.size < 2,
      () => {
        const [item, isDeleted] = [
          (random() < 0.6 && (live()?.item as ItemId)) || anotherItem(),
          random() < 0.6,
        ];
        if (removed.has(item)) return;
        if (isDeleted) removeItem(chair.doc, item);
        else cancelItem(chair.doc, item, '');
        removed.set(item, () => (isDeleted ? bringBackItem : restoreItem)(chair.doc, item));
      },
    ],
    [
      'restores the items',
      () => removed.size > 0,
      () => {
        for (const restore of removed.values()) restore();
        removed.clear();
      },
    ],
  ];

  /** A wrong system clock is left out: an accident that stops the timer would make the app go by it. */
  function accident(): void {
    if (!hasAccidents || !world.isTogether || both.some(({ system }) => system.off !== 0)) return;
    const pass = (): void => {
      net.sync();
      net.passUntil(world.time + 15_000);
    };
    const items = present(days[today]).items.filter((id) => !removed.has(id));
    playAccident({ chair, attendee: other(), items, zone, wasSpared, random: mishap, pass, note });
  }

  /** Somebody lengthens an item in Plan. The clock and the minutes keep the end that they had. */
  function lengthen(): void {
    const items = present(days[today]).items.filter((id) => !removed.has(id));
    const item = present(items[Math.floor(wish() * items.length)]);
    const plannedEnds = () => {
      const record = meeting();
      const [day, run] = [present(record.days[today]), deriveRun(record.run)];
      return [
        promisedPlan(day, run, record.run, zone).to,
        statedPlan(dayAsPlanned(day, run, record, zone), zone).to,
      ];
    };
    const [before, total] = [plannedEnds(), 11 + Math.floor(wish() * 15)];
    note(`lengthens an item to ${total} minutes`);
    changeDuration(chair.open, chair.services, item, String(total));
    expect(plannedEnds(), 'the planned end').toEqual(before);
    expect(extraMinutes(meeting()).get(item), 'the added minutes').toBe(total - 10);
    net.sync();
  }

  function checkTimers(): void {
    if (world.isTogether) expect(Math.abs(mara.now() - ben.now()), 'the shared clock').toBeLessThan(1_000);
    for (const who of world.isTogether ? both : [chair]) {
      const run = deriveRun(meeting(who).run);
      const item = live()?.item ?? null;
      expect(run.item, `what is live for ${who.name}`).toBe(item);
      // The question after a gap shows these moments.
      for (const at of [who.now(), ...(who.edits.read() ?? [])])
        expect(at % 1, 'a fraction of a millisecond').toBe(0);
      const off = elapsedAt(run, who.now()) - (item ? spentOn(truth, item, world.time) : 0);
      expect(Math.abs(off), `how far the timer of ${who.name} is off`).toBeLessThan(1_000);
    }
  }

  for (const [index, day] of days.entries()) {
    [today, nights, wasSpared] = [index, 0, false];
    if (random() < 0.3) {
      net.passUntil(day.start - 24 * HOUR);
      note('tries the timer, and resets it');
      start();
      wait(3);
      reset();
      net.sync();
    }
    net.passUntil(day.start + between(0, 8) * MINUTE + 20_000);
    start();
    for (let left = between(5, 22); left > 0; left -= 1) {
      net.sync();
      const until = world.time + between(2, 9) * MINUTE;
      if (live() && wish() < 0.2) lengthen();
      accident();
      net.passUntil(until);
      checkTimers();
      const [name, , act] = pick(steps.filter(([, when]) => when()));
      note(name);
      act();
      fixIdleClocks();
    }
    wait(2);
    // The last day may never be ended.
    if (live() && (index < days.length - 1 || random() < 0.8)) move({ type: 'end' });
    fixIdleClocks();
    rejoin();
    const until = world.time + 2 * MINUTE;
    accident();
    net.passUntil(until);
    checkTimers();
  }
  return {
    truth,
    zone,
    watch,
    removed: new Set(removed.keys()),
    starts: days.map(({ start: at }) => at),
    docs: [mara.doc, ben.doc],
  };
}
