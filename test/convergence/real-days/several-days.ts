// Plays a meeting of consecutive days with pinned breaks, free time, Close, left-over items and partial roll calls, and checks two
// rules against a plain model: the timer, the agenda and the warning tell one schedule; a day starts from what the last one left,
// and the record says on which day each thing happened.

import { expect } from 'vitest';
import * as Y from 'yjs';
import { moveLeftOver, takeUp } from '../../../renderer/session/meeting/run/change-day.ts';
import { appendPress, makeMove } from '../../../renderer/session/meeting/run/press.ts';
import { recordAttendance } from '../../../shared/doc/commands/attendance.ts';
import { addBlock } from '../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../shared/doc/commands/days.ts';
import { addItem } from '../../../shared/doc/commands/items.ts';
import { createMeeting } from '../../../shared/doc/commands/meeting.ts';
import { addPerson } from '../../../shared/doc/commands/people.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readOwnLines } from '../../../shared/doc/read-minutes.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { readAttendance } from '../../../shared/domain/attendance/attendance.ts';
import { arrive, leave } from '../../../shared/domain/attendance/attendance-ticks.ts';
import { attendanceOfRecord } from '../../../shared/domain/attendance/record-attendance.ts';
import { rollBefore } from '../../../shared/domain/attendance/roll-before.ts';
import type { ItemId, PersonId } from '../../../shared/domain/ids.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { freePlace } from '../../../shared/domain/plan/free-time.ts';
import { registerLines } from '../../../shared/domain/registers/register-lines.ts';
import { liveItem, liveLength } from '../../../shared/domain/run/fixed-starts.ts';
import { leftOver } from '../../../shared/domain/run/left-over.ts';
import { timedId } from '../../../shared/domain/run/line-time.ts';
import { isMeetingOver } from '../../../shared/domain/run/meeting-over.ts';
import { nextItem } from '../../../shared/domain/run/next-item.ts';
import { paceWarning } from '../../../shared/domain/run/pace-warning.ts';
import { projectDay } from '../../../shared/domain/run/project-day.ts';
import { promisedPlan } from '../../../shared/domain/run/promised-plan.ts';
import { clockAt } from '../../../shared/domain/run/run-clock.ts';
import { runOrder } from '../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { daysAsRun } from '../../../shared/domain/run/running-day.ts';
import type { Instant, TimeOfDay, TimeZone } from '../../../shared/domain/time.ts';
import { mulberry } from '../../renderer/session/meeting/room/clock-room.ts';
import { date, newId, present } from '../../shared/doc/peers.ts';
import { decision, doc as richDoc } from '../../shared/publish/sample-record.ts';
import { type Computer, createComputers } from './computers.ts';
import { endOf, type Line, missedBy, placeFor, startsOf } from './schedule.ts';
import { HOUR, MINUTE, watchIn } from './truth.ts';

/** Midnight before the first day. */
const MIDNIGHTS = [
  ['America/Phoenix', '2027-02-23T00:00-07:00'],
  ['Pacific/Auckland', '2027-02-23T00:00+13:00'],
] as const;
const WEEKDAYS = ['Tue', 'Wed', 'Thu'];
const NINE = 9 * 60;

export function playDays(seed: number, story: string[]) {
  const random = mulberry(seed);
  const between = (low: number, high: number) => low + Math.floor(random() * (high - low + 1));
  const pick = <T>(list: readonly T[]) => present(list[between(0, list.length - 1)]);
  const [zoneName, first] = pick(MIDNIGHTS);
  const zone = zoneName as TimeZone;
  const watch = watchIn(zone);
  const doc = new Y.Doc();
  createMeeting(doc, { title: 'Quarterly', timeZone: zone, createdAt: 0 as Instant });
  const members = ['Ana', 'Bo', 'Cy', 'Di', 'Ed'].map((name) =>
    addPerson(doc, newId, { name, kind: 'attendee' }),
  );
  const guest = addPerson(doc, newId, { name: 'Guy', kind: 'guest' });
  const days = Array.from({ length: pick([1, 2, 3, 3]) }, (_, index) => {
    const midnight = Date.parse(first) + index * 24 * HOUR;
    const id = addDay(doc, newId, { date: date(watch.date(midnight)) });
    const block = present(addBlock(doc, newId, id));
    let cursor = NINE;
    const kinds = ['topic', 'topic', 'break', 'topic', 'topic', 'break', 'topic', 'close'] as const;
    const lines = kinds.map((kind, place): Line => {
      const isPinned = place === 0 || ((kinds[place - 1] === 'break' || kind !== 'topic') && random() < 0.7);
      if (isPinned && place > 0) cursor += pick([0, 0, 20]);
      const [pin, length] = [isPinned ? cursor : null, kind === 'close' ? 0 : pick([15, 30])];
      cursor += length;
      const fields = {
        kind,
        title: kind === 'topic' ? `T${index}${place}` : '',
        duration: length ? `${length}` : '',
      };
      return {
        id: present(addItem(doc, newId, block, { ...fields, start: pin as TimeOfDay })),
        kind,
        length,
        pin,
        had: null,
      };
    });
    return {
      id,
      block,
      midnight,
      lines,
      isChanged: false,
      came: new Set<PersonId>(),
      stayed: new Set<PersonId>(),
    };
  });
  const { mara, ben, world, ...net } = createComputers(doc, present(days[0]).midnight);
  const decided = new Map<string, string>();

  let today = present(days[0]);
  let live: { line: Line; since: number; added: number } | null = null;
  /** The last of today's own lines that was live. */
  let reached = -1;
  const minute = () => Math.round((world.time - today.midnight) / MINUTE);
  const now = () => world.time as Instant;
  const note = (what: string) =>
    story.push(`${watch.shortDate(world.time)} ${watch.clock(world.time)}: ${what}`);
  const liveId = () => present(live).line.id;
  const ahead = () => today.lines.slice(reached + 1);
  const modelNext = () => ahead().find(({ kind }) => kind !== 'close');
  const read = (who = mara) => {
    const meeting = readMeeting(who.doc);
    return { meeting, run: deriveRun(meeting.run) };
  };
  const appNext = (who = mara) => {
    const { meeting, run } = read(who);
    return nextItem(runOrder(daysAsRun(meeting.days, run, zone)), run, date(watch.date(world.time)))?.item.id;
  };
  /** Either of the two does it, or both at once. */
  const byAnybody = (act: (who: Computer) => void): void => {
    for (const who of pick([[mara], [ben], [mara, ben]])) act(who);
    net.sync();
  };

  function pressTurn(who: Computer, item: ItemId): void {
    const from = live?.line.id;
    const press = (): unknown =>
      from
        ? makeMove(who.open, who.services, from, { type: 'next', to: item })
        : appendPress(who.open, who.services, { type: 'start', item });
    takeUp(who.open, who.services, { item, zone, goesOn: from !== undefined, press });
  }

  function leaveLive(): void {
    if (live) live.line.had = (live.line.had ?? 0) + minute() - live.since;
    live = null;
  }

  /** The lines that stay keep their planned times. */
  function takeOut(day: typeof today, gone: readonly Line[]): void {
    const starts = startsOf(day.lines);
    for (const [index, line] of day.lines.entries())
      if (gone.some((each) => each === day.lines[index - 1]) && !gone.includes(line))
        line.pin ??= Number.isNaN(starts[index]) ? null : present(starts[index]);
    day.lines = day.lines.filter((line) => !gone.includes(line));
    for (const line of gone) line.pin = null;
  }

  function turnTo(line: Line): void {
    byAnybody((who) => pressTurn(who, line.id));
    leaveLive();
    const home = present(days.find(({ lines }) => lines.includes(line)));
    if (home !== today) today.isChanged = true;
    if (home !== today && line.had === null) {
      takeOut(home, [line]);
      today.lines.splice(reached + 1, 0, line);
    }
    if (today.lines.includes(line)) reached = today.lines.indexOf(line);
    live = { line, since: minute(), added: 0 };
  }

  const earlierTopics = () =>
    days
      .slice(0, days.indexOf(today))
      .flatMap(({ lines }) => lines.filter((line) => line.kind === 'topic' && line !== live?.line));

  function takeUpAndUndo(): void {
    const before = read();
    pressTurn(mara, pick(earlierTopics()).id);
    expect(mara.undo.undo(), 'undo').toBe(true);
    net.sync();
    expect(read(ben).meeting.days, 'the agenda after one undo').toEqual(before.meeting.days);
    expect(read(ben).run.item).toBe(before.run.item);
  }

  function addTopic(): void {
    const length = pick([10, 20, 30]);
    const { meeting } = read();
    const fields = { title: `New ${story.length}`, duration: `${length}` };
    const day = present(meeting.days[days.indexOf(today)]);
    const index = freePlace(meeting, day, fields, { now: now() })?.index ?? today.lines.length - 1;
    const id = present(addItem(mara.doc, newId, today.block, fields, index));
    const place = placeFor(today.lines, length, reached, minute() + 1 / 3);
    today.lines.splice(place, 0, { id, kind: 'topic', length, pin: null, had: null });
    today.isChanged = true;
  }

  function decide(): void {
    const id = timedId(`d${decided.size}`, now());
    const text = present(itemText(pick([mara, ben]).doc, present(live).line.id, 'minutes'));
    const before = text.length === 0 ? [] : readOwnLines(text).content;
    writeRichText(text, richDoc(...before, decision(id, `Decision ${decided.size}`)));
    decided.set(id, watch.date(world.time));
  }

  function tick(who: Computer, person: PersonId, isLeaving = false): void {
    const { meeting, run } = read(who);
    const open = (readAttendance(meeting, run.stays).presences.get(person) ?? []).filter(
      ({ to }) => to === null,
    );
    recordAttendance(who.doc, newId, person, open, isLeaving ? leave(open, now()) : arrive(open, now()));
  }

  function callRoll(): void {
    const before = days
      .slice(0, days.indexOf(today))
      .findLast(({ came }) => members.some((id) => came.has(id)));
    const { meeting, run } = read();
    const attendance = readAttendance(meeting, run.stays);
    const offered = rollBefore(attendance, meeting.people, present(attendance.sittings.at(-1)))?.people ?? [];
    const expected = members.filter((id) => before?.stayed.has(id));
    expect(offered.map(({ id }) => id).sort(), 'as yesterday').toEqual(expected.toSorted());
    const ticked = [pick(members), ...[...members, guest].filter(() => random() < 0.4)];
    const all = new Set([...ticked, ...(random() < 0.7 ? expected : [])]);
    byAnybody((who) => {
      for (const person of all) tick(who, person);
    });
    [today.came, today.stayed] = [all, new Set(all)];
  }

  function checkSchedule(): void {
    const { line, since, added } = present(live);
    const end = endOf(line, since, added, ahead()[0]);
    const minutesOf = (at: number) => Math.round((at - today.midnight) / MINUTE);
    for (const who of [mara, ben]) {
      const { meeting, run } = read(who);
      expect(appNext(who), 'what Next leads to').toBe(modelNext()?.id);
      const { remaining } = clockAt(run, liveLength(meeting.days, run, zone), line.kind, now());
      expect(minutesOf(now() + present(remaining)), 'the end on the timer').toBe(end);

      const { day } = present(liveItem(meeting.days, run, zone));
      const plan = promisedPlan(
        present(meeting.days.find(({ id }) => id === day.id)),
        run,
        meeting.run,
        zone,
      );
      expect(day.id, 'the running day').toBe(today.id);
      const projection = projectDay(day, plan, run, zone, now());
      const next = present(ahead()[0]);
      const shown = minutesOf(present(projection.items.get(next.id)).start.at);
      if (line.kind === 'break' || next.pin === null || next.pin <= minute())
        expect(shown, 'the next start on the agenda').toBe(Math.max(end, minute()));
      else expect(shown, 'a fixed start on the agenda').toBe(next.pin);

      const missed = missedBy(ahead(), Math.max(end, minute()));
      const warning = paceWarning({ day, plan, run, zone, now: now() }, projection);
      expect(warning?.kind, 'the warning').not.toBe('off-plan');
      if (missed === null || projection.behind === null) continue;
      const behind = projection.behind / MINUTE;
      expect(behind, 'the delay').toBeLessThanOrEqual(Math.max(0, missed));
      if (missed > 0 && !today.isChanged) expect(behind, 'the delay').toBe(missed);
    }
  }

  function checkAgenda(): void {
    for (const who of [mara, ben]) {
      const stored = read(who).meeting.days.map((day) =>
        agendaItems([day]).map(({ id, start }) => [id, start]),
      );
      expect(stored, 'the agenda').toEqual(days.map(({ lines }) => lines.map(({ id, pin }) => [id, pin])));
    }
  }

  function handOver(): void {
    const { meeting, run } = read();
    const offer = leftOver(meeting.days, run, zone, date(watch.date(world.time)), () => false);
    const tomorrow = days[days.indexOf(today) + 1];
    const left = today.lines.filter(({ kind, had }) => kind === 'topic' && had === null);
    expect(offer?.items.map(({ id }) => id) ?? [], 'what is left over').toEqual(
      tomorrow ? left.map(({ id }) => id) : [],
    );
    expect(isMeetingOver(meeting.days, run)).toBe(!tomorrow);
    if (!tomorrow) {
      expect(appNext(), 'what a finished meeting offers').toBe(left[0]?.id);
    }
    if (!offer || !tomorrow || random() < 0.4) return;
    note('moves what is left over');
    const items = offer.items.map(({ id }) => id);
    byAnybody((who) => moveLeftOver(who.open, who.services, { items, from: offer.from.id, to: offer.to.id }));
    takeOut(today, left);
    for (const line of left) tomorrow.lines.splice(placeFor(tomorrow.lines, line.length), 0, line);
    tomorrow.isChanged = true;
  }

  const canTakeUp = () => earlierTopics().length > 0;
  const steps: readonly (readonly [name: string, when: () => boolean, act: () => void])[] = [
    ...Array.from(
      { length: 5 },
      () => ['Next', () => !!modelNext(), () => turnTo(present(modelNext()))] as const,
    ),
    ['takes up an item of an earlier day', canTakeUp, () => turnTo(pick(earlierTopics()))],
    ['takes up such an item, and undoes it', canTakeUp, takeUpAndUndo],
    ['adds an item', () => live?.line.kind === 'topic', addTopic],
    ['decides', () => live?.line.kind === 'topic', decide],
    ['decides', () => live?.line.kind === 'topic', decide],
    ...Array.from(
      { length: 2 },
      () =>
        [
          'adds five minutes to the break',
          () => live?.line.kind === 'break',
          () => {
            appendPress(mara.open, mara.services, {
              type: 'extend',
              item: present(live).line.id,
              minutes: 5,
            });
            present(live).added += 5;
          },
        ] as const,
    ),
    [
      'somebody leaves',
      () => today.stayed.size > 0,
      () => {
        const person = pick([...today.stayed]);
        tick(ben, person, true);
        today.stayed.delete(person);
      },
    ],
  ];

  for (const day of days) {
    [today, reached] = [day, -1];
    net.passUntil(day.midnight + (NINE + between(0, 8)) * MINUTE + 20_000);
    expect(appNext(), 'what Start leads to').toBe(present(day.lines[0]).id);
    note('Start');
    turnTo(canTakeUp() && random() < 0.3 ? pick(earlierTopics()) : present(day.lines[0]));
    if (random() < 0.85) callRoll();
    for (let left = between(4, 16); left > 0 || !day.lines.some(({ had }) => had !== null); left -= 1) {
      net.passUntil(world.time + between(4, 28) * MINUTE);
      checkSchedule();
      const [name, , act] = pick(steps.filter(([, when]) => when()));
      note(name);
      act();
      net.sync();
      checkAgenda();
      checkSchedule();
    }
    net.passUntil(world.time + 5 * MINUTE);
    note('End day');
    const from = liveId();
    byAnybody((who) => makeMove(who.open, who.services, from, { type: 'end' }));
    leaveLive();
    handOver();
    checkAgenda();
  }

  const record = readRecord(ben.doc);
  const dated = registerLines(record).decisions.map(({ id, day }) => [id, day] as const);
  expect(new Map(dated), 'the dates of the decisions').toEqual(decided);
  const wordsOf = attendanceOfRecord(record);
  for (const person of days.length > 1 ? record.people : []) {
    const words = wordsOf(person);
    const isAway = (weekday: string) =>
      words === 'not present' ||
      (words.startsWith('only') ? !words.includes(weekday) : words.includes(`not ${weekday}`));
    expect(WEEKDAYS.slice(0, days.length).map(isAway), `${person.name}: ${words}`).toEqual(
      days.map(({ came }) => came.size > 0 && !came.has(person.id)),
    );
  }
  const notReached = days.flatMap(({ lines }) =>
    lines.filter(({ kind, had }) => kind === 'topic' && had === null),
  );
  return {
    docs: [mara.doc, ben.doc],
    closes: days.map(({ lines }) => present(lines.at(-1)).id),
    notReached: notReached.length,
  };
}
