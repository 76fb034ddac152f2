// Five people run a weekly meeting on real documents, storage and a real relay, beside a plain model of what they did.
// QUORUM_WEEKS is the number of weeks, QUORUM_SEED the seed.
import * as prng from 'lib0/prng';
import { beforeEach, expect, test } from 'vitest';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { changeRule, skipMeeting } from '../../../../renderer/session/series/edit-series.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { addTask } from '../../../../renderer/session/series/task-list.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { editDay } from '../../../../shared/doc/commands/days.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { addDays, instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type { DayId, MeetingId } from '../../../../shared/domain/ids.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { action } from '../../../shared/publish/sample-record.ts';
import { startDevice, startServer } from '../access/team.ts';
import { testPage } from '../test-session.ts';
import { date, deskOf, NEWS, retype, rewrite, weekly, ZONE } from './desk.ts';

const WEEKS = Number(process.env.QUORUM_WEEKS ?? 6);
const SEED = Number(process.env.QUORUM_SEED ?? 1);
const FIRST_MONDAY = date('2027-01-04');
const SETTLED = { timeout: 120_000, interval: 200 };

beforeEach(() => void testPage());

/** What happened, as plainly as it can be said. */
interface Model {
  /** Days after Monday. */
  weekday: number;
  readonly held: string[];
  readonly tasks: Map<string, { text: string; done: boolean; from: string }>;
}

test(`${WEEKS} weeks: every device agrees on meetings, dates and tasks`, {
  timeout: 120_000 + WEEKS * 60_000,
}, async () => {
  const random = prng.create(SEED);
  const chance = (percent: number) => prng.uint32(random, 0, 99) < percent;
  const pick = <T>(list: readonly T[]) => list[prng.uint32(random, 0, list.length - 1)] as T;
  const server = await startServer();
  let [today, ticks, count] = [FIRST_MONDAY, 0, 0];
  const now = () => (instantOf(today, 9 * 60, ZONE) + ++ticks) as Instant;
  const arrive = async (name: string) => {
    const device = await startDevice(name, now);
    return { name, ...device, desk: deskOf({ ...device.services, ownZone: ZONE }) };
  };
  type Person = Awaited<ReturnType<typeof arrive>>;
  const model: Model = { weekday: 1, held: [], tasks: new Map() };
  const newTask = (from: string) => {
    const id = `t${++count}`;
    model.tasks.set(id, { text: `pay ${count}00`, done: false, from });
    return action(id, `pay ${count}00`);
  };

  // The host holds the first meeting, makes it weekly and shares the series.
  const host = await arrive('Ana');
  const start = addDays(FIRST_MONDAY, 1);
  const first = await host.desk.open(
    await host.library.create((doc) => writeRecord(doc, weekly(start, {}, [newTask(start)]))),
  );
  const series = await setRepeat(
    host.desk.services,
    first,
    parseRecurrence(`${start}/weekly/1`),
    new Set([NEWS]),
  );
  await first.sync.share([server.address]);
  const invite = await first.sync.inviteFor({ role: 'edit', scope: 'series' });
  await first.dispose();
  model.held.push(start);
  const team = [host];
  const join = async (name: string) => {
    const person = await arrive(name);
    await person.join(invite);
    team.push(person);
  };

  const seenBy = async ({ desk, library }: Person, from: string) => {
    const meetings = (await listMeetings(library)).filter(
      (each) => !each.kind && !each.isUntouched && !each.isSkipped,
    );
    const next = await desk.next(series, from);
    return {
      meetings: meetings
        .map(({ firstDay, seriesId }) => (seriesId === series ? firstDay : 'outside the series'))
        .sort(),
      next: next && (next.meeting?.firstDay ?? next.date),
      tasks: (await desk.tasks())
        .map(({ text, status, of }) => `${text} ${status} ${of.kind ?? of.firstDay}`)
        .sort(),
    };
  };
  const agree = async (
    people: readonly Person[],
    from: string,
    next: string,
    planned: readonly string[] = [],
  ) => {
    const tasks = [...model.tasks.values()]
      .map(({ text, done, from }) => `${text} ${done ? 'done' : 'open'} ${from}`)
      .sort();
    for (const person of people)
      await expect
        .poll(() => seenBy(person, from), { ...SETTLED, message: `${person.name} on ${from}` })
        .toEqual({ meetings: [...model.held, ...planned].sort(), next, tasks });
  };
  const hold = async ({ desk }: Person, id: MeetingId, on: string, isChair: boolean) => {
    const meeting = await desk.open(id);
    if (isChair) {
      const open = [...model.tasks.values()]
        .filter(({ done, from }) => !done && from !== on)
        .map(({ text }) => text);
      expect((await desk.review(meeting)).tasks.map(({ text }) => text).sort(), `review on ${on}`).toEqual(
        open.sort(),
      );
      desk.start(meeting);
    }
    rewrite(meeting.doc, NEWS, (blocks) => [...blocks, newTask(on)]);
    if (isChair) desk.end(meeting);
    await meeting.dispose();
  };

  await join('Ben');
  await join('Cleo');
  await agree(team, addDays(FIRST_MONDAY, 7), addDays(start, 7));
  // Whatever the seed, a short run has each of these too.
  const at = (part: number) => Math.max(1, Math.round(WEEKS * part));
  let away: Person[] = [];
  for (let week = 1; week < WEEKS; week += 1) {
    const monday = addDays(FIRST_MONDAY, 7 * week);
    today = monday;
    if (week === at(0.5)) await join('Dev');
    if (week === at(0.8)) await join('Eli');
    const returning = away;
    away = week === at(0.3) || week === at(0.3) + 1 ? [host] : chance(35) ? [pick(team.slice(0, 3))] : [];
    // Back from a holiday, the first thing is a look at the next meeting, still offline.
    for (const { desk } of returning.filter((person) => !away.includes(person))) {
      const next = await desk.next(series, monday);
      if (next) await (await desk.open(next.id)).dispose();
    }
    const present = team.filter((person) => !away.includes(person));
    for (const person of team) person.setNetwork(present.includes(person));
    await agree(present, monday, addDays(monday, model.weekday));

    if (week === at(0.6) || chance(3)) {
      model.weekday = model.weekday === 1 ? 3 : 1;
      await changeRule(
        pick(present).desk.services,
        series,
        monday,
        parseRecurrence(`${addDays(monday, model.weekday)}/weekly/1`),
      );
      await agree(present, monday, addDays(monday, model.weekday));
    }
    const regular = addDays(monday, model.weekday);
    const id = (await pick(present).desk.next(series, monday))?.id as MeetingId;
    const isSkipped = week === at(0.8) || chance(10);
    const isMoved = !isSkipped && (week === at(0.15) || chance(15));
    const on = isMoved ? addDays(regular, 1) : regular;
    if (isSkipped) await skipMeeting(pick(present).desk.services, series, regular);
    if (isMoved) {
      const meeting = await pick(present).desk.open(id);
      editDay(meeting.doc, 'd' as DayId, { date: on });
      await meeting.dispose();
    }
    if (isSkipped || isMoved)
      await agree(present, monday, isSkipped ? addDays(regular, 7) : on, isMoved ? [on] : []);

    today = on;
    for (const person of present) person.setNetwork(chance(60));
    const known = await Promise.all(present.map(({ desk }) => desk.tasks()));
    if (!isSkipped) {
      const chair = pick(present);
      await hold(chair, id, on, true);
      await hold(pick(present.filter((person) => person !== chair)), id, on, false);
      model.held.push(on);
    }

    // Afterwards, online or not, each changes a task that the others leave alone.
    today = addDays(monday, 5);
    const changed = new Set<string>();
    for (const [index, { desk }] of present.entries()) {
      const task = pick(known[index] ?? []);
      const fact = model.tasks.get(task?.id);
      const roll = prng.uint32(random, 0, 9);
      if (!fact || changed.has(task.id) || roll === 0) {
        const text = `errand ${++count}`;
        model.tasks.set(await addTask(desk.services, series, { text, assignees: [], due: null }), {
          text,
          done: false,
          from: 'tasks',
        });
        continue;
      }
      changed.add(task.id);
      if (roll === 1) model.tasks.delete(task.id);
      else if (roll < 5) fact.text = `${fact.text}0`;
      else fact.done = !fact.done;
      await desk.edit(task.of.meeting, (doc) =>
        roll < 5
          ? retype(doc, task, roll === 1 ? null : fact.text)
          : editAction(doc, task.item, task.id, { status: fact.done ? 'done' : 'open' }),
      );
    }
    for (const person of present) person.setNetwork(true);
    await agree(present, today, addDays(regular, 7));
  }
  for (const person of team) person.setNetwork(true);
  await agree(team, today, addDays(today, 2 + model.weekday));
  expect([team.length, model.held.length > WEEKS / 2, model.tasks.size > WEEKS]).toEqual([5, true, true]);
});
