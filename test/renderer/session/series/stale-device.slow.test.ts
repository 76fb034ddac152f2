// Tom's device has missed changes of the series, and derives a meeting from the standing agenda that it knows.

import { beforeEach, describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { editEntity, removeEntity } from '../../../../shared/doc/change.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { addPerson, mergePeople, removePerson } from '../../../../shared/doc/commands/people.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { isUntouched } from '../../../../shared/doc/series/untouched.ts';
import type { ItemId, PersonId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { at } from '../../../shared/publish/sample-record.ts';
import { testPage } from '../test-session.ts';
import { NEWS } from './desk.ts';
import { assign, device, MARCO, send, team } from './team.ts';

beforeEach(() => void testPage());

const [POLO, OLGA, REVIEW] = ['polo', 'olga', 'review'] as [PersonId, PersonId, ItemId];

function planOf(doc: Y.Doc) {
  const { meta, people, days } = readMeeting(doc);
  return {
    title: meta.title,
    people: people.map(({ name }) => name).sort(),
    items: agendaItems(days).map(({ id, title, start, duration }) => ({ id, title, start, duration })),
  };
}

/** Which of two rival values wins depends on their hashes, so `round` varies them. */
async function apart(round: number) {
  const all = await team();
  const { dana, series } = all;
  const tom = await device('u-tom', '');
  await dana.edit(series, (doc) => {
    addPerson(doc, () => OLGA, { name: 'Olga' });
    editMeta(doc, { title: `Old ${round}` });
    return editItem(doc, REVIEW, { title: `Old review ${round}`, duration: `${round + 1}m` });
  });
  await send(dana, tom);
  await dana.edit(series, (doc) => {
    mergePeople(
      doc,
      MARCO,
      addPerson(doc, () => POLO, { name: 'Marco Polo' }),
    );
    removePerson(doc, OLGA);
    removeEntity(doc, 'items', NEWS);
    editMeta(doc, { title: `New ${round}` });
    return editEntity(doc, 'items', REVIEW, {
      title: `New review ${round}`,
      duration: '',
      start: at(10 + round),
    });
  });
  return { ...all, tom };
}

function exchange(one: Y.Doc, other: Y.Doc): void {
  const [first, second] = [Y.encodeStateAsUpdate(one), Y.encodeStateAsUpdate(other)];
  Y.applyUpdate(one, second);
  Y.applyUpdate(other, first);
}

test('D151 a merge holds as soon as the two copies meet, also in a meeting that is not open', async () => {
  const { dana, tom, third } = await apart(0);
  for (const each of [dana, tom]) await each.visit(third, () => {});
  await send(tom, dana);
  expect((await dana.attendees(third)).filter((name) => name.startsWith('Marco'))).toEqual(['Marco Polo']);
});

describe.each([0, 1, 2, 3])('in round %i', (round) => {
  test.each(['untouched', 'touched'])('an old standing agenda changes no %s meeting', async (state) => {
    const { dana, tom, third } = await apart(round);
    const [hers, his] = [await dana.open(third), await tom.open(third)];
    if (state === 'touched') editMeta(hers.doc, { title: 'Her own' });
    const expected = planOf(hers.doc);
    expect(expected.people).toEqual(['Dana', 'Marco Polo']);
    exchange(hers.doc, his.doc);
    await expect.poll(() => planOf(hers.doc)).toEqual(expected);
    exchange(hers.doc, his.doc);
    expect(planOf(his.doc)).toEqual(expected);
    expect(isUntouched(his.doc)).toBe(state === 'untouched');
  });
});

test('an open meeting that nobody has touched follows the series when that arrives', async () => {
  const { dana, tom, third } = await apart(0);
  const his = await tom.open(third);
  await send(dana, tom);
  const expected = planOf((await dana.open(third)).doc);
  await expect.poll(() => planOf(his.doc)).toEqual(expected);
});

test('a device that has the meeting, but an older series, leaves the meeting as it is', async () => {
  const { dana, tom, third } = await apart(0);
  const hers = await dana.open(third);
  await tom.library.create((doc) => Y.applyUpdate(doc, Y.encodeStateAsUpdate(hers.doc)), { id: third });
  expect(planOf((await tom.open(third)).doc)).toEqual(planOf(hers.doc));
});

test('D151 what the stale colleague wrote stays, and so does what the series changed only later', async () => {
  const { dana, tom, series, third } = await apart(0);
  const [hers, his] = [await dana.open(third), await tom.open(third)];
  editMeta(hers.doc, { title: 'Her own' });
  editItem(his.doc, NEWS, { title: 'His news' });
  await dana.edit(series, (doc) => removePerson(doc, POLO));
  exchange(hers.doc, his.doc);
  await expect.poll(() => planOf(hers.doc).people).toEqual(['Dana', 'Marco Polo']);
  expect(planOf(hers.doc).items.map(({ title }) => title)).toContain('His news');
});

test('D151 somebody whom the stale colleague gave an action item stays', async () => {
  const { dana, tom, third } = await apart(0);
  await dana.visit(third, () => {});
  await tom.visit(third, ({ doc }) => assign(doc, 'Book the room', OLGA));
  await send(tom, dana);
  expect(await dana.attendees(third)).toContain('Olga');
});

test('D151 the plan that was started stays when a device with a newer series has looked at the meeting', async () => {
  const { dana, tom, third } = await apart(0);
  const his = await tom.open(third);
  tom.start(his);
  const held = planOf(his.doc);
  await dana.visit(third, () => {});
  await his.dispose();
  await send(dana, tom);
  expect(await tom.library.readWith(third, planOf)).toEqual(held);
});
