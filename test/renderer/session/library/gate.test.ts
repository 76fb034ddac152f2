// @vitest-environment happy-dom
// D138: minutes on record change only when a person means to correct them.

import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type * as Y from 'yjs';
import { editStored } from '../../../../renderer/session/library/edit-stored.ts';
import { EXCEPTIONS, type Exception } from '../../../../renderer/session/library/gate.ts';
import type { Act } from '../../../../renderer/session/library/lock.ts';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { updateMemory } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { spreadClaims } from '../../../../renderer/session/series/keep-listed.ts';
import { editAction, noteProgress } from '../../../../shared/doc/commands/actions.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { followTracker } from '../../../../shared/doc/commands/tickets.ts';
import { recordReview, reviewEntriesOf } from '../../../../shared/doc/follow-up/review.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { setLayout } from '../../../../shared/doc/series/layout.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { action } from '../../../shared/publish/sample-record.ts';
import { date, NEWS, startDesk, weekly } from '../series/desk.ts';
import { DANA, device, FIRST, send, team } from '../series/team.ts';
import { newId } from '../test-session.ts';

const PAY = action('pay', 'Pay the rent');
const OVER = { ok: false, error: expect.stringContaining('is over') };

const CHANGES: Readonly<Record<string, Act>> = {
  title: (doc) => editItem(doc, NEWS, { title: 'Tidings' }),
  attendee: (doc) => Boolean(addPerson(doc, newId, { name: 'Nia' })),
  status: (doc) => editAction(doc, NEWS, PAY.attrs.id, { status: 'done' }),
  due: (doc) => editAction(doc, NEWS, PAY.attrs.id, { due: date('2026-12-01') }),
  assignee: (doc) => editAction(doc, NEWS, PAY.attrs.id, { assignees: [DANA] }),
  note: (doc) => noteProgress(doc, NEWS, PAY.attrs.id, { date: null, by: null, text: 'Sent' }),
  reviewed: (doc) => Boolean(reviewEntriesOf(doc).set('other', { meeting: 'earlier', status: 'open' })),
  seen: (doc) => recordReview(doc, [], ['update']),
};

async function deskWith(record: MeetingRecord = weekly('2026-10-27', {}, [PAY])) {
  const desk = await startDesk('2026-10-27');
  await desk.library.create((doc) => writeRecord(doc, record), { id: FIRST });
  return { ...desk, write: (act: Act, why?: Exception) => editStored(desk.services)(FIRST, act, why) };
}

test.each(['ended', 'past', 'imported'])(
  'D138 minutes that are %s take only a named exception',
  async (how) => {
    const desk = await deskWith({
      ...weekly('2026-10-27', {}, [PAY]),
      ...(how === 'imported' && { isReviewWritten: true }),
    });
    if (how === 'past') desk.clock.today = '2026-10-28';
    if (how === 'ended') {
      const open = await desk.open(FIRST);
      desk.start(open);
      desk.end(open);
      await open.dispose();
    }
    const before = await desk.library.read(FIRST);
    for (const [name, act] of Object.entries(CHANGES)) expect(await desk.write(act), name).toEqual(OVER);
    expect(await desk.library.read(FIRST)).toEqual(before);
    for (const [name, act] of Object.entries(CHANGES))
      expect((await desk.write(act, 'correction')).ok, name).toBe(true);
  },
);

test('a meeting that is still to come takes every write', async () => {
  const { write } = await deskWith();
  for (const [name, act] of Object.entries(CHANGES)) expect((await write(act)).ok, name).toBe(true);
});

test('a confidential mark, the tracker and the layout reach a past meeting', async () => {
  const { write, clock } = await deskWith();
  clock.today = '2026-10-28';
  const written = await write((doc) => {
    followTracker(doc, 'https://tracker.example/browse/{key}');
    setLayout(doc, { footer: 'Charity 123' });
    return editItem(doc, NEWS, { confidential: true });
  });
  expect(written.ok).toBe(true);
});

test('a meeting takes no indirect write until its first copy has arrived whole', async () => {
  const { write, library } = await deskWith();
  const relay = 'ws://127.0.0.1:1';
  const invite = { meeting: FIRST, title: '', secret: new Uint8Array(32), relays: [relay] };
  const room = { invite, joinedAt: 0, offline: false, guest: true };
  const retitle: Act = (doc) => editItem(doc, NEWS, { title: 'Tidings' });
  await updateMemory(library, FIRST, () => ({ room }) as never);
  expect((await write(retitle)).ok).toBe(false);
  await updateMemory(library, FIRST, () => ({ room: { ...room, logRelay: relay } }) as never);
  expect((await write(retitle)).ok).toBe(true);
});

test.each(['has no days yet', 'has arrived since the lists were read'])(
  'a newcomer is not listed in a past meeting that %s',
  async (how) => {
    const { dana, second } = await team();
    await dana.enter(second);
    const nia = await device('u-nia', 'Nia');
    nia.clock.today = '2026-11-03';
    await send(dana, nia);
    await nia.enter(second);
    if (how === 'has no days yet') await nia.edit(FIRST, (doc: Y.Doc) => doc.getMap('days').clear() ?? true);
    const all = await readRegisters(nia.library);
    const lastDay = how === 'has no days yet' ? null : date('2026-11-03');
    const registers = all.registers.map((each) => (each.meeting === FIRST ? { ...each, lastDay } : each));
    await spreadClaims(nia.services, { ...all, registers });
    expect([await nia.attendees(FIRST), await nia.attendees(second)]).toEqual([
      ['Dana', 'Marco'],
      ['Dana', 'Marco', 'Nia'],
    ]);
  },
);

/** Who may name each exception. A new entry needs a reason why a person means that change. */
const CALLERS: Readonly<Record<Exception, readonly string[]>> = {
  erasure: ['erase-meeting.ts'],
  closing: ['holder.ts'],
  publishing: ['approval-panel.tsx', 'fix-numbers.ts', 'use-doubts.ts'],
  lateWords: ['merge-bundle.ts'],
  approval: ['approval-panel.tsx'],
  rewording: ['change-actions.ts'],
  correction: ['edit-stored.ts', 'quick-action-dialog.tsx', 'use-line-edit.ts'],
  ownName: ['keep-listed.ts'],
};

/**
 * These write past `editStored`: they fill an empty or untouched document, set confidential marks, move updates, or record
 * a review as it already prints.
 */
const UNGATED = [
  'follow-up.ts',
  'frame.ts',
  'occurrences.ts',
  'private-marks.ts',
  'private-notes.ts',
  'seed-stored.ts',
  'series-services.ts',
  'withheld-tasks.ts',
];

test('only the listed files pass the gate', () => {
  const sources = globSync('renderer/**/*.{ts,tsx}').map(
    (path) => [path.split(/[\\/]/).at(-1) ?? '', readFileSync(path, 'utf8')] as const,
  );
  const filesWith = (...patterns: readonly RegExp[]): readonly string[] =>
    sources.flatMap(([name, text]) => (patterns.every((each) => each.test(text)) ? name : [])).sort();
  const callers = Object.keys(EXCEPTIONS).map((name) => [
    name,
    filesWith(/editStored|editFrom|editDocument|EditMeeting/, new RegExp(`'${name}'`)),
  ]);
  expect(Object.fromEntries(callers)).toEqual(CALLERS);
  expect(filesWith(/seedStored\(/)).toEqual(UNGATED);
});
