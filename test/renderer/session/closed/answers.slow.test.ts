import { beforeEach, expect, test, vi } from 'vitest';
import { addToLink } from '../../../../renderer/session/access/series-sharing.ts';
import { answer, candidatesOf, readQuestion } from '../../../../renderer/session/closed/answers.ts';
import {
  askOwnerOnce,
  linkedMeetings,
  pendingQuestion,
  requireAnswersToCopy,
} from '../../../../renderer/session/closed/ask-first.ts';
import { prepareOccurrence } from '../../../../renderer/session/series/occurrences.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { LibraryDb } from '../../../../renderer/storage/library-db.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { setStandingItems } from '../../../../shared/doc/series/agenda.ts';
import { setMembership } from '../../../../shared/doc/series/plan.ts';
import type { ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { present } from '../../../shared/doc/peers.ts';
import { day, item } from '../../../shared/publish/sample-record.ts';
import { eventually, startDevice, startServer } from '../access/team.ts';
import { arrived, memberOf, SERIES } from '../access/weekly-team.ts';
import { date, NEWS } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { boardRecord, done, onDisk, readOn } from './board.ts';

vi.setConfig({ testTimeout: 180_000 });
beforeEach(() => void testPage());

/** A private series whose open meeting has no mark. */
async function startSeries() {
  const [server, ana] = [await startServer(), await startDevice('Ana')];
  const id = await ana.library.create((doc) => writeRecord(doc, boardRecord('Pay')));
  const open = await ana.open(id);
  const series = await setRepeat(ana.services, open, parseRecurrence('2030-01-01/weekly/1'), new Set([NEWS]));
  const addMarked = async (on: string, title: string): Promise<MeetingId> => {
    const days = [day('d', on, [item(title.slice(2) as ItemId, { title, confidential: true })])];
    const added = await ana.library.create((doc) => writeRecord(doc, { ...boardRecord(), days }));
    await ana.edit(series, (doc) => setMembership(doc, [added], true));
    return added;
  };
  const linked = async () => (await linkedMeetings(ana.services, id)).all;
  const ask = async (meetings: readonly MeetingId[]) => readQuestion(ana.services, meetings, open);
  return { server, ana, id, open, series, addMarked, linked, ask };
}

test('D190: one answer closes the marked items of all meetings that the team’s link gives, and another those of Share all', async () => {
  const { server, ana, id, open, series, addMarked, linked, ask } = await startSeries();
  const later = await addMarked('2030-01-03', 'zqLate');
  const old = [await addMarked('2020-01-01', 'zqSecond'), await addMarked('2020-01-08', 'zqThird')];
  const standing = [day('d', '2030-01-01', [item('fees', { title: 'zqTitle', confidential: true })])];
  await ana.edit(series, (doc) => {
    setStandingItems(doc, { ...readRecord(doc), days: standing });
    return true;
  });
  const untouched = occurrenceId(series, date('2030-01-08'));
  await prepareOccurrence(ana.services, untouched);

  const first = await ask(await linked());
  expect(first.marked.map(({ title }) => title)).toEqual(['zqTitle', 'zqLate']);
  await done(answer(ana.services, first, []));
  await open.sync.share([server.address]);
  const ben = await startDevice('Ben');
  await ben.join(await open.sync.inviteFor(SERIES));
  await Promise.all([arrived(ben, id, series, later, untouched), memberOf(ana, series, 'Ben')]);
  expect([await onDisk(ben), await readOn(ana, later), (await ask(await linked())).marked]).toEqual([
    [],
    ['zqLate'],
    [],
  ]);

  const cy = await startDevice('Cy');
  await cy.join(await open.sync.inviteFor(SERIES));
  await memberOf(ana, series, 'Cy');
  const second = await ask(old);
  const listed = candidatesOf(second);
  expect(listed.map(({ name, role }) => `${name} ${role}`).sort()).toEqual([
    'Ana edit',
    'Ben edit',
    'Cy edit',
    'Gus null',
  ]);
  await done(answer(ana.services, second, [present(listed.find(({ name }) => name === 'Ben')).id]));
  const documents = old.map((each) => ({ id: each }));
  await addToLink(ana.library, present(open.sync.room.getState().room), documents);
  await arrived(cy, ...old);
  await eventually(() => onDisk(ben)).toEqual(['zqSecond', 'zqThird']);
  expect(await onDisk(cy)).toEqual([]);
});

test('the owner is asked once for a shared series, and after cancelling the question still comes before a link or a copy', async () => {
  const { server, ana, id, open, addMarked, linked, ask } = await startSeries();
  const marked = [await addMarked('2030-01-03', 'zqSecond'), await addMarked('2030-01-04', 'zqThird')];
  const old = await addMarked('2020-01-01', 'zqLate');
  const asked: (readonly MeetingId[])[] = [];
  const stop = pendingQuestion.subscribe((pending) => {
    if (pending) asked.push(pending.meetings);
    pending?.settle(false);
  });
  await requireAnswersToCopy(ana.services, old);
  await open.sync.share([server.address]);
  await open.sync.inviteFor(SERIES);
  for (const each of [id, id, ...marked])
    await askOwnerOnce(ana.services, { id: each, hasUnanswered: each !== id }, () => true);
  expect(asked).toEqual([expect.arrayContaining(marked)]);
  expect(asked[0]).not.toContain(old);
  await expect(requireAnswersToCopy(ana.services, old)).rejects.toThrow();
  stop();

  const question = await ask(await linked());
  expect(question.marked.map(({ title }) => title)).toEqual(['zqThird', 'zqSecond']);
  await done(answer(ana.services, question, null));
  expect((await ask([...(await linked()), old])).marked.map(({ title }) => title)).toEqual(['zqLate']);
});

test('the question finds the marked items of meetings whose list entries an older release made', async () => {
  const { ana, addMarked, ask } = await startSeries();
  const id = await addMarked('2030-01-03', 'zqLate');
  const db = new LibraryDb(ana.place);
  await db.summaries.where({ id }).modify((row) => {
    Object.assign(row, { form: 30, summary: { ...row.summary, hasUnanswered: undefined } });
  });
  db.close();
  expect((await ask([id])).marked.map(({ title }) => title)).toEqual(['zqLate']);
});
