// Five people run a weekly meeting on real documents, storage and a real relay, beside a plain model of what they did.
// QUORUM_WEEKS is the number of weeks, QUORUM_SEED the seed.

import * as prng from 'lib0/prng';
import { beforeEach, expect, test } from 'vitest';
import { readSeriesMembers } from '../../../../renderer/session/access/series-members.ts';
import { notAmong, partsOf } from '../../../../renderer/session/access/series-parts.ts';
import { documentsOf } from '../../../../renderer/session/access/series-sharing.ts';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { NO_ROOM } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { readMemories } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { joinPeople } from '../../../../renderer/session/meeting/people/join-people.ts';
import { addTopic, changeRule, skipMeeting } from '../../../../renderer/session/series/edit-series.ts';
import { homeOfUpdates } from '../../../../renderer/session/series/follow-up.ts';
import { spreadClaims } from '../../../../renderer/session/series/keep-listed.ts';
import { mergeSeries } from '../../../../renderer/session/series/merge-series.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { addTask } from '../../../../renderer/session/series/task-list.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { editDay } from '../../../../shared/doc/commands/days.ts';
import { removeItem } from '../../../../shared/doc/commands/items.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { addDays, instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type { DayId, ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import { knowPeople } from '../../../../shared/domain/people/known-people.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import { publicationOf } from '../../../../shared/publish/published.ts';
import { action, person as entry, remark } from '../../../shared/publish/sample-record.ts';
import { startDevice, startServer } from '../access/team.ts';
import { arrived } from '../access/weekly-team.ts';
import { newId, testPage } from '../test-session.ts';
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

test(`${WEEKS} weeks of two shared series that merge: the owner has everything once, and nobody gets more`, {
  timeout: 120_000 + WEEKS * 60_000,
}, async () => {
  const random = prng.create(SEED);
  const server = await startServer();
  let [today, ticks] = [FIRST_MONDAY, 0];
  const now = () => (instantOf(today, 9 * 60, ZONE) + ++ticks) as Instant;
  const arrive = async (name: string) => {
    const device = await startDevice(name, now);
    return { name, ...device, desk: deskOf({ ...device.services, ownZone: ZONE }) };
  };
  type Person = Awaited<ReturnType<typeof arrive>>;
  const [ana, ben, cleo, dev] = [
    await arrive('Ana'),
    await arrive('Ben'),
    await arrive('Cleo'),
    await arrive('Dev'),
  ];
  const [tasks, topics] = [[] as string[], [] as string[]];
  const published = new Map<MeetingId, unknown>();

  /** Opens a meeting as the app does, which lists the user in it and in its series. */
  const enter = async (who: Person, id: MeetingId) => {
    const open = await who.desk.open(id);
    const visit = { ...open, meeting: open.meeting.getState(), all: await readRegisters(who.library) };
    await joinPeople(who.desk.services, { ...visit, role: who === ana ? 'host' : 'guest' });
    await spreadClaims(who.desk.services, await readRegisters(who.library));
    return open;
  };
  const hold = async (who: Person, id: MeetingId, words: string) => {
    const open = await enter(who, id);
    who.desk.start(open);
    const lines = [action(newId(), `do ${words}`), remark(newId(), 'topic', `park ${words}`)];
    rewrite(open.doc, NEWS, () => lines);
    who.desk.end(open);
    tasks.push(`do ${words}`);
    topics.push(`park ${words}`);
    if (published.size === 0 || prng.bool(random)) {
      publishMinutes(open.doc, newId, { at: now(), by: who.name, ...publicationOf(readRecord(open.doc)) });
      published.set(id, readRecord(open.doc).publications);
    }
    await open.dispose();
  };
  /** Each list has its own ids. Cleo is in both teams, and the first lists Dev, who has only the link of the second. */
  const begin = async (
    title: string,
    weekday: number,
    names: readonly string[],
    members: readonly Person[],
  ) => {
    const start = addDays(FIRST_MONDAY, weekday);
    const record = weekly(start, { title });
    const people = names.map((name) => entry(newId(), name));
    const days = record.days.map((day) => ({ ...day, id: newId() as DayId }));
    const first = await ana.desk.open(
      await ana.library.create((doc) => writeRecord(doc, { ...record, people, days })),
    );
    const id = await setRepeat(
      ana.desk.services,
      first,
      parseRecurrence(`${start}/weekly/1`),
      new Set([NEWS]),
    );
    await ana.desk.edit(first.id, (doc) => removeItem(doc, 'budget' as ItemId));
    await first.sync.share([server.address]);
    const invite = await first.sync.inviteFor({ role: 'edit', scope: 'series' });
    await first.dispose();
    for (const member of members) {
      await member.join(invite);
      await arrived(member, id, first.id);
      await (await enter(member, first.id)).dispose();
    }
    return { title, id, start, members, meetings: [first.id] };
  };
  const teams = prng.bool(random) ? [1, 3] : [3, 1];
  const ours = await begin('Weekly', teams[0] ?? 1, ['Ana', 'Ben', 'Cleo', 'Dev'], [ben, cleo]);
  const theirs = await begin('Board', teams[1] ?? 3, ['Ana', 'Cleo', 'Eli'], [cleo, dev]);
  const meetingsOf = async ({ library }: Person) =>
    (await listMeetings(library))
      .flatMap(({ id, kind, isUntouched }) => (kind || isUntouched ? [] : id))
      .sort();
  const settle = async () => {
    const texts = async () => (await ana.desk.tasks()).map(({ text }) => text).sort();
    await expect.poll(texts, SETTLED).toEqual(tasks.toSorted());
    for (const who of [ben, cleo, dev])
      await expect
        .poll(() => meetingsOf(who), { ...SETTLED, message: who.name })
        .toEqual([ours, theirs].flatMap((team) => (team.members.includes(who) ? team.meetings : [])).sort());
  };

  const mergedIn = prng.uint32(random, 0, WEEKS - 1);
  for (let week = 0; week < WEEKS; week += 1) {
    for (const team of [ours, theirs].sort((a, b) => a.start.localeCompare(b.start))) {
      today = addDays(team.start, 7 * week);
      const id = week === 0 ? (team.meetings[0] as MeetingId) : occurrenceId(team.id, today);
      if (week > 0) team.meetings.push(id);
      const [chair, asker] = [prng.oneOf(random, [...team.members]), prng.oneOf(random, [...team.members])];
      await hold(chair, id, `${team.title} ${week}`);
      await addTopic(asker.desk.services, team.id, { title: `ask ${team.title} ${week}` });
      topics.push(`ask ${team.title} ${week}`);
    }
    if (week === mergedIn) {
      // The owner may be offline, and has yet to receive this week. She takes the merge back once.
      ana.setNetwork(prng.bool(random));
      const undo = await mergeSeries(ana.desk.services, ours.id, theirs.id);
      await undo();
      expect((await ana.library.read(ours.id)).people.map(({ name }) => name)).not.toContain('Eli');
      expect((await ana.desk.series(ours.id)).all.some(({ mergedFrom }) => mergedFrom)).toBe(false);
      await mergeSeries(ana.desk.services, ours.id, theirs.id);
      ana.setNetwork(true);
    }
    await settle();
  }

  today = addDays(today, 1);
  const inbox = async () => (await ana.desk.inbox(ours.id, today)).map(({ title }) => title).sort();
  await expect.poll(inbox, SETTLED).toEqual(topics.toSorted());
  const next = await enter(ana, occurrenceId(ours.id, addDays(ours.start, 7 * WEEKS)));
  expect((await ana.desk.review(next)).tasks.map(({ text }) => text).sort()).toEqual(tasks.toSorted());
  const everybody = ['Ana', 'Ben', 'Cleo', 'Dev', 'Eli'];
  const { all } = await ana.desk.series(ours.id);
  expect([...knowPeople(all).names.values()]).toEqual(everybody);
  expect(
    readRecord(next.doc)
      .people.map(({ name }) => name)
      .sort(),
  ).toEqual(everybody);
  for (const { people } of all) expect(new Set(people.map(({ name }) => name)).size).toBe(people.length);
  const summaries = await listMeetings(ana.library);
  for (const [id, versions] of published) {
    expect((await ana.library.read(id)).publications).toEqual(versions);
    expect(summaries.find((each) => each.id === id)?.minutes).toBe('published');
  }
  // A note on a meeting that some members lack stays in that meeting.
  const [board] = theirs.meetings as [MeetingId];
  expect(await homeOfUpdates(ana.desk.services, board)).toBe(board);
  await settle();

  const memories = await readMemories(ana.library);
  const parts = partsOf(documentsOf(summaries, ours.id), (id) => memories.get(id) ?? NO_ROOM);
  const invites = parts.flatMap(({ room }) => room?.invite ?? []);
  const [first = [], second = []] = await Promise.all(
    invites.flatMap(({ series }) => (series ? readSeriesMembers(ana.library.settings, series) : [])),
  );
  const lacking = [notAmong(second, first, 'Ana'), notAmong(first, second, 'Ana')];
  expect(lacking.map((members) => members.map(({ name }) => name))).toEqual([['Dev'], ['Ben']]);
  await ben.join(invites[1] as Invite);
  const reviewed = async () => (await ben.desk.series(ours.id)).all.flatMap(({ actions }) => actions);
  await expect.poll(reviewed, SETTLED).toHaveLength(tasks.length);
});
