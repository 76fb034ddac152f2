import { beforeEach, expect, test, vi } from 'vitest';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { changesSettled } from '../../../../renderer/session/series/repeat-changes.ts';
import { addPeople } from '../../../../shared/doc/closed/move-words.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { setPresenters } from '../../../../shared/doc/commands/people.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { itemOf } from '../../../shared/doc/peers.ts';
import { ids, person } from '../../../shared/publish/sample-record.ts';
import { eventually, startDevice } from '../access/team.ts';
import { date, NEWS } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { boardRecord, closeFor, done, PAY, plantedIn, readOn, sessionOf } from './board.ts';

vi.setConfig({ testTimeout: 180_000 });
beforeEach(() => void testPage());

test('D193: “This and following” gives later meetings a closed item’s new title and presenters, and only in their sessions', async () => {
  const ana = await startDevice('Ana');
  const id = await ana.library.create((doc) => writeRecord(doc, boardRecord()));
  const first = await ana.open(id);
  setPresenters(first.doc, PAY, ids('cy'));
  const rule = parseRecurrence('2030-01-01/weekly/1');
  const series = await setRepeat(ana.services, first, rule, new Set([NEWS, PAY]));
  await closeFor(first, []);
  const week = (day: string) => occurrenceId(series, date(`2030-01-${day}`));
  const begin = async (day: string) => {
    const open = await ana.open(week(day));
    await done(open.closed.start(PAY));
    return { open, session: await sessionOf(open) };
  };
  const [{ open, session }, later] = [await begin('15'), await begin('22')];
  const listed = async () => (await readRegisters(ana.library)).registers.map(({ meeting }) => meeting);
  await eventually(listed).toContain(week('22'));
  expect(itemOf(session.doc, PAY).presenters).toEqual(['cy']);
  session.doc.transact(() => addPeople(session.doc, [person('eve', 'zqPerson')]));
  editItem(session.doc, PAY, { title: 'zqSecond' });
  setPresenters(session.doc, PAY, ids('eve'));
  await changesSettled(ana.services);
  const revert = await open.repeats.applyToFollowing();
  const renamed = ['zqPerson', 'zqSecond'];
  const titles = () => Promise.all([id, week('08'), week('22'), series].map((each) => readOn(ana, each)));
  expect(await titles()).toEqual([['zqTitle'], ['zqTitle'], renamed, renamed]);
  await eventually(() => itemOf(later.session.doc, PAY).presenters).toEqual(['eve']);
  expect(itemOf((await begin('29')).session.doc, PAY)).toMatchObject({
    title: 'zqSecond',
    presenters: ['eve'],
  });
  expect(plantedIn(await Promise.all([series, week('22')].map((each) => ana.library.read(each))))).toEqual(
    [],
  );
  const opens = await Promise.all([id, series, week('08'), week('29')].map((each) => ana.library.read(each)));
  expect(opens.map(({ days }) => findItem(days, PAY)?.item.presenters)).toEqual([[], [], [], []]);
  await revert();
  expect((await titles()).flat().filter((word) => word !== 'zqPerson')).toEqual(Array(4).fill('zqTitle'));
});
