// The bytes of attachments as the screens see them: a real document and a real library here, another computer over there,
// and the line between them in the hands of the test.

import { beforeEach, describe, expect, test, vi } from 'vitest';
import { createExportHost } from '../../../../renderer/features/publish/export-host.ts';
import { attachAgain } from '../../../../renderer/session/meeting/files/attach-files.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { writeFileMessage } from '../../../../renderer/sync/blobs/file-message.ts';
import { addAttachment, removeAttachment } from '../../../../shared/doc/commands/attachments.ts';
import { MAX_MEETING_FILES, PIECE_SIZE } from '../../../../shared/domain/files/file-pieces.ts';
import { testWithLocks } from '../../../support/web-locks.ts';
import { anyBytes, type Computer, createComputer, FileEnd } from '../../sync/blobs/file-world.ts';
import { fakeMesh, RELAY } from '../meeting/room/mesh-facts.ts';
import { newId, startTestSession, testPage } from '../test-session.ts';

/** The way out of this computer. */
const line = vi.hoisted((): { end: FileEnd | null } => ({ end: null }));
vi.mock('../../../../renderer/sync/direct/mesh.ts', () => ({
  joinMesh: (options: Parameters<typeof fakeMesh>[0]) => fakeMesh(options, line.end ?? undefined),
}));

const ELSEWHERE = 'ab'.repeat(32);
const SMALL = anyBytes(100_000, 1);
const LARGE = anyBytes(3_000_000, 2);

beforeEach(() => {
  testPage();
  line.end = new FileEnd('here');
});

const state = ({ files }: OpenMeeting, sha256: string) => files.states.getState().get(sha256);
const until = (check: () => unknown) => vi.waitUntil(check, 10_000);

/** Ana, who has both files. */
async function otherComputer(): Promise<{ ana: Computer; small: string; large: string }> {
  const ana = await createComputer('ana');
  const { sha256: small } = await ana.shelf.put(SMALL, 'text/plain');
  const { sha256: large } = await ana.shelf.put(LARGE, 'text/plain');
  await ana.list(small, large);
  return { ana, small, large };
}

describe('attached files', () => {
  test('are reported as available exactly while this device stores them', async () => {
    const session = await startTestSession();
    const open = await session.open();
    const { sha256 } = await session.library.shelf(session.id).put(SMALL, 'text/plain');
    const slides = addAttachment(open.doc, newId, { name: 'week.txt', sha256 });
    addAttachment(open.doc, newId, { name: 'notes.pdf', sha256: ELSEWHERE });
    addAttachment(open.doc, newId, { name: 'File missing' });
    addAttachment(open.doc, newId, { name: 'Broken', sha256: 'no hash' });
    await until(() => open.files.states.getState().size === 2);
    expect(state(open, sha256)).toEqual({ here: true, copies: 0, fetched: null, problem: '' });
    expect(state(open, ELSEWHERE)).toEqual({ here: false, copies: 0, fetched: null, problem: '' });

    await session.db.blobs.delete(sha256);
    await until(() => state(open, sha256)?.here === false);
    removeAttachment(open.doc, slides);
    await until(() => !state(open, sha256));
  });

  test('download automatically if they are small, and on request if they are large', async () => {
    const session = await startTestSession();
    const { ana, small, large } = await otherComputer();
    const open = await session.open();
    await open.sync.share([RELAY]);
    addAttachment(open.doc, newId, { name: 'small.txt', sha256: small, size: SMALL.length });
    addAttachment(open.doc, newId, { name: 'large.txt', sha256: large, size: LARGE.length });
    await until(() => state(open, small)?.problem === 'Nobody with this file is online.');

    line.end?.connect(ana);
    await until(() => state(open, small)?.here && state(open, large)?.copies === 1);
    expect(state(open, small)).toEqual({ here: true, copies: 1, fetched: null, problem: '' });
    expect(state(open, large)).toEqual({ here: false, copies: 1, fetched: null, problem: '' });

    // All but the first piece get lost.
    const other = writeFileMessage({ kind: 'have', asks: false, files: [small, large] });
    ana.lie = (message) => (message.kind === 'piece' && message.index > 0 ? other : null);
    open.files.fetch(large);
    await until(() => state(open, large)?.fetched === PIECE_SIZE);
    open.files.cancel(large);
    expect(state(open, large)?.fetched).toBe(null);
    ana.lie = () => null;
    line.end?.connect(ana);
    open.files.fetch(large);
    await until(() => state(open, large)?.here);
  });

  test('are fetched for an export that asks before anybody has offered them, if somebody has them', async () => {
    const session = await startTestSession();
    const { ana, small, large } = await otherComputer();
    const open = await session.open();
    await open.sync.share([RELAY]);
    addAttachment(open.doc, newId, { name: 'small.txt', sha256: small, size: SMALL.length });
    addAttachment(open.doc, newId, { name: 'large.txt', sha256: large, size: LARGE.length });
    addAttachment(open.doc, newId, { name: 'notes.pdf', sha256: ELSEWHERE });
    await until(() => state(open, small)?.problem);
    const host = createExportHost(open.files, { signal: new AbortController().signal, onStage: () => {} });
    const reading = Promise.all([small, large, ELSEWHERE].map((hash) => host.readAttachment(hash)));
    line.end?.connect(ana);
    expect((await reading).map((bytes) => bytes?.length)).toEqual([SMALL.length, LARGE.length, undefined]);
  });

  test('that are damaged on this device are reported when read, and downloaded again', async () => {
    const session = await startTestSession();
    const { ana, large } = await otherComputer();
    const open = await session.open();
    await open.sync.share([RELAY]);
    await session.library.shelf(session.id).put(LARGE, 'text/plain');
    addAttachment(open.doc, newId, { name: 'large.txt', sha256: large, size: LARGE.length });
    await until(() => state(open, large)?.here);
    const row = await session.db.blobs.get(large);
    if (row) await session.db.blobs.put({ ...row, bytes: new Blob([LARGE.slice(1)]) });
    expect(await open.files.read(large)).toBeNull();
    await until(() => state(open, large)?.here === false);
    expect(state(open, large)?.problem).toBe('Damaged on this device. Nobody with this file is online.');

    line.end?.connect(ana);
    await until(() => state(open, large)?.here);
    expect((await open.files.read(large))?.size).toBe(LARGE.length);
  });

  testWithLocks('come once for all windows of this computer', async () => {
    const session = await startTestSession();
    const { ana, large } = await otherComputer();
    const first = await session.open();
    await first.sync.share([RELAY]);
    addAttachment(first.doc, newId, { name: 'large.txt', sha256: large, size: LARGE.length });
    const ends = [line.end, new FileEnd('here')];
    line.end = ends[1] ?? null;
    const second = await session.open();
    await until(() => state(first, large) && state(second, large));
    for (const end of ends) end?.connect(ana);
    await until(() => state(first, large)?.copies === 1 && state(second, large)?.copies === 1);
    for (const open of [first, second]) open.files.fetch(large);
    await until(() => state(first, large)?.here && state(second, large)?.here);
    const pieces = ana.sent.filter(({ kind }) => kind === 'piece');
    expect(pieces).toHaveLength(Math.ceil(LARGE.length / PIECE_SIZE));
  });

  test('count towards the limit by their real sizes, not by those that the meeting states', async () => {
    const session = await startTestSession();
    const { ana, large } = await otherComputer();
    const open = await session.open();
    await open.sync.share([RELAY]);
    // As much as a meeting may have, but for two megabytes, in a file that is said to be small.
    const size = MAX_MEETING_FILES - 2_000_000;
    await session.db.brought.put({ meeting: session.id, sha256: ELSEWHERE });
    await session.db.blobs.put({ sha256: ELSEWHERE, size, type: '', bytes: new Blob() });
    addAttachment(open.doc, newId, { name: 'film.mov', sha256: ELSEWHERE, size: 1 });
    addAttachment(open.doc, newId, { name: 'large.txt', sha256: large, size: LARGE.length });
    line.end?.connect(ana);
    await until(() => state(open, large)?.copies === 1);
    open.files.fetch(large);
    await until(() => state(open, large)?.problem);
    expect(state(open, large)?.problem).toContain('up to 500 MB');
  });

  test('that were asked for are still wanted after a restart, and who had them is remembered', async () => {
    const session = await startTestSession();
    const { ana, large } = await otherComputer();
    const open = await session.open();
    await open.sync.share([RELAY]);
    addAttachment(open.doc, newId, { name: 'large.txt', sha256: large, size: LARGE.length });
    line.end?.connect(ana);
    await until(() => state(open, large)?.copies === 1);
    line.end?.cutAll();
    open.files.fetch(large);
    expect(state(open, large)?.problem).toBe('Nobody with this file is online.');
    await open.dispose();

    const again = await session.open();
    await until(() => state(again, large));
    expect(state(again, large)).toMatchObject({ here: false, copies: 1, fetched: null });
    line.end?.connect(ana);
    await until(() => state(again, large)?.here);
  });
});

test('a file whose only copy is lost is reported and counts as not synced, until it is attached again', async () => {
  const session = await startTestSession();
  const first = await session.open();
  await first.sync.share([RELAY]);
  const { sha256 } = await session.library.shelf(session.id).put(SMALL, 'text/plain');
  addAttachment(first.doc, newId, { name: 'mine.txt', sha256, size: SMALL.length });
  addAttachment(first.doc, newId, { name: 'theirs.txt', sha256: ELSEWHERE, size: 1 });
  await until(() => state(first, sha256)?.here);
  await first.dispose();
  await session.db.blobs.clear();
  const open = await session.open();
  await until(() => state(open, sha256));
  expect([state(open, sha256)?.isLost, state(open, ELSEWHERE)?.isLost]).toEqual([true, undefined]);
  await until(() => open.sync.status.getState().unsentFiles === 1);

  const given = [new File(['other'], 'mine.txt'), new File([SMALL], 'renamed.txt')];
  expect((await attachAgain(open, session, given)).problems).toEqual([expect.stringContaining('mine.txt')]);
  await until(() => state(open, sha256)?.here);
  expect(state(open, sha256)?.isLost).toBeUndefined();
  expect(open.meeting.getState().attachments).toHaveLength(2);
});

test('a device that returns under a new id is not counted as two copies', async () => {
  const session = await startTestSession();
  const { ana, large } = await otherComputer();
  const key = `room:${session.id}` as const;
  const { settings } = session.library;
  const open = await session.open();
  await open.sync.share([RELAY]);
  addAttachment(open.doc, newId, { name: 'large.txt', sha256: large, size: LARGE.length });
  await settings.update(key, (kept) => ({ ...kept, fileCopies: { 'ana-before': [large] } }));
  await until(() => state(open, large)?.copies === 1);
  line.end?.connect(ana);
  await until(async () => Object.keys((await settings.get(key)).fileCopies).length === 2);
  expect(state(open, large)?.copies).toBe(1);
});
