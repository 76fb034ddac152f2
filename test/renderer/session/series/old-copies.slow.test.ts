// A task that a release before 0.3 copied into the next meeting, and edited there while somebody else worked on the original.

import { beforeEach, expect, test } from 'vitest';
import * as Y from 'yjs';
import { adoptMeetings } from '../../../../renderer/session/series/adopt-meetings.ts';
import { isDerivedClient } from '../../../../shared/crdt/ranks.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { countConflicts } from '../../../../shared/doc/conflicts.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { seedRecord } from '../../../../shared/doc/seed-record.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import { nextMeetingId } from '../../../../shared/domain/series/next-id.ts';
import offline from '../../../fixtures/released-c126677e/offline-week.json' with { type: 'json' };
import { fork, present } from '../../../shared/doc/peers.ts';
import { action } from '../../../shared/publish/sample-record.ts';
import { testPage } from '../test-session.ts';
import { date, NEWS, retype, startDesk, weekly } from './desk.ts';

const FIRST = 'weekly' as MeetingId;
const SECOND = nextMeetingId(FIRST);
const SOON = { interval: 5 };

beforeEach(() => void testPage());

/** Works on the original, which takes its copy out of the second meeting. Then `late` arrives there. */
async function editedApart(
  [first, second, late]: readonly Uint8Array[],
  words: string,
  patch: Parameters<typeof editAction>[3],
) {
  const desk = await startDesk('2026-10-28');
  await desk.library.create((doc) => Y.applyUpdate(doc, present(first)), { id: FIRST });
  await desk.library.create((doc) => Y.applyUpdate(doc, present(second)), { id: SECOND });
  await adoptMeetings(desk.services);
  const { id, item } = present((await desk.tasks()).find(({ text }) => text.startsWith(words)));
  await desk.edit(FIRST, (doc) => editAction(doc, item, id, patch));
  const lineIn = (doc: Y.Doc) => readRegister(SECOND, doc).actions.find((line) => line.id === id);
  const open = await desk.open(SECOND);
  await expect.poll(() => lineIn(open.doc), SOON).toBeUndefined();
  await open.dispose();
  await desk.edit(SECOND, (doc) => {
    Y.applyUpdate(doc, present(late));
    return true;
  });
  const task = async () => present((await desk.tasks()).find((each) => each.id === id));
  const expectEverywhere = async (expected: object): Promise<void> => {
    expect(await task()).toMatchObject(expected);
    const { doc, dispose } = await desk.open(SECOND);
    const shown = () => collectRegisters(readRecord(doc)).actions.find((each) => each.action.attrs.id === id);
    await expect
      .poll(() => ({ ...shown()?.action.attrs, text: shown()?.text }), SOON)
      .toMatchObject(expected);
    await expect.poll(() => countConflicts(doc, present(lineIn(doc)).item), SOON).toBe(0);
    await dispose();
    expect(await task()).toMatchObject(expected);
  };
  return { ...desk, task, expectEverywhere };
}

function carried(edit: (doc: Y.Doc) => unknown): readonly Uint8Array[] {
  const [first, second] = [new Y.Doc(), new Y.Doc()];
  const meeting = (on: string, carriedFrom: string | null) =>
    weekly(on, { series: 'Weekly' }, [action('pay', 'pay the rent of $500', { carriedFrom })]);
  writeRecord(first, meeting('2026-10-27', null));
  seedRecord(second, meeting('2026-11-03', 'Weekly, 27 October'));
  const late = fork(second);
  edit(late);
  return [first, second, late].map((doc) => Y.encodeStateAsUpdate(doc));
}

const reworded = (words: string) => carried((doc) => retype(doc, { item: NEWS, id: 'pay' }, words));

test('a copied task that an old release rewords while the original is ticked is done and reworded', async () => {
  const [first, late] = [offline.start, offline.second].map((update) => Buffer.from(update, 'base64'));
  const edited = new Y.Doc();
  Y.applyUpdate(edited, present(late));
  const people = [...Y.decodeStateVector(Y.encodeStateVector(edited))].filter(
    ([client]) => !isDerivedClient(client),
  );
  const planned = Y.encodeStateAsUpdate(edited, Y.encodeStateVector(new Map(people)));
  const { expectEverywhere } = await editedApart([present(first), planned, present(late)], 'Renew', {
    status: 'done',
  });
  await expectEverywhere({ text: 'Renew the lease for two years', status: 'done' });
});

test.for(['pay the rent of $5000', 'pay the whole rent of $500', 'call Dana'])(
  'a copied task reworded to "%s" keeps a status and date set meanwhile',
  async (text) => {
    const patch = { status: 'cancelled', due: date('2026-12-01') } as const;
    await (await editedApart(reworded(text), 'pay', patch)).expectEverywhere({ text, ...patch });
  },
);

test('a copied task that was shortened returns when its meeting is opened, and a deleted one does not', async () => {
  for (const [words, text, home] of [
    ['pay the rent', 'pay the rent', SECOND],
    [null, 'pay the rent of $500', FIRST],
  ] as const) {
    const updates = carried((doc) => retype(doc, { item: NEWS, id: 'pay' }, words));
    const { open, task } = await editedApart(updates, 'pay', { status: 'done' });
    const { doc } = await open(SECOND);
    await expect.poll(task, SOON).toMatchObject({ text, status: 'done', of: { meeting: home } });
    expect(countConflicts(doc, NEWS)).toBe(0);
  }
});

test('a status that was set on a copied task wins over that of the original', async () => {
  const updates = carried((doc) =>
    retype(doc, { item: NEWS, id: 'pay' }, 'pay the rent of $500', { status: 'in-progress' }),
  );
  const { expectEverywhere } = await editedApart(updates, 'pay', { status: 'done' });
  await expectEverywhere({ text: 'pay the rent of $500', status: 'in-progress' });
});

test('a copied task can be reopened before its meeting was opened', async () => {
  const { task, edit, expectEverywhere } = await editedApart(reworded('pay the rent of $5000'), 'pay', {
    status: 'done',
  });
  const { of, item, id } = await task();
  await edit(of.meeting, (doc) => editAction(doc, item, id, { status: 'open' }));
  await expectEverywhere({ text: 'pay the rent of $5000', status: 'open' });
});
