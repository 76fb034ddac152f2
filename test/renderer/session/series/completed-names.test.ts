// A short name that is merged into a full one, in a meeting of a series.
import { beforeEach, expect, test } from 'vitest';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { spreadMerges } from '../../../../renderer/session/meeting/people/spread-merges.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { addPerson, editPerson, mergePeople } from '../../../../shared/doc/commands/people.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { seriesIn } from '../../../../shared/domain/series/series-registers.ts';
import { withSeries } from '../../../../shared/domain/series/with-series.ts';
import { newId, testPage } from '../test-session.ts';
import { NEWS } from './desk.ts';
import { assign, DUE, FIRST, MARCO, team } from './team.ts';

beforeEach(() => void testPage());

test.each([
  { kind: 'guest', apology: null },
  { kind: 'absent', apology: 'Ill' },
] as const)('completing a name keeps how somebody takes part ($kind)', async (part) => {
  const { doc } = await (await team()).dana.open(FIRST);
  editPerson(doc, MARCO, part);
  mergePeople(doc, MARCO, addPerson(doc, newId, { name: 'Marco Polo' }));
  expect(readMeeting(doc).people).toMatchObject([{ name: 'Dana' }, { name: 'Marco Polo', ...part }]);
});

test('a member who joined as a guest under another name keeps the vote', async () => {
  const { doc } = await (await team()).dana.open(FIRST);
  mergePeople(doc, addPerson(doc, newId, { name: 'M', kind: 'guest' }), MARCO);
  expect(readMeeting(doc).people.map(({ kind }) => kind)).toEqual(['attendee', 'attendee']);
});

test('a merge that is undone leaves nobody in the meetings to come, and can be made again', async () => {
  const { dana, series, second, third } = await team();
  // Until a meeting has begun, whoever is added to the first one joins the series anyway.
  const first = await dana.open(FIRST);
  dana.start(first);
  await dana.visit(second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
  const { doc } = first;
  const polo = addPerson(doc, newId, { name: 'Marco Polo' });
  const made = new Map();
  const listsAfter = async (into: typeof polo | null) => {
    await spreadMerges(dana.services, FIRST, [{ id: MARCO, into }], readMeeting(doc).people, made);
    await dana.enter(third);
    return Promise.all([series, second, third].map(dana.attendees));
  };
  for (const into of [polo, null, polo, null])
    expect(await listsAfter(into)).toEqual(Array(3).fill(['Dana', into ? 'Marco Polo' : 'Marco']));
});

test('an earlier action item is listed under the completed name, and its minutes keep theirs', async () => {
  const { dana, second, hold } = await team();
  await dana.edit(FIRST, (doc) => assign(doc, 'Pay', MARCO));
  await hold();
  const { doc } = await dana.open(second);
  const into = addPerson(doc, newId, { name: 'Marco Polo' });
  mergePeople(doc, MARCO, into);
  await spreadMerges(dana.services, second, [{ id: MARCO, into }], readMeeting(doc).people);
  const { registers } = await readRegisters(dana.library);
  expect(registers.find(({ meeting }) => meeting === FIRST)?.people).toContainEqual(
    expect.objectContaining({ name: 'Marco', currentName: 'Marco Polo' }),
  );
});

test('a review prints somebody under the name that its own meeting has corrected', async () => {
  const { dana, series, second, hold } = await team();
  await dana.edit(FIRST, (doc) => assign(doc, 'Pay', MARCO));
  await hold();
  await dana.visit(second, ({ doc }) => editPerson(doc, MARCO, { name: 'Marco Polo' }));
  const all = await readRegisters(dana.library);
  const own = all.registers.find(({ meeting }) => meeting === second);
  const record = own && withSeries(await dana.library.read(second), own, seriesIn(all, series), DUE);
  expect(record?.review?.tasks).toMatchObject([{ assignees: [{ name: 'Marco Polo' }] }]);
});
