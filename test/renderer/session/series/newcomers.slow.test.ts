// Who comes by a series' link: what they are asked, when they become a standing attendee, and how they are taken off again.

import { beforeEach, expect, test } from 'vitest';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { followMerges } from '../../../../renderer/session/meeting/people/follow-people.ts';
import { isToBeAsked } from '../../../../renderer/session/meeting/people/join-people.ts';
import { takeOffComing } from '../../../../renderer/session/meeting/people/take-off-coming.ts';
import { setVotingRules } from '../../../../renderer/session/series/edit-series.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { addPerson, editPerson, mergePeople, removePerson } from '../../../../shared/doc/commands/people.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import { findPerson } from '../../../../shared/domain/people/aliases.ts';
import { ownPersonId } from '../../../../shared/domain/people/claims.ts';
import { seriesIn } from '../../../../shared/domain/series/series-registers.ts';
import { USUAL_RULES } from '../../../../shared/domain/voting/rules.ts';
import { newId, testPage } from '../test-session.ts';
import { NEWS } from './desk.ts';
import { assign, device, FIRST, MARCO, send, team } from './team.ts';

beforeEach(() => void testPage());

test.each([true, false])(
  'Marco Polo, who is listed, is also asked about "@polo" in published minutes, once (his: %s)',
  async (isHis) => {
    const { dana, series, hold } = await team();
    await dana.edit(FIRST, (doc) =>
      assign(doc, 'Book', addPerson(doc, newId, { name: 'polo', kind: 'named' })),
    );
    await hold();
    const published = await dana.library.read(FIRST);
    const marco = await device('u-marco', 'Marco Polo');
    const isAsked = async (): Promise<boolean> =>
      isToBeAsked(seriesIn(await readRegisters(marco.library), series), marco.services.me);
    await send(dana, marco);
    expect(await isAsked()).toBe(true);
    await marco.enter(series);
    await marco.say(series, MARCO);
    const question = await marco.enter(series);
    expect([question?.isFollowUp, question?.likely?.name, await isAsked()]).toEqual([true, 'polo', true]);
    if (question?.likely) await marco.sayAlso(series, question.likely, isHis);
    expect([await marco.enter(series), await isAsked()]).toEqual([null, false]);
    expect(await marco.due()).toEqual(isHis ? ['Book'] : []);
    await send(marco, dana);
    expect(await dana.library.read(FIRST)).toEqual(published);
  },
);

test.each(['edited', 'untouched'])(
  'somebody who opens the link on the day of an %s meeting attends it, and is expected only after coming again',
  async (state) => {
    const { dana, series, second, third } = await team();
    if (state === 'edited')
      for (const id of [second, third])
        await dana.visit(id, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
    const ana = await device('u-ana', 'Ana');
    const attends = async (): Promise<boolean[]> => {
      await send(ana, dana);
      for (const id of [second, third]) await dana.enter(id);
      return (await Promise.all([series, second, third].map(dana.attendees))).map((list) =>
        list.includes('Ana'),
      );
    };
    await send(dana, ana);
    ana.clock.today = '2026-11-03';
    await ana.enter(series);
    expect(await attends()).toEqual([false, false, false]);
    for (const id of [second, third]) await ana.enter(id);
    expect(await attends()).toEqual([false, true, false]);
    ana.clock.today = '2026-11-10';
    await ana.enter(third);
    expect(await attends()).toEqual([true, true, true]);
  },
);

test.each([true, false])(
  'a newcomer who was a voting member of her first meeting keeps her vote when she comes again (was one: %s)',
  async (wasVoter) => {
    const { dana, series, second, third } = await team();
    const ana = await device('u-ana', 'Ana');
    await send(dana, ana);
    ana.clock.today = '2026-11-03';
    await ana.enter(second);
    await ana.visit(second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
    await send(ana, dana);
    if (wasVoter) await dana.visit(second, ({ doc }) => editMeta(doc, { voting: USUAL_RULES }));
    dana.clock.today = '2026-11-05';
    await setVotingRules(dana.services, series, USUAL_RULES);
    await send(dana, ana);
    ana.clock.today = '2026-11-10';
    await ana.enter(third);
    expect((await ana.attendees(third)).includes('Ana')).toBe(wasVoter);
  },
);

test('a new name, a newcomer, a merge and a removal in the series’ own list reach a prepared meeting, and no published one', async () => {
  const { dana, series, second, hold } = await team();
  await dana.visit(second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
  await hold();
  const published = await dana.library.read(FIRST);
  const open = await dana.open(series);
  const stop = followMerges(dana.services, open);
  const expectListed = (...names: string[]) => expect.poll(() => dana.attendees(second)).toEqual(names);
  editPerson(open.doc, MARCO, { name: 'Marco Polo' });
  await expectListed('Dana', 'Marco Polo');
  const [polo, kim] = ['polo', 'Kim'].map((name) => addPerson(open.doc, newId, { name })) as [
    PersonId,
    PersonId,
  ];
  await expectListed('Dana', 'Kim', 'Marco Polo', 'polo');
  mergePeople(open.doc, polo, MARCO);
  await expectListed('Dana', 'Kim', 'Marco Polo');
  expect(findPerson((await dana.visit(second, ({ meeting }) => meeting)).people, polo)?.name).toBe(
    'Marco Polo',
  );
  removePerson(open.doc, kim);
  await expectListed('Dana', 'Marco Polo');
  stop();
  expect(await dana.library.read(FIRST)).toEqual(published);
});

test('somebody who is removed leaves the coming meetings and stays in published ones, unless a member is that person too', async () => {
  const { dana, series, second, third, hold } = await team();
  await dana.visit(second, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
  for (const user of ['u-marco', 'u-other']) {
    const marco = await device(user, 'Marco');
    await send(dana, marco);
    await marco.say(FIRST, MARCO);
    await send(marco, dana);
  }
  await hold();
  await takeOffComing(dana.services, series, { removed: ['u-other'], remaining: ['u-dana', 'u-marco'] });
  expect(await dana.attendees(series)).toEqual(['Dana', 'Marco']);
  await takeOffComing(dana.services, series, { removed: ['u-marco'], remaining: ['u-dana'] });
  for (const id of [second, third]) await dana.enter(id);
  for (const id of [series, second, third]) expect(await dana.attendees(id)).toEqual(['Dana']);
  expect(await dana.attendees(FIRST)).toEqual(['Dana', 'Marco']);
});

test.each(['attended', 'only shared it', 'attended, but was set to Mentioned'])(
  'a host who is not on the list is expected at the next meetings only if she attended (%s)',
  async (story) => {
    const { dana, series, second, third, hold } = await team();
    await dana.visit(third, ({ doc }) => editItem(doc, NEWS, { title: 'Changed' }));
    const ana = await device('u-ana', 'Ana', 'host');
    const id = ownPersonId('u-ana');
    await send(dana, ana);
    await ana.enter(FIRST);
    await send(ana, dana);
    if (story !== 'only shared it')
      await dana.edit(FIRST, (doc) => editPerson(doc, id, { kind: 'attendee' }));
    if (story.endsWith('Mentioned'))
      for (const kind of ['attendee', 'named'] as const)
        await dana.edit(series, (doc) => editPerson(doc, id, { kind }));
    await hold();
    await send(dana, ana);
    const held = await ana.library.read(FIRST);
    await ana.enter(second);
    for (const each of [series, second, third])
      expect((await ana.attendees(each)).includes('Ana')).toBe(story === 'attended');
    expect(await ana.library.read(FIRST)).toEqual(held);
  },
);

test.each([
  ['a shared series', 'host', true],
  ['a private series', null, true],
  ['a series that has voting rules by now', 'host', false],
] as const)(
  'in %s, whether a secretary is expected again is settled when the meeting that she ran ends',
  async (_, role, isExpected) => {
    const { dana, series, second } = await team();
    if (!isExpected) await setVotingRules(dana.services, series, USUAL_RULES);
    const ana = await device('u-ana', 'Ana', role);
    await send(dana, ana);
    await ana.enter(FIRST);
    const open = await ana.open(FIRST);
    ana.start(open);
    ana.end(open);
    await open.dispose();
    const held = await ana.library.read(FIRST);
    // The open page does this whenever a register changes.
    for (const id of [FIRST, FIRST]) await ana.enter(id);
    await send(ana, dana);
    await dana.enter(second);
    for (const id of [series, second]) expect((await dana.attendees(id)).includes('Ana')).toBe(isExpected);
    expect(await ana.library.read(FIRST)).toEqual(held);
  },
);
