import { beforeEach, expect, test, vi } from 'vitest';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { ownNotesOf } from '../../../../renderer/session/meeting/closed/own-notes.ts';
import { homeOf } from '../../../../renderer/session/meeting/closed/use-closed.ts';
import { prepareOccurrence } from '../../../../renderer/session/series/occurrences.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { writeEntry } from '../../../../renderer/sync/relay/closed-entries.ts';
import { closedEntriesOf, readSigned } from '../../../../shared/doc/closed/closed-items.ts';
import { appendAction, appendBlocks } from '../../../../shared/doc/commands/append-action.ts';
import { addSlot, editItem } from '../../../../shared/doc/commands/items.ts';
import { linesBegun, noteLinesBegun } from '../../../../shared/doc/late-lines.ts';
import { withheldLines } from '../../../../shared/doc/moved-lines.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { runOf } from '../../../../shared/doc/schema.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { earlierSessions } from '../../../../shared/domain/closed/earlier-sessions.ts';
import { sessionsIn, withSeats } from '../../../../shared/domain/closed/entries.ts';
import type { MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { dueActions } from '../../../../shared/domain/registers/due-actions.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { seriesIn } from '../../../../shared/domain/series/series-registers.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { USUAL_RULES } from '../../../../shared/domain/voting/rules.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { newId, present, type } from '../../../shared/doc/peers.ts';
import { para } from '../../../shared/publish/sample-record.ts';
import { splice, wordsOf } from '../../../shared/text/edit.ts';
import { startInternetTeam } from '../access/desktops.ts';
import { addDevice } from '../access/own-devices.ts';
import { eventually, startDevice, startServer, without } from '../access/team.ts';
import { arrived, memberOf, SERIES } from '../access/weekly-team.ts';
import { date, NEWS } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import {
  boardRecord,
  closedOn,
  closeFor,
  done,
  idsOf,
  note,
  onDisk,
  PAY,
  plantedIn,
  readersOf,
  readOn,
  sessionOf,
  shownIn,
  startBoard,
  stateOf,
  storedIn,
} from './board.ts';

vi.setConfig({ testTimeout: 180_000 });
beforeEach(() => void testPage());

const WEEKLY = parseRecurrence('2030-01-01/weekly/1');

test('D191: what a colleague wrote offline moves into the session, and the colleague is told', async () => {
  const { id, open, others } = await startBoard(['Cy']);
  const [cy] = others;
  note(open, 'zqMinutes');
  const his = await cy.open(id);
  await eventually(() => shownIn(his)).toEqual(['zqMinutes', 'zqTitle']);
  cy.setNetwork(false);
  note(his, 'zqOffline');
  const session = await closeFor(open, []);
  cy.setNetwork(true);
  await eventually(() => wordsOf(present(itemText(session.doc, PAY, 'minutes')))).toEqual([
    'zqMinutes',
    'zqOffline',
  ]);
  await eventually(() => [storedIn(his), stateOf(his)?.wasExposed, stateOf(his)?.hasOpenWords]).toEqual([
    [],
    true,
    false,
  ]);
  expect(stateOf(open)?.wasExposed).toBe(false);
  his.closed.dismiss(PAY);
  expect(stateOf(his)?.wasExposed).toBe(false);
});

test('D191: a line that a reader began offline under a public item moves into the session, he is told, and it can be put back', async () => {
  const { id, open, others } = await startBoard(['Cy']);
  const [cy] = others;
  const session = await closeFor(open, ['Cy']);
  const press = (step: object, at: number) => runOf(open.doc).push([{ id: newId(), at, by: 'Ana', ...step }]);
  press({ type: 'start', item: NEWS }, 1_000);
  const his = await cy.open(id);
  await eventually(() => [runOf(his.doc).length, stateOf(his)?.status]).toEqual([1, 'member']);
  cy.setNetwork(false);
  press({ type: 'next', from: NEWS, to: PAY }, 2_000);
  const news = present(itemText(his.doc, NEWS, 'minutes'));
  note(his, 'zqOffline', NEWS);
  noteLinesBegun(news, linesBegun(news, 0), 3_000 as Instant);
  cy.setNetwork(true);
  await eventually(() => shownIn(session)).toEqual(['zqOffline', 'zqTitle']);
  await eventually(() => [storedIn(his), stateOf(his)?.wasExposed, stateOf(his)?.hasOpenWords]).toEqual([
    [],
    true,
    false,
  ]);
  const segment = present(layoutOf(present(itemText(session.doc, PAY, 'minutes'))).lines[0]?.segments[0]).id;
  await done(open.closed.putBack(session.id, { item: PAY, field: 'minutes', segment }));
  await eventually(() => [wordsOf(news), withheldLines(news).size]).toEqual([['zqOffline'], 0]);
  expect(shownIn(session)).toEqual(['zqTitle']);
});

test('D194: what a guest writes under a public item while a closed session runs stays there, withheld', async () => {
  const { id, open, others } = await startBoard(['Gus']);
  const [gus] = others;
  const session = await closeFor(open, []);
  runOf(open.doc).push([
    { id: newId(), at: gus.services.now() - 60_000, by: 'Ana', type: 'start', item: PAY },
  ]);
  const his = await gus.open(id);
  await eventually(() => [runOf(his.doc).length, stateOf(his)?.status]).toEqual([1, 'outsider']);
  note(his, 'zqLate', NEWS);
  const news = present(itemText(open.doc, NEWS, 'minutes'));
  await eventually(() => [...withheldLines(news)]).toEqual([[0, PAY]]);
  await done(open.closed.start(PAY));
  expect([wordsOf(news), shownIn(session), stateOf(his)?.wasExposed]).toEqual([
    ['zqLate'],
    ['zqTitle'],
    false,
  ]);
});

test.each([
  ['after', 'zqAna stays. '.length - 1, ' zqLate too.'],
  ['before', 0, 'zqLate too. '],
])(
  'a reader’s late sentence %s an older one moves into the session alone, and only its writer is told',
  async (_, at, late) => {
    const { id, open, others } = await startBoard(['Cy']);
    const [cy] = others;
    note(open, 'zqAna stays.', NEWS);
    const session = await closeFor(open, ['Cy']);
    const press = (step: object, ago: number) =>
      runOf(open.doc).push([{ id: newId(), at: cy.services.now() - ago, by: 'Ana', ...step }]);
    press({ type: 'start', item: NEWS }, 600_000);
    const his = await cy.open(id);
    await eventually(() => [shownIn(his), stateOf(his)?.status]).toEqual([['zqAna'], 'member']);
    cy.setNetwork(false);
    press({ type: 'next', from: NEWS, to: PAY }, 60_000);
    const minutes = ({ doc }: typeof open, item = NEWS) => present(itemText(doc, item, 'minutes'));
    const lines = (...where: Parameters<typeof minutes>) =>
      wordsOf(minutes(...where))
        .map((line) => line.trim())
        .filter(Boolean);
    for (const [i, letter] of [...late].entries()) splice(minutes(his), 0, at + i, 0, letter);
    cy.setNetwork(true);
    await eventually(() => lines(session, PAY)).toEqual(['zqLate too.']);
    await eventually(() => [lines(his), storedIn(his), stateOf(his)?.wasExposed]).toEqual([
      ['zqAna stays.'],
      ['zqAna'],
      true,
    ]);
    expect([shownIn(open), storedIn(open), stateOf(open)?.wasExposed]).toEqual([['zqAna'], ['zqAna'], false]);
  },
);

test('whoever writes only in a closed session is present at the meeting', async () => {
  const { id, open, others } = await startBoard(['Ben']);
  const [ben] = others;
  await closeFor(open, ['Ben']);
  runOf(open.doc).push([
    { id: newId(), at: ben.services.now() - 60_000, by: 'Ana', type: 'start', item: PAY },
  ]);
  const his = await ben.open(id);
  const session = await sessionOf(his);
  await eventually(() => his.meeting.getState().run.length).toBe(1);
  await eventually(() => shownIn(session)).toEqual(['zqTitle']);
  const attending = () => open.meeting.getState().attendance.map(({ person }) => person);
  expect(attending()).not.toContain('ben');
  note(session, 'zqBen');
  await eventually(attending).toContain('ben');
});

test('adding or removing a reader after a closed session was held does not change who took part in it', async () => {
  const { ana, open } = await startBoard(['Ben', 'Cy']);
  const { id } = await closeFor(open, ['Ben']);
  const [started, ended] = [ana.services.now(), ana.services.now()];
  runOf(open.doc).push([
    { id: newId(), at: started, by: 'Ana', type: 'start', item: PAY },
    { id: newId(), at: ended, by: 'Ana', type: 'end', from: PAY },
  ]);
  await done(open.closed.remove(id, await idsOf(open, 'Ben')));
  await done(open.closed.add(id, await idsOf(open, 'Cy'), 'meeting'));
  expect([readersOf(open), stateOf(open)?.sessions[0]?.participants.toSorted()]).toEqual([
    ['Ana Cy'],
    ['ana', 'ben'],
  ]);
});

test('a reader who is removed while he writes still sees his own lines, and nobody else’s', async () => {
  const { id, open, others } = await startBoard(['Ben']);
  const [ben] = others;
  const session = await closeFor(open, ['Ben']);
  note(session, 'zqAna');
  const his = await ben.open(id);
  const hisSession = await sessionOf(his);
  await eventually(() => shownIn(hisSession)).toContain('zqAna');
  ben.setNetwork(false);
  await done(open.closed.remove(session.id, await idsOf(open, 'Ben')));
  appendBlocks(hisSession.doc, PAY, [para('zqOffline')]);
  ben.setNetwork(true);
  await eventually(() => [stateOf(his)?.status, stateOf(his)?.formerLines]).toEqual([
    'outsider',
    ['zqOffline'],
  ]);
});

const underRules = () => ({ ...boardRecord(), meta: { ...boardRecord().meta, voting: USUAL_RULES } });
const outsideOf = (open: Parameters<typeof stateOf>[0]) =>
  stateOf(open)?.sessions[0]?.outside.map(({ person, from, to }) => [person, from > 0, to !== null]);

test('every reader learns who leaves the room for a closed session, and who comes back or stays', async () => {
  const { id, open, others } = await startBoard(['Ben', 'Cy'], underRules());
  const cy = await idsOf(open, 'Cy');
  await done(open.closed.close(PAY, await idsOf(open, 'Ben'), { left: cy }));
  const his = await others[0].open(id);
  await eventually(() => outsideOf(his)).toEqual([['cy', false, false]]);
  const session = present(stateOf(open)?.sessions[0]).id;
  await done(open.closed.remove(session, cy, []));
  await eventually(() => [outsideOf(his), readersOf(his)]).toEqual([[], ['Ana Ben']]);
  await done(open.closed.remove(session, cy, cy));
  expect(stateOf(open)?.sessions[0]?.left).toEqual(cy);
  await done(open.closed.add(session, cy));
  await eventually(() => [outsideOf(his), readersOf(his)]).toEqual([[], ['Ana Ben Cy']]);
});

test('without voting rules, those who leave the room are known too, but change no count of a vote', async () => {
  const { open } = await startBoard(['Ben']);
  await done(open.closed.close(PAY, [], { left: await idsOf(open, 'Ben') }));
  expect(stateOf(open)?.sessions[0]).toMatchObject({ sentOut: [{ person: 'ben', to: null }], outside: [] });
});

test('a voter is outside a closed session only from when he was sent out, and never after it ended', async () => {
  const { ana, open } = await startBoard(['Ben', 'Cy'], underRules());
  const [ben, cy] = [await idsOf(open, 'Ben'), await idsOf(open, 'Cy')];
  const { id } = await closeFor(open, ['Ben', 'Cy']);
  runOf(open.doc).push([{ id: newId(), at: ana.services.now(), by: 'Ana', type: 'start', item: PAY }]);
  await done(open.closed.remove(id, ben, ben));
  runOf(open.doc).push([{ id: newId(), at: ana.services.now(), by: 'Ana', type: 'end', from: PAY }]);
  await done(open.closed.remove(id, cy, cy));
  expect(outsideOf(open)).toEqual([['ben', true, false]]);
});

test('closing an item after it was held in the open takes nobody out of its attendance', async () => {
  const { ana, open } = await startBoard(['Ben'], underRules());
  runOf(open.doc).push([
    { id: newId(), at: ana.services.now(), by: 'Ana', type: 'start', item: PAY },
    { id: newId(), at: ana.services.now(), by: 'Ana', type: 'end', from: PAY },
  ]);
  await done(open.closed.close(PAY, [], { left: await idsOf(open, 'Ben') }));
  expect(outsideOf(open)).toEqual([]);
});

test('what a colleague types while the item closes follows its earlier words', async () => {
  const { id, open, others } = await startBoard(['Ben']);
  const [ben] = others;
  note(open, 'zqMinutes');
  const his = await ben.open(id);
  await eventually(() => shownIn(his)).toEqual(['zqMinutes', 'zqTitle']);
  ben.setNetwork(false);
  note(his, 'zqLate');
  const session = await closeFor(open, ['Ben']);
  const minutes = ({ doc }: typeof open) => wordsOf(present(itemText(doc, PAY, 'minutes')));
  note(session, 'zqAna');
  const first = new Promise((resolve) =>
    his.closed.store.subscribe(() => {
      const home = stateOf(his) && homeOf(his, PAY);
      if (home) resolve(minutes(home)[0]);
    }),
  );
  ben.setNetwork(true);
  expect(await first).toBe('zqMinutes');
  await eventually(() => minutes(session)).toEqual(['zqMinutes', 'zqLate', 'zqAna']);
});

test('words that were typed offline into an action item that has moved arrive once, in their place', async () => {
  const { id, open, others } = await startBoard(['Cy']);
  const [cy] = others;
  appendAction(open.doc, newId, PAY, { text: 'zqTask for HR', assignees: [], due: null });
  const his = await cy.open(id);
  await eventually(() => shownIn(his)).toEqual(['zqTask', 'zqTitle']);
  cy.setNetwork(false);
  splice(present(itemText(his.doc, PAY, 'minutes')), 0, 13, 0, ' zqLate');
  const session = await closeFor(open, []);
  cy.setNetwork(true);
  await eventually(() => wordsOf(present(itemText(session.doc, PAY, 'minutes'))).filter(Boolean)).toEqual([
    'zqTask for HR zqLate',
  ]);
  expect(collectRegisters(readRecord(session.doc)).actions).toHaveLength(1);
});

test('a line that is being typed while the item closes arrives whole, and once', async () => {
  const { ana, open } = await startBoard([]);
  note(open, 'zqMinutes');
  const { open: openStored } = ana.library;
  let count = 0;
  ana.library.open = (id, ...rest) => {
    if (id !== open.id && ++count <= 2)
      splice(present(itemText(open.doc, PAY, 'minutes')), 0, 9, 0, ` ${count}`);
    return openStored(id, ...rest);
  };
  const session = await closeFor(open, []);
  expect([wordsOf(present(itemText(session.doc, PAY, 'minutes'))), storedIn(open)]).toEqual([
    ['zqMinutes 2 1'],
    [],
  ]);
});

test('two people who close an item apart lose no words, and each session shows its own readers', async () => {
  const { id, open, others } = await startBoard(['Ben', 'Cy']);
  const [ben, cy] = others;
  const his = await ben.open(id);
  await memberOf(ben, id, 'Cy');
  ben.setNetwork(false);
  note(await closeFor(open, ['Cy']), 'zqAna');
  note(await closeFor(his, ['Cy']), 'zqBen');
  ben.setNetwork(true);
  await eventually(() => [readersOf(open), readersOf(his)]).toEqual([
    ['Ana Cy', 'Ben Cy'],
    ['Ben Cy', 'Ana Cy'],
  ]);
  await eventually(() => readOn(cy, id)).toEqual(['zqAna', 'zqBen', 'zqTitle']);
  expect(await readOn(ben, id)).toEqual(['zqBen', 'zqTitle']);
});

test('two people who close an item apart for the same readers go on in one session', async () => {
  const { id, open, others } = await startBoard(['Ben']);
  const [ben] = others;
  const his = await ben.open(id);
  await memberOf(ben, id, 'Ana');
  ben.setNetwork(false);
  note(await closeFor(open, ['Ben']), 'zqAna');
  note(await closeFor(his, ['Ana']), 'zqBen');
  ben.setNetwork(true);
  for (const each of [open, his]) {
    await eventually(async () => shownIn(await sessionOf(each))).toEqual(['zqAna', 'zqBen', 'zqTitle']);
    expect(readersOf(each)).toEqual(['Ana Ben']);
  }
  expect((await sessionOf(open)).id).toBe((await sessionOf(his)).id);
});

test('an editor who is not ticked can neither add himself nor undo the closing', async () => {
  const { id, open, others } = await startBoard(['Gus']);
  const [gus] = others;
  await closeFor(open, []);
  const his = await gus.open(id);
  await eventually(() => readersOf(his)).toEqual(['Ana']);
  const session = present(sessionsIn(readSigned(his.doc))[0]);
  expect(await his.closed.add(session.session, await idsOf(his, 'Gus'))).toEqual({
    ok: false,
    error: 'not-reader',
  });
  expect(await his.closed.reopen(PAY)).toEqual({ ok: false, error: 'not-reader' });
  const { device } = gus.hub;
  const seats = [
    ...withSeats(session.seats, [{ id: device.id, user: 'Gus', name: 'Gus', role: 'edit' }], true),
  ];
  const forged = writeEntry(device, session, session.entries, {
    seats,
    under: '',
    isReopened: true,
    signedAt: 0,
  });
  his.doc.transact(() => {
    closedEntriesOf(his.doc).clear();
    closedEntriesOf(his.doc).set(...forged);
    editItem(his.doc, PAY, { confidential: false, readers: 'everybody' });
  });
  await eventually(() => [
    readSigned(open.doc).length,
    findItem(open.meeting.getState().days, PAY)?.item.readers,
  ]).toEqual([2, 'ticked']);
  expect([readersOf(open), shownIn(open), await closedOn(gus, id)]).toEqual([['Ana'], [], []]);
});

test('a second device reads the session unasked, and a chosen person after one press once they have joined', async () => {
  const { ana, id, open, admit } = await startBoard([]);
  const session = await closeFor(open, ['Ben']);
  const awaited = () => stateOf(open)?.sessions[0]?.awaited ?? [];
  expect(awaited()).toMatchObject([{ name: 'Ben', role: null }]);
  const [phone, ben] = [await addDevice(ana), await admit('Ben')];
  await eventually(() => readOn(phone, id)).toEqual(['zqTitle']);
  await eventually(awaited).toMatchObject([{ name: 'Ben', role: 'edit' }]);
  expect(await closedOn(ben, id)).toEqual([]);
  await done(
    open.closed.add(
      session.id,
      awaited().map((each) => each.id),
    ),
  );
  expect([readersOf(open), awaited()]).toEqual([['Ana Ben'], []]);
  await eventually(() => readOn(ben, id)).toEqual(['zqTitle']);
});

test('reopening moves the words back for everybody, and the item can be closed again', async () => {
  const { id, open, others } = await startBoard(['Cy']);
  const [cy] = others;
  note(await closeFor(open, []), 'zqAfter');
  await done(open.closed.reopen(PAY));
  expect([stateOf(open), open.closed.store.getState().unanswered]).toEqual([undefined, []]);
  expect(findItem(open.meeting.getState().days, PAY)?.item).toMatchObject({
    title: 'zqTitle',
    confidential: true,
  });
  await eventually(async () => plantedIn(await cy.library.read(id))).toEqual(['zqAfter', 'zqTitle']);
  expect([shownIn(await closeFor(open, [])), storedIn(open)]).toEqual([['zqAfter', 'zqTitle'], []]);
});

test('a closed round takes its slots along, an empty item erases nothing, and a copy has no session', async () => {
  const ana = await startDevice('Ana');
  const id = await ana.library.create((doc) => writeRecord(doc, boardRecord('')));
  const open = await ana.open(id);
  editItem(open.doc, NEWS, { duration: '5' });
  await closeFor(open, []);
  expect(open.undo.undo()).toBe(true);
  editItem(open.doc, NEWS, { kind: 'round' });
  const slot = present(addSlot(open.doc, newId, NEWS, { title: 'zqSecond' }));
  note(open, 'zqThird', slot);
  expect([shownIn(await closeFor(open, [], NEWS)), storedIn(open)]).toEqual([['zqSecond', 'zqThird'], []]);
  expect([stateOf(open, slot)?.item, (await open.closed.preview(slot)).refusal]).toEqual([
    NEWS,
    'closed-already',
  ]);
  expect(appendAction(open.doc, newId, slot, { text: 'zqLate', assignees: [], due: null })).toBe(false);
  const copy = await ana.open(await ana.library.duplicate(id));
  expect([readSigned(copy.doc), copy.closed.store.getState().unanswered]).toEqual([[], [NEWS, PAY]]);
  await open.dispose();
  await ana.library.purge(id);
  expect(await onDisk(ana)).toEqual([]);
});

async function startSeries() {
  const [server, ana, ben, cy] = [
    await startServer(),
    await startDevice('Ana'),
    await startDevice('Ben'),
    await startDevice('Cy'),
  ];
  const id = await ana.library.create((doc) => writeRecord(doc, boardRecord()));
  const open = await ana.open(id);
  const series = await setRepeat(ana.services, open, WEEKLY, new Set([NEWS, PAY]));
  await open.sync.share([server.address]);
  const link = await open.sync.inviteFor(SERIES);
  for (const device of [ben, cy]) await device.join(link);
  for (const device of [ben, cy])
    await Promise.all([
      arrived(device, id, series),
      memberOf(ana, series, device.services.me.name),
      memberOf(ana, id, device.services.me.name),
    ]);
  const week = (day: number) => occurrenceId(series, date(`2030-01-${String(day).padStart(2, '0')}`));
  return { ana, ben, cy, id, open, series, link, week };
}

test('D193: a standing item is closed in the series and in every meeting to come, each with one session of its own', async () => {
  const { ana, ben, cy, open, series, link, week } = await startSeries();
  await ana.edit(series, (doc) => Boolean(type(itemText(doc, PAY, 'prep'), 'zqPrep') ?? true));
  for (const day of [8, 15]) await prepareOccurrence(ana.services, week(day));
  await ana.edit(week(15), (doc) => Boolean(type(itemText(doc, PAY, 'prep'), 'zqSecond') ?? true));
  await eventually(() => onDisk(cy)).toEqual(['zqPrep', 'zqSecond', 'zqTitle']);
  await arrived(cy, week(8));
  expect((await open.closed.preview(PAY)).isStanding).toBe(true);
  await closeFor(open, ['Ben']);
  await eventually(() => onDisk(cy)).toEqual([]);
  await eventually(() => readOn(ben, week(15))).toEqual(['zqPrep', 'zqSecond', 'zqTitle']);
  await eventually(() => readOn(ben, series)).toEqual(['zqPrep', 'zqTitle']);
  expect((await listMeetings(ana.library)).find(({ id }) => id === week(8))?.isUntouched).toBe(true);

  ben.setNetwork(false);
  const both = [await ana.open(week(22)), await ben.open(week(22))];
  for (const [at, each] of both.entries()) {
    await eventually(() => stateOf(each)).toMatchObject({
      status: 'member',
      sessions: [{ isPreview: true }],
    });
    await done(each.closed.start(PAY));
    note(await sessionOf(each), at === 0 ? 'zqAna' : 'zqBen');
  }
  ben.setNetwork(true);
  for (const each of both) {
    await eventually(async () => shownIn(await sessionOf(each))).toEqual([
      'zqAna',
      'zqBen',
      'zqPrep',
      'zqTitle',
    ]);
    expect(readersOf(each)).toEqual(['Ana Ben']);
  }
  const nia = await startDevice('Nia');
  await nia.join(link);
  await arrived(nia, series, week(8), week(15), week(22));
  const hers = await nia.open(week(29));
  await eventually(() => stateOf(hers)?.status).toBe('outsider');
  expect([await onDisk(nia), await onDisk(cy)]).toEqual([[], []]);
});

test('a standing item that is closed and reopened in one meeting has its words back there, and stays closed in the next', async () => {
  const { ana, cy, id, open, series, week } = await startSeries();
  note(await closeFor(open, ['Ben']), 'zqAfter');
  await eventually(() => readOn(ana, series)).toEqual(['zqTitle']);
  await done(open.closed.reopen(PAY));
  expect([stateOf(open), shownIn(open)]).toEqual([undefined, ['zqAfter', 'zqTitle']]);
  await eventually(async () => plantedIn(await cy.library.read(id))).toEqual(['zqAfter', 'zqTitle']);
  const next = await cy.open(week(8));
  await eventually(() => stateOf(next)?.status).toBe('outsider');
  expect([shownIn(await closeFor(open, [])), storedIn(open)]).toEqual([['zqAfter', 'zqTitle'], []]);
});

test('typing at a standing closed item of a meeting to come begins its session, and the words go there', async () => {
  const ana = await startDevice('Ana');
  const open = await ana.open(await ana.library.create((doc) => writeRecord(doc, boardRecord())));
  await closeFor(open, []);
  const series = await setRepeat(ana.services, open, WEEKLY, new Set([NEWS, PAY]));
  await eventually(() => readOn(ana, series)).toEqual(['zqTitle']);
  const next = await ana.open(occurrenceId(series, date('2030-01-08')));
  await eventually(() => stateOf(next)).toMatchObject({ status: 'member', sessions: [{ isPreview: true }] });
  ownNotesOf(next, ana.library.settings).write(PAY, 'zqAna');
  await eventually(() => readOn(ana, next.id)).toEqual(['zqAna', 'zqTitle']);
  expect(storedIn(next)).toEqual([]);
});

test('keys that are typed in own notes while the disk is busy share one write, which has them all', async () => {
  const ana = await startDevice('Ana');
  const open = await ana.open(await ana.library.create((doc) => writeRecord(doc, boardRecord())));
  const { settings } = ana.library;
  const update = vi.spyOn(settings, 'update');
  const key = `closed.notes.${open.id}` as const;
  const notes = ownNotesOf(open, settings);
  for (const letter of 'Quince asks') notes.keep(PAY, letter);
  await eventually(() => settings.get(key)).toEqual({ [PAY]: 'Quince asks' });
  expect(update.mock.calls.filter(([written]) => written === key)).toHaveLength(1);
  notes.keep(PAY, '.');
  await eventually(() => settings.get(key)).toEqual({ [PAY]: 'Quince asks.' });
});

test('somebody who is removed from the series reads no later session of a standing item', async () => {
  const { ana, ben, cy, id, open, week } = await startSeries();
  const session = await closeFor(open, ['Ben', 'Cy']);
  await eventually(() => readOn(cy, id)).toEqual(['zqTitle']);
  await open.sync.changeAccess(without(await memberOf(ana, id, 'Cy')));
  await eventually(() => readersOf(open)).toEqual(['Ana Ben']);
  note(session, 'zqAfter');
  const next = await ana.open(week(8));
  await done(next.closed.start(PAY));
  note(await sessionOf(next), 'zqSecond');
  await eventually(async () => [await readOn(ben, id), await readOn(ben, week(8))]).toEqual([
    ['zqAfter', 'zqTitle'],
    ['zqSecond', 'zqTitle'],
  ]);
  expect([readersOf(next), await onDisk(cy)]).toEqual([['Ana Ben'], ['zqTitle']]);
});

test('an item that is closed before its meeting repeats is closed each time, and its action items are in its later sessions and in no review', async () => {
  const ana = await startDevice('Ana');
  const id = await ana.library.create((doc) => writeRecord(doc, boardRecord()));
  const open = await ana.open(id);
  const session = await closeFor(open, []);
  appendAction(session.doc, newId, PAY, {
    text: 'zqTask',
    assignees: ['ana' as PersonId],
    due: date('2030-01-01'),
  });
  const series = await setRepeat(ana.services, open, WEEKLY, new Set([NEWS, PAY]));
  await eventually(() => readOn(ana, series)).toEqual(['zqTitle']);
  const next = await ana.open(occurrenceId(series, date('2030-01-08')));
  note(next, 'Begun', NEWS);
  expect([shownIn(await sessionOf(next)), plantedIn(readRecord(next.doc))]).toEqual([['zqTitle'], []]);
  const due = async () => dueActions((await readRegisters(ana.library)).registers, 'Ana', date('2030-01-02'));
  await eventually(due).toMatchObject([{ text: 'zqTask', confidential: true }]);
  expect(plantedIn(seriesIn(await readRegisters(ana.library), series))).toEqual([]);
  const carriedTo = async (meeting: MeetingId, day: string) =>
    plantedIn(
      earlierSessions(await readRegisters(ana.library), { meeting, firstDay: date(day) }, series),
      /zqTask/g,
    );
  const untouched = occurrenceId(series, date('2030-01-15'));
  expect([
    await carriedTo(id, '2030-01-01'),
    await carriedTo(next.id, '2030-01-08'),
    await carriedTo(untouched, '2030-01-15'),
  ]).toEqual([[], ['zqTask'], ['zqTask']]);
  const listed = (await listMeetings(ana.library)).filter(({ template }) => !template);
  expect(listed.map((each) => each.id).sort()).toEqual([id, next.id].sort());
});

test('without a server, the ticked people go on while the host, who is not ticked, is away', async () => {
  const { internet, team, id } = await startInternetTeam('Ben', 'Cem');
  const [ana, ben, cem] = team;
  await memberOf(ben.device, id, 'Cem');
  internet.cut('Ana');
  const open = await ben.device.open(id);
  note(await closeFor(open, ['Cem'], NEWS), 'zqAfter', NEWS);
  await eventually(() => readOn(cem.device, id)).toEqual(['zqAfter']);
  internet.cut();
  const hers = await ana.device.open(id);
  await eventually(() => stateOf(hers, NEWS)?.status).toBe('outsider');
  expect(await onDisk(ana.device)).toEqual([]);
});
