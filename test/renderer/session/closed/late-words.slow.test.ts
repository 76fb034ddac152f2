import { beforeEach, expect, test } from 'vitest';
import { documentsOf } from '../../../../renderer/session/access/series-sharing.ts';
import { storedHolder } from '../../../../renderer/session/closed/holder.ts';
import { observe } from '../../../../renderer/session/closed/observed-state.ts';
import { moveWordsIn } from '../../../../renderer/session/closed/reconcile.ts';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { ownNotesOf } from '../../../../renderer/session/meeting/closed/own-notes.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { present } from '../../../shared/doc/peers.ts';
import { splice, wordsOf } from '../../../shared/text/edit.ts';
import { eventually, startDevice } from '../access/team.ts';
import { date, NEWS } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import {
  boardRecord,
  closeFor,
  done,
  idsOf,
  note,
  PAY,
  plantedIn,
  readOn,
  sessionOf,
  shownIn,
  startBoard,
  stateOf,
  storedIn,
} from './board.ts';

beforeEach(() => void testPage());

const lateIn = ({ closed }: OpenMeeting) => closed.store.getState().late;

test('what a reader writes offline after the reopening is shown to the readers alone, until one adds it to the item', async () => {
  const { id, open, others } = await startBoard(['Ben', 'Cy']);
  const [ben, cy] = others;
  note(await closeFor(open, ['Ben']), 'zqMinutes');
  const [his, hers] = [await ben.open(id), await cy.open(id)];
  const session = await sessionOf(his);
  await eventually(() => shownIn(session)).toContain('zqMinutes');
  ben.setNetwork(false);
  await done(open.closed.reopen(PAY));
  splice(present(itemText(session.doc, PAY, 'minutes')), 0, 9, 0, ' zqLate');
  note(session, 'zqOffline');
  ben.setNetwork(true);
  for (const reader of [his, open])
    await eventually(() => plantedIn(lateIn(reader))).toEqual(
      expect.arrayContaining(['zqLate', 'zqOffline']),
    );
  await eventually(() => shownIn(hers)).toEqual(['zqMinutes', 'zqTitle']);
  expect([lateIn(hers), storedIn(open)]).toEqual([[], ['zqMinutes', 'zqTitle']]);
  await done(his.closed.addLate(present(lateIn(his)[0])));
  await eventually(() => [shownIn(hers), lateIn(his), lateIn(open)]).toEqual([
    ['zqLate', 'zqMinutes', 'zqOffline', 'zqTitle'],
    [],
    [],
  ]);
  // A line that was edited comes whole, after the one that everybody has read.
  expect(wordsOf(present(itemText(hers.doc, PAY, 'minutes')))).toEqual([
    'zqMinutes',
    'zqMinutes zqLate',
    'zqOffline',
  ]);
});

test('a reader’s device that has not yet taken in the reopening leaves the returned words in the item', async () => {
  const { id, open, others } = await startBoard(['Ben']);
  const [ben] = others;
  note(await closeFor(open, ['Ben']), 'zqMinutes');
  const his = await ben.open(id);
  await sessionOf(his);
  const before = await observe(ben.services, storedHolder(ben.services, id));
  await done(open.closed.reopen(PAY));
  await eventually(() => storedIn(his)).toEqual(['zqMinutes', 'zqTitle']);
  await moveWordsIn(before, before.closings);
  expect(shownIn(his)).toEqual(['zqMinutes', 'zqTitle']);
});

test('notes that are typed while a session opens go into it once the caret has left them, and never into the open meeting', async () => {
  const ana = await startDevice('Ana');
  const id = await ana.library.create((doc) => writeRecord(doc, boardRecord()));
  const first = await ana.open(id);
  await closeFor(first, []);
  await first.dispose();
  const open = await ana.open(id);
  const notes = ownNotesOf(open, ana.library.settings);
  expect(stateOf(open)?.status).toBe('loading');
  notes.setCaret(PAY);
  notes.write(PAY, 'zqSecond\nzqThird');
  const session = await sessionOf(open);
  expect(shownIn(session)).toEqual(['zqTitle']);
  notes.setCaret(null);
  expect([wordsOf(present(itemText(session.doc, PAY, 'minutes'))), storedIn(open)]).toEqual([
    ['zqSecond', 'zqThird', ''],
    [],
  ]);
  await eventually(() => ana.library.settings.get(`closed.notes.${id}`)).toEqual({});
});

/** Ana's weekly meeting has a standing item that is closed. */
async function startStanding() {
  const ana = await startDevice('Ana');
  const open = await ana.open(await ana.library.create((doc) => writeRecord(doc, boardRecord())));
  const session = await closeFor(open, []);
  const series = await setRepeat(
    ana.services,
    open,
    parseRecurrence('2030-01-01/weekly/1'),
    new Set([NEWS, PAY]),
  );
  await eventually(() => readOn(ana, series)).toEqual(['zqTitle']);
  return { ana, open, session, series };
}

test('notes at a standing item begin its session in a meeting that has not started, whether it has loaded or not', async () => {
  const { ana, series } = await startStanding();
  for (const [day, status] of [
    ['2030-01-08', 'member'],
    ['2030-01-15', 'loading'],
  ] as const) {
    const open = await ana.open(occurrenceId(series, date(day)));
    if (status === 'member') await eventually(() => stateOf(open)?.status).toBe(status);
    expect(stateOf(open)?.status).toBe(status);
    ownNotesOf(open, ana.library.settings).write(PAY, 'zqSecond');
    await eventually(() => readOn(ana, open.id)).toEqual(['zqSecond', 'zqTitle']);
    expect(storedIn(open)).toEqual([]);
  }
});

test('no readers are named before it is known which of them is the user', async () => {
  const { ana, open } = await startStanding();
  await open.dispose();
  const again = await ana.open(open.id);
  const readers = () => stateOf(again)?.sessions.flatMap((each) => each.readers);
  expect(readers()).toEqual([]);
  await eventually(readers).toMatchObject([{ isMe: true }]);
});

test('a closed session is not among the documents that a series shares, even if it names the series', async () => {
  const { ana, open, session, series } = await startStanding();
  await ana.edit(session.id, (doc) => Boolean(editMeta(doc, { seriesId: series }) ?? true));
  const all = await listMeetings(ana.library);
  expect(all.filter(({ kind }) => kind === 'closed')).toHaveLength(2);
  expect(
    documentsOf(all, series)
      .map(({ id }) => id)
      .sort(),
  ).toEqual([open.id, series].sort());
});

test('the notes of somebody who cannot read the item outlast a restart, and stay theirs when they become a reader', async () => {
  const { id, open, others } = await startBoard(['Cy']);
  const [cy] = others;
  const session = await closeFor(open, []);
  const first = await cy.open(id);
  await eventually(() => stateOf(first)?.status).toBe('outsider');
  ownNotesOf(first, cy.library.settings).write(PAY, 'zqLate');
  await done(open.closed.add(session.id, await idsOf(open, 'Cy')));
  expect(shownIn(await sessionOf(first))).not.toContain('zqLate');
  await first.dispose();
  const hers = await cy.open(id);
  const notes = ownNotesOf(hers, cy.library.settings);
  await sessionOf(hers);
  await eventually(() => notes.texts.getState()).toEqual({ [PAY]: 'zqLate' });
  notes.addToMinutes(PAY);
  await eventually(() => shownIn(session)).toContain('zqLate');
  expect(storedIn(hers)).toEqual([]);
});
