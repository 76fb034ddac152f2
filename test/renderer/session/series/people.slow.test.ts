// People who join a series, each on a device with a real library. Documents travel when the test says so.

import { beforeEach, expect, test } from 'vitest';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { addTyped } from '../../../../renderer/session/meeting/people/add-typed.ts';
import { listViewers } from '../../../../renderer/session/meeting/people/join-people.ts';
import { spreadGuest } from '../../../../renderer/session/meeting/people/spread-guest.ts';
import { spreadMerges } from '../../../../renderer/session/meeting/people/spread-merges.ts';
import { setVotingRules } from '../../../../renderer/session/series/edit-series.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { addTask } from '../../../../renderer/session/series/task-list.ts';
import { recordAttendance } from '../../../../shared/doc/commands/attendance.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import {
  addPerson,
  mergePeople,
  removePerson,
  separatePerson,
} from '../../../../shared/doc/commands/people.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import { makeGuest } from '../../../../shared/doc/people/make-guest.ts';
import { watchMerges } from '../../../../shared/doc/people/watch-merges.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { isUntouched } from '../../../../shared/doc/series/untouched.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import { arrive } from '../../../../shared/domain/attendance/attendance-ticks.ts';
import type { EventId } from '../../../../shared/domain/ids.ts';
import { ownPersonId } from '../../../../shared/domain/people/claims.ts';
import { occurrenceId, taskListId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { nextMeeting } from '../../../../shared/domain/series/schedule.ts';
import { EMPTY_PLAN } from '../../../../shared/domain/series/series-plan.ts';
import { USUAL_RULES } from '../../../../shared/domain/voting/rules.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { renderHtml } from '../../../../shared/publish/render-html.ts';
import { renderMarkdown } from '../../../../shared/publish/render-markdown.ts';
import { buildPrintable } from '../../../shared/publish/whole-meeting.ts';
import { newId, testPage } from '../test-session.ts';
import { date, NEWS, weekly } from './desk.ts';
import { assign, DANA, DUE, device, FIRST, MARCO, send, team } from './team.ts';

beforeEach(() => void testPage());

test('three people who join apart attend that meeting, and only the listed one is expected at the next', async () => {
  const { dana, second, third } = await team();
  const guests = await Promise.all(['Ana', 'Ben', 'Marco'].map((name) => device(`u-${name}`, name)));
  await send(dana, ...guests);
  await dana.visit(second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
  const questions = [];
  for (const guest of guests) questions.push(await guest.enter(FIRST));
  expect(questions.map((each) => [each?.candidates.length, each?.likely?.name])).toEqual([
    [1, undefined],
    [1, undefined],
    // Marco typed his listed name, and is not asked.
    [undefined, undefined],
  ]);
  for (const guest of guests) await send(guest, dana);
  for (const id of [FIRST, second, third]) {
    await dana.enter(id);
    expect(await dana.attendees(id)).toEqual([...(id === FIRST ? ['Ana', 'Ben'] : []), 'Dana', 'Marco']);
  }
  expect(await dana.visit(third, ({ doc }) => isUntouched(doc))).toBe(true);
});

test('who joins offline while the minutes are published is listed only once she has written in them', async () => {
  const { dana, hold } = await team();
  const ana = await device('u-ana', 'Ana');
  await send(dana, ana);
  await hold();
  await ana.enter(FIRST);
  await send(ana, dana);
  expect(await dana.attendees(FIRST)).toEqual(['Dana', 'Marco']);
  await ana.visit(FIRST, ({ doc }) => assign(doc, 'Book the room', MARCO));
  await send(ana, dana);
  expect(await dana.attendees(FIRST)).toContain('Ana');
  expect((await listMeetings(dana.library)).find(({ id }) => id === FIRST)?.minutes).toBe('amended');
});

test('a meeting that is neither shared nor repeats lists nobody', async () => {
  const ines = await device('u-ines', 'Ines', null);
  await ines.library.create((doc) => writeRecord(doc, weekly('2026-10-27')), { id: FIRST });
  expect([await ines.enter(FIRST), await ines.attendees(FIRST)]).toEqual([null, ['Dana', 'Marco']]);
  await addTask(ines.services, null, { text: 'Private', assignees: [], due: DUE });
  expect(await ines.due()).toEqual(['Private']);
});

test('Sam Lee takes over "@sam" and renames himself; Sam Ortiz joins and gets none of it', async () => {
  const { dana, series, second, third, hold } = await team();
  await dana.edit(FIRST, (doc) => assign(doc, 'Book', addPerson(doc, newId, { name: 'Sam', kind: 'named' })));
  await hold();
  const published = await dana.library.read(FIRST);
  await dana.visit(second, ({ doc }) =>
    assign(doc, 'Call', addPerson(doc, newId, { name: 'Sam', kind: 'named' })),
  );
  const [lee, ortiz] = [await device('u-lee', 'Sam Lee'), await device('u-ortiz', 'Sam Ortiz')];
  await send(dana, lee);
  const question = await lee.enter(FIRST);
  expect([question?.likely?.name, await lee.due()]).toEqual(['Sam', []]);
  await lee.say(FIRST, question?.likely?.id ?? null);
  expect(await lee.enter(third), 'asked once in a series').toBeNull();
  expect(await lee.attendees(second)).toEqual(['Dana', 'Marco', 'Sam Lee']);
  await lee.rename('Sam Park');
  await send(lee, ortiz);
  expect((await ortiz.enter(third))?.candidates.map(({ name }) => name)).toEqual(['Marco']);
  await send(ortiz, lee);
  await lee.enter(second);
  for (const id of [series, second]) expect(await lee.attendees(id)).toEqual(['Dana', 'Marco', 'Sam Park']);
  expect(await lee.library.read(FIRST)).toEqual(published);
  expect([await lee.due(), await ortiz.due()]).toEqual([['Book', 'Call'], []]);
});

test('a changed answer gives back the tasks of past meetings, which keep their old claim', async () => {
  const { dana, second, hold } = await team();
  await dana.edit(FIRST, (doc) => assign(doc, 'Pay', MARCO));
  const ben = await device('u-ben', 'Ben');
  await send(dana, ben);
  await ben.enter(FIRST);
  await ben.say(FIRST, MARCO);
  expect([await ben.due(), await ben.attendees(FIRST)]).toEqual([['Pay'], ['Dana', 'Marco']]);
  await hold();
  await send(dana, ben);
  await ben.say(second, null);
  expect([await ben.due(), await ben.attendees(second)]).toEqual([[], ['Ben', 'Dana', 'Marco']]);
});

test('a merge in one meeting, or in the series, holds for the tasks of all until it is taken back', async () => {
  const { dana, series, second } = await team();
  await dana.edit(FIRST, (doc) => assign(doc, 'Pay', MARCO));
  await dana.enter(second);
  for (const id of [second, series]) {
    await dana.edit(id, (doc) => mergePeople(doc, MARCO, DANA));
    expect(await dana.due()).toEqual(['Pay']);
    await dana.edit(id, (doc) => separatePerson(doc, MARCO));
    expect(await dana.due()).toEqual([]);
  }
});

test('two entries that were merged are one in the meetings to come, until that is undone', async () => {
  const { dana, second, third } = await team();
  await dana.visit(second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
  const first = await dana.open(FIRST);
  const undo = createUndoManager(first.doc);
  const listsAfter = async (act: () => unknown) => {
    const spreads: Promise<void>[] = [];
    const stop = watchMerges(first.doc, (merges) =>
      spreads.push(spreadMerges(dana.services, FIRST, merges, readRecord(first.doc).people)),
    );
    act();
    stop();
    await Promise.all(spreads);
    await dana.enter(third);
    return [await dana.attendees(second), await dana.attendees(third)];
  };
  expect(await listsAfter(() => mergePeople(first.doc, MARCO, DANA))).toEqual([['Dana'], ['Dana']]);
  const both = ['Dana', 'Marco'];
  expect(await listsAfter(() => undo.undo())).toEqual([both, both]);
});

test('a task that somebody added before they had a name gets that name', async () => {
  const { dana, series } = await team();
  const ines = await device('u-ines', '');
  await send(dana, ines);
  const assignees = [{ id: ownPersonId('u-ines'), name: '', email: '' }];
  await addTask(ines.services, series, { text: 'Book', assignees, due: DUE });
  await ines.rename('Ines Maur');
  expect((await ines.library.read(taskListId(series))).people).toMatchObject([{ name: 'Ines Maur' }]);
});

test('who lacks the meeting that began a series is not offered another on its date', async () => {
  const { dana, series, second } = await team();
  const all = await listMeetings(dana.library);
  const plan = all.find(({ id }) => id === series)?.plan ?? EMPTY_PLAN;
  const others = all.filter(({ id }) => id !== FIRST);
  expect([all, others].map((here) => nextMeeting(series, plan, here, DUE)?.id)).toEqual([FIRST, second]);
});

test('who was removed from the series is in no later meeting; a viewer is listed by an editor, once', async () => {
  const { dana, series, second } = await team();
  const ben = await device('u-ben', 'Ben');
  await send(dana, ben);
  await ben.enter(FIRST);
  await send(ben, dana);
  await dana.edit(series, (doc) => removePerson(doc, ownPersonId('u-ben')));
  await send(dana, ben);
  await ben.visit(second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
  await ben.enter(second);
  await ben.say(second, null);
  for (const id of [series, second]) expect(await ben.attendees(id)).toEqual(['Dana', 'Marco']);

  const watch = () =>
    dana.visit(FIRST, (at) => listViewers(dana.services, at, [{ user: 'u-vi', name: 'Vi' }]));
  await watch();
  expect(await dana.attendees(FIRST)).toContain('Vi');
  await dana.edit(FIRST, (doc) => removePerson(doc, ownPersonId('u-vi')));
  await watch();
  expect(await dana.attendees(FIRST)).not.toContain('Vi');

  // An onlooker must not raise the quorum.
  await dana.visit(FIRST, ({ doc }) => editMeta(doc, { voting: USUAL_RULES }));
  await dana.visit(FIRST, (at) => listViewers(dana.services, at, [{ user: 'u-wes', name: 'Wes' }]));
  const { people } = await dana.services.library.read(FIRST);
  expect(people.find(({ name }) => name === 'Wes')?.kind).toBe('guest');
});

test('an unlisted viewer or editor who joins after the roll call is absent in no export', async () => {
  const { dana, series } = await team();
  const now = dana.services.now();
  await dana.visit(FIRST, ({ doc }) => {
    for (const id of [DANA, MARCO]) recordAttendance(doc, newId, id, [], arrive([], now));
    addPerson(doc, newId, { name: 'Olga', kind: 'attendee' });
  });
  await dana.visit(FIRST, (at) => listViewers(dana.services, at, [{ user: 'u-vi', name: 'Viola' }]));
  const ben = await device('u-ben', 'Ben');
  await send(dana, ben);
  await ben.enter(FIRST);

  const record = await ben.visit(FIRST, ({ doc }) => readRecord(doc));
  const options = defaultPublishOptions('minutes', now);
  const page = renderHtml(buildPrintable(record, options));
  expect(/Absent.*?<\/tr>/s.exec(page)?.[0].replace(/<[^>]*>|\s/g, '')).toBe('AbsentOlga');
  expect(renderMarkdown(record, options).match(/.*present: no/g)).toEqual(['- Olga · present: no']);
  // They can be ticked.
  expect(record.people.map(({ name }) => name)).toEqual(expect.arrayContaining(['Viola', 'Ben']));
  expect(await ben.attendees(series)).not.toContain('Ben');
});

test.each([null, 'host'] as const)(
  'whoever lists others but not themselves stays off the list (role %s)',
  async (role) => {
    const ines = await device('u-ines', 'Ines', role);
    await ines.library.create((doc) => writeRecord(doc, weekly('2026-10-27')), { id: FIRST });
    const rule = parseRecurrence('2026-10-27/weekly/1');
    const series = await ines.visit(FIRST, (at) => setRepeat(ines.services, at, rule, new Set([NEWS])));
    const [second, third] = [
      occurrenceId(series, date('2026-11-03')),
      occurrenceId(series, date('2026-11-10')),
    ];
    await ines.visit(second, ({ doc }) =>
      assign(doc, 'Pay', addTyped(doc, newId, { name: 'me', kind: 'named' }, ines.services.me)),
    );
    for (const id of [FIRST, second, third]) expect(await ines.enter(id)).toBeNull();
    await ines.say(FIRST, null);
    for (const id of [series, FIRST, second, third])
      expect(await ines.attendees(id)).toEqual(['Dana', 'Marco']);
    expect(await ines.due()).toEqual(['Pay']);
  },
);

test('joining a board gives no vote in any of its meetings, unless one is a listed member', async () => {
  const { dana, series, second, third } = await team();
  await setVotingRules(dana.services, series, USUAL_RULES);
  await dana.visit(FIRST, ({ doc }) => editMeta(doc, { voting: USUAL_RULES }));
  await dana.visit(second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
  const ben = await device('u-ben', 'Ben');
  await send(dana, ben);
  for (const id of [FIRST, second, third]) {
    await ben.enter(id);
    expect((await ben.library.read(id)).people.find(({ name }) => name === 'Ben')?.kind).toBe(
      id === FIRST ? 'guest' : 'named',
    );
  }
  await ben.say(FIRST, MARCO);
  expect((await ben.library.read(FIRST)).people.map(({ kind }) => kind)).toEqual(['attendee', 'attendee']);
});

/** Gus has joined Dana's series by its link the day before, and she has made him a guest for the running item. */
async function teamWithGuest() {
  const all = await team();
  const gus = await device('u-gus', 'Gus');
  await all.dana.visit(all.second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
  await send(all.dana, gus);
  gus.clock.today = '2026-10-26';
  await gus.enter(all.series);
  gus.clock.today = '2026-10-27';
  await gus.enter(FIRST);
  await send(gus, all.dana);
  const start = {
    type: 'start',
    item: NEWS,
    id: newId() as EventId,
    at: gus.services.now(),
    by: 'Dana',
  } as const;
  await all.dana.visit(FIRST, ({ doc }) => appendRunEvent(doc, start, 'u-dana'));
  await all.dana.visit(FIRST, ({ doc, meeting }) => {
    for (const person of meeting.people) if (person.name === 'Gus') makeGuest(doc, person, [NEWS]);
  });
  return { ...all, gus };
}

test('a guest who joined by the series’ link attends no later meeting, until that is undone', async () => {
  const { dana, gus, series, second, third } = await teamWithGuest();
  const lists = async () => {
    await send(dana, gus);
    for (const id of [second, third]) await gus.enter(id);
    await send(gus, dana);
    await dana.enter(third);
    return Promise.all([series, second, third].map(dana.attendees));
  };
  const takeBack = await spreadGuest(dana.services, FIRST, ownPersonId('u-gus'));
  await spreadGuest(dana.services, FIRST, MARCO);
  expect(await lists()).toEqual(Array(3).fill(['Dana', 'Marco']));
  await takeBack();
  expect(await lists()).toEqual(Array(3).fill(['Dana', 'Gus', 'Marco']));
});

test('a guest who afterwards picks a name that was only mentioned stays a guest for his item', async () => {
  const { dana, gus } = await teamWithGuest();
  const speaker = await dana.visit(FIRST, ({ doc }) =>
    addPerson(doc, newId, { name: 'Dr Ek', kind: 'named' }),
  );
  await send(dana, gus);
  await gus.say(FIRST, speaker);
  const { people } = await gus.library.read(FIRST);
  expect(people.filter(({ id }) => id !== DANA && id !== MARCO)).toMatchObject([
    { name: 'Dr Ek', kind: 'guest', guestOf: [NEWS] },
  ]);
});

test('a full name that was added and merged in one meeting replaces the short one in the meetings to come', async () => {
  const { dana, second, third } = await team();
  await dana.visit(second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
  const { doc } = await dana.open(FIRST);
  const into = addPerson(doc, newId, { name: 'Marco Polo', email: 'marco@example.org' });
  mergePeople(doc, MARCO, into);
  await spreadMerges(dana.services, FIRST, [{ id: MARCO, into }], readRecord(doc).people);
  await dana.enter(third);
  const listed = ['Dana', 'Marco Polo'];
  expect([await dana.attendees(second), await dana.attendees(third)]).toEqual([listed, listed]);
  expect((await dana.library.read(third)).people).toContainEqual(
    expect.objectContaining({ email: 'marco@example.org' }),
  );
});
