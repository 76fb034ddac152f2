// Changes to a repeating meeting, in whatever order they are made.
// QUORUM_ORDERS sets in how many orders a series is set up.

import fc from 'fast-check';
import { beforeEach, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { changeRule } from '../../../../renderer/session/series/edit-series.ts';
import { prepareOccurrence } from '../../../../renderer/session/series/occurrences.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { changesSettled } from '../../../../renderer/session/series/repeat-changes.ts';
import { addListed, editEntity } from '../../../../shared/doc/change.ts';
import { checkDocument } from '../../../../shared/doc/check-document.ts';
import { addDay, editDay } from '../../../../shared/doc/commands/days.ts';
import { addItem, editItem, moveItem, removeItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import {
  addPerson,
  editPerson,
  removePerson,
  setPresenters,
} from '../../../../shared/doc/commands/people.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import type { BlockId, DayId, ItemId, MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { agendaItems, findItem } from '../../../../shared/domain/plan/find-item.ts';
import { derivedIds, occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import {
  monthdayRules,
  type Recurrence,
  WORKING_DAYS,
  weekdayOf,
  weeklyOn,
} from '../../../../shared/domain/series/recurrence.ts';
import { occurrences } from '../../../../shared/domain/series/schedule.ts';
import { REVIEW_ID } from '../../../../shared/domain/series/standing.ts';
import type { CalendarDate, TimeZone } from '../../../../shared/domain/time.ts';
import { at, para } from '../../../shared/publish/sample-record.ts';
import { testPage } from '../test-session.ts';
import { date, NEWS, rewrite, startDesk, weekly } from './desk.ts';

const FIRST = 'first' as MeetingId;
const [DAY, BLOCK, BUDGET] = ['d' as DayId, 'd-block' as BlockId, 'budget' as ItemId];
const [MARCO, DANA] = ['marco' as PersonId, 'dana' as PersonId];
const REVIEW = 'Review of action items';

beforeEach(() => void testPage());

const weeklyRule = (on: CalendarDate): Recurrence => weeklyOn(on, [weekdayOf(on)]);
const named = (id: string) => () => id;

/** On Tuesday 27 October, with that day's meeting open. */
async function setUp(title = 'Weekly') {
  const desk = await startDesk('2026-10-27');
  await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27', { title })), { id: FIRST });
  const first = await desk.open(FIRST);
  const repeat = (ruleOn = weeklyRule, once: readonly ItemId[] = []) => {
    const { days } = first.meeting.getState();
    const standing = agendaItems(days).flatMap(({ id }) => (once.includes(id) ? [] : id));
    return setRepeat(desk.services, first, ruleOn(days[0]?.date ?? date('')), new Set(standing));
  };
  /** The first meetings that the series has from today on, but the one that began it. */
  const coming = async (count = 3): Promise<readonly MeetingRecord[]> => {
    const all = await listMeetings(desk.library);
    const { id, plan } = all.find(({ kind }) => kind === 'series') ?? {};
    const found: MeetingRecord[] = [];
    for (const each of id && plan ? occurrences(id, plan, all, date(desk.clock.today)) : []) {
      if (each.id === FIRST) continue;
      await prepareOccurrence(desk.services, each.id);
      if (found.push(await desk.library.read(each.id)) === count) break;
    }
    return found;
  };
  return { ...desk, first, repeat, coming };
}

const STEPS: Readonly<Record<string, (doc: Y.Doc) => unknown>> = {
  title: (doc) => editMeta(doc, { title: 'Stand-up' }),
  date: (doc) => editDay(doc, DAY, { date: date('2026-11-05') }),
  time: (doc) =>
    editItem(doc, findItem(readRecord(doc).days, REVIEW_ID) ? REVIEW_ID : NEWS, { start: at(14) }),
  zone: (doc) => editMeta(doc, { timeZone: 'Europe/Berlin' as TimeZone }),
  language: (doc) => editMeta(doc, { language: 'de' }),
  join: (doc) => addPerson(doc, named('ben'), { name: 'Ben' }),
  leave: (doc) => removePerson(doc, MARCO),
  role: (doc) => editPerson(doc, DANA, { role: 'Chair' }),
  presenter: (doc) => setPresenters(doc, NEWS, [DANA]),
  place: (doc) =>
    addListed(doc, 'logistics', 'place', { kind: 'place', label: '', value: 'Room 4', details: '' }),
  topic: (doc) => addItem(doc, named('plans'), BLOCK, { title: 'Plans', duration: '20' }),
  drop: (doc) => removeItem(doc, BUDGET),
  day: (doc) => addDay(doc, derivedIds('second day'), { date: date('2026-11-06') }),
  pause: (doc) => addItem(doc, named('pause'), BLOCK, { kind: 'break', duration: '5' }, 1),
  secret: (doc) => editItem(doc, NEWS, { confidential: true }),
};

const RULES: readonly ((on: CalendarDate) => Recurrence)[] = [
  weeklyRule,
  (on) => weeklyOn(on, WORKING_DAYS),
  (on) => weeklyOn(on, [0, 2], 2),
  (on) => monthdayRules(on)[0] ?? weeklyRule(on),
];

async function play(steps: readonly string[], rule: number, waits: boolean) {
  const { first, repeat, coming, services } = await setUp('');
  for (const step of steps) {
    if (step === 'repeat') await repeat(RULES[rule]);
    else STEPS[step]?.(first.doc);
    // A meeting that was only looked at follows too.
    if (waits && step === 'repeat') await coming(1);
    if (waits) await changesSettled(services);
  }
  await first.dispose();
  expect(first.repeats.offer.getState().parts).toEqual([]);
  return (await coming()).map(({ meta, ...rest }) => ({
    ...rest,
    meta: { ...meta, createdAt: 0, seriesId: '' },
  }));
}

test('people and a time that are set after Repeat are in next week’s meeting', async () => {
  const [next] = await play(['repeat', 'join', 'time', 'title'], 0, false);
  expect(next?.meta).toMatchObject({ title: 'Stand-up', series: 'Stand-up', occurrence: '2026-11-03' });
  expect(next?.people.map(({ name }) => name)).toEqual(['Marco', 'Dana', 'Ben']);
  expect(agendaItems(next?.days ?? [])[0]?.start).toBe(at(14));
});

const ORDERS = Number(process.env.QUORUM_ORDERS ?? 4);

test('the steps of setting up a series give the same next three meetings in any order', {
  timeout: 30_000 * ORDERS,
}, async () => {
  const steps = [...Object.keys(STEPS), 'repeat'];
  const shuffled = fc.shuffledSubarray(steps, { minLength: steps.length });
  const seed = Number(process.env.QUORUM_SEED ?? 1);
  const expected: unknown[] = [];
  for (const [index, order] of fc.sample(shuffled, { seed, numRuns: ORDERS }).entries()) {
    const rule = index % RULES.length;
    expected[rule] ??= await play(steps, rule, false);
    expect(await play(order, rule, index % 3 === 0), order.join()).toEqual(expected[rule]);
  }
});

function summary({ days, people }: MeetingRecord): string {
  const items = agendaItems(days);
  const titles = items.map(({ title }) => title.replace(REVIEW, 'review'));
  return `${days[0]?.date.slice(5)} ${(items[0]?.start ?? 0) / 60}h ${titles} ${people.map(({ name }) => name)}`;
}

test('an item that was unticked in Repeat stays out, and a second rule replaces the first', async () => {
  const { first, repeat, coming, series } = await setUp();
  await repeat(weeklyRule, [BUDGET]);
  editItem(first.doc, BUDGET, { title: 'Money' });
  const id = await repeat((on) => weeklyOn(on, WORKING_DAYS));
  await first.dispose();
  expect((await coming(1)).map(summary)).toEqual(['10-28 9h review,news Marco,Dana']);
  expect((await series(id)).plan.rules).toHaveLength(1);
});

/** The first meeting was held, which listed the user who ran it, and it is the day after. */
async function underWay() {
  const desk = await setUp();
  const id = await desk.repeat();
  desk.start(desk.first);
  desk.end(desk.first);
  await desk.first.dispose();
  desk.clock.today = '2026-10-28';
  const on = (day: string) => desk.open(occurrenceId(id, date(day)));
  const offered = async ({ repeats }: OpenMeeting) => {
    await changesSettled(desk.services);
    return repeats.offer.getState().parts;
  };
  return { ...desk, id, on, offered, shown: async (count = 3) => (await desk.coming(count)).map(summary) };
}

test('under way, "This and following" changes prepared meetings too, no earlier ones, and can be undone', async () => {
  const { on, offered, shown, library } = await underWay();
  const prepared = await on('2026-11-17');
  addItem(prepared.doc, named('once'), BLOCK, { title: 'once', start: at(9) }, 0);
  editItem(prepared.doc, REVIEW_ID, { start: null });
  rewrite(prepared.doc, BUDGET, () => [para('Figures')]);
  editPerson(prepared.doc, DANA, { kind: 'absent', apology: 'Away' });
  expect(await offered(prepared)).toEqual([]);
  await prepared.dispose();
  const before = await shown(4);
  const open = await on('2026-11-10');
  removePerson(open.doc, MARCO);
  expect(await offered(open)).toEqual(['people']);
  open.repeats.keepHere();
  for (const step of ['time', 'join', 'topic', 'drop']) STEPS[step]?.(open.doc);
  expect((await offered(open)).toSorted()).toEqual(['agenda', 'people', 'time']);
  const undo = await open.repeats.applyToFollowing();
  expect(await offered(open)).toEqual([]);
  await open.dispose();
  expect(await shown(4)).toEqual([
    '11-03 9h review,news,budget Marco,Dana',
    '11-10 14h review,news,Plans Dana,Ben',
    '11-17 14h once,review,news,budget Marco,Dana,Ben',
    '11-24 14h review,news Marco,Dana,Ben',
  ]);
  expect(summary(await library.read(FIRST))).toBe('10-27 9h news,budget Marco,Dana,Mara Okafor');
  expect((await library.read(prepared.id)).people[1]).toMatchObject({ kind: 'absent', apology: 'Away' });
  await undo();
  expect((await shown(4)).slice(2)).toEqual(before.slice(2));
});

test('nothing is offered for a colleague’s change, a mark, a cancellation or a change that was undone', async () => {
  const { on, offered, shown } = await underWay();
  const open = await on('2026-11-03');
  const colleague = new Y.Doc();
  Y.applyUpdate(colleague, Y.encodeStateAsUpdate(open.doc));
  editItem(open.doc, REVIEW_ID, { start: at(11) });
  addPerson(colleague, named('visitor'), { name: 'Visitor' });
  Y.applyUpdate(open.doc, Y.encodeStateAsUpdate(colleague));
  expect(await offered(open)).toEqual(['time']);
  open.undo.undo();
  editEntity(open.doc, 'items', BUDGET, { confidential: true, cancelled: '' });
  expect(await offered(open)).toEqual([]);
  moveItem(open.doc, BUDGET, { block: BLOCK, index: 1 });
  await open.repeats.applyToFollowing();
  expect((await shown(2))[1]).toBe('11-10 9h review,budget,news Marco,Dana');
  expect([checkDocument(open.doc), readRecord(open.doc).people.length]).toEqual([[], 3]);
});

test('"This and following" takes no mark off the standing agenda, and a confidential title arrives with its mark', async () => {
  const { on, edit, id, library } = await underWay();
  await edit(id, (doc) => editItem(doc, NEWS, { confidential: true }));
  const open = await on('2026-11-03');
  editItem(open.doc, NEWS, { confidential: false, start: at(14) });
  editItem(open.doc, BUDGET, { confidential: true, title: 'Layoffs' });
  await open.repeats.applyToFollowing();
  const marked = agendaItems((await library.read(id)).days).filter(({ confidential }) => confidential);
  expect(marked.map(({ title }) => title)).toEqual(['news', 'Layoffs']);
});

test('a move to another weekday can take the following meetings along, and keeps the end of the series', async () => {
  const { on, offered, shown, services, id } = await underWay();
  await changeRule(services, id, date('2026-11-25'), null);
  const open = await on('2026-11-10');
  editDay(open.doc, DAY, { date: date('2026-11-12') });
  expect(await offered(open)).toEqual(['date']);
  await open.repeats.applyToFollowing();
  editDay(open.doc, DAY, { date: date('2026-11-13') });
  await open.dispose();
  expect((await shown(9)).map((line) => line.slice(0, 5))).toEqual(['11-03', '11-13', '11-19']);
});

test('the offer of a new weekday names the prepared meetings that keep their date', async () => {
  const { on, offered } = await underWay();
  const prepared = await on('2026-11-24');
  rewrite(prepared.doc, BUDGET, () => [para('Figures')]);
  await prepared.dispose();
  const open = await on('2026-11-10');
  editDay(open.doc, DAY, { date: date('2026-11-12') });
  await offered(open);
  expect(open.repeats.offer.getState().staying).toEqual([{ meeting: prepared.id, date: '2026-11-24' }]);
});

function stubStorage(): Map<string, string> {
  const kept = new Map();
  const storage = {
    getItem: (key: string) => kept.get(key),
    setItem: kept.set.bind(kept),
    removeItem: kept.delete.bind(kept),
  };
  vi.stubGlobal('localStorage', storage);
  return kept;
}

test('"This and following" is offered after a reload, until it is answered', async () => {
  const kept = stubStorage();
  const { on, offered, shown, edit } = await underWay();
  let open = await on('2026-11-03');
  const reload = async () => {
    await open.dispose();
    open = await on('2026-11-03');
    return offered(open);
  };
  editItem(open.doc, REVIEW_ID, { start: at(11) });
  await open.dispose();
  await edit(open.id, (doc) => Boolean(addPerson(doc, named('visitor'), { name: 'Visitor' })));
  expect([await reload(), await reload()]).toEqual([['time'], ['time']]);
  const [key = ''] = kept.keys();
  await open.repeats.applyToFollowing();
  expect((await shown(2))[1]).toBe('11-10 11h review,news,budget Marco,Dana');
  expect(await reload()).toEqual([]);
  removePerson(open.doc, MARCO);
  expect(await reload()).toEqual(['people']);
  open.repeats.keepHere();
  expect([await reload(), kept.size]).toEqual([[], 0]);
  kept.set(key, JSON.stringify(['[{"before":[null]}]']));
  await reload();
  removePerson(open.doc, DANA);
  expect(await offered(open), 'a damaged entry is passed over').toEqual(['people']);
});

test('a change that a reload cut off reaches the series when the meeting is opened again', async () => {
  const kept = stubStorage();
  const { first, repeat, coming, services, library, open } = await setUp();
  await repeat();
  const opening = vi.spyOn(library, 'open').mockRejectedValue(new Error('The page is gone'));
  const warning = vi.spyOn(console, 'warn').mockImplementation(() => {});
  editItem(first.doc, NEWS, { duration: '12' });
  const atReload = new Map(kept);
  await first.dispose();
  opening.mockRestore();
  warning.mockRestore();
  for (const [key, value] of atReload) kept.set(key, value);
  await open(FIRST);
  await changesSettled(services);
  expect(agendaItems((await coming(1))[0]?.days ?? []).find(({ id }) => id === NEWS)?.duration).toBe('12');
  expect(kept.size).toBe(0);
});
