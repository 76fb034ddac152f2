// The default backup folder moves from Documents to the home directory. Both are in a temporary folder here.
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeBackup } from '../../../electron/backups/backup-files.ts';
import { defaultFolders } from '../../../electron/backups/default-folders.ts';
import { type SaveFile, saveFile } from '../../../electron/services/save-file.ts';
import { openSettings } from '../../../electron/services/settings-file.ts';
import { type Backups, createBackups } from '../../../renderer/session/library/backups.ts';
import { getBlob, putBlob } from '../../../renderer/storage/files/blobs.ts';
import type { LibraryDb } from '../../../renderer/storage/library-db.ts';
import { MEETING, openTestDb, storedText, testClock, writeRows } from './test-db.ts';
import { shellFolder } from './test-disk.ts';

const { now } = testClock();

/** A computer on which an earlier release has backed up one meeting with an attachment to Documents. */
async function setUp() {
  const home = mkdtempSync(join(tmpdir(), 'quorum home '));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const paths = { home, documents: join(home, 'Documents'), userData: home };
  const [old, current] = [join(paths.documents, 'Quorum Backups'), join(home, 'Quorum Backups')];
  const settings = await openSettings(join(home, 'settings.json'), saveFile);
  const start = (
    db: LibraryDb,
    save: SaveFile = saveFile,
    folders = defaultFolders({ getPath: (name) => paths[name] }, []),
  ): Backups => createBackups(db, shellFolder(settings, folders, save), now, () => 'copy');
  const profile = async (device: string): Promise<LibraryDb> => {
    const db = await openTestDb();
    await db.settings.put({ key: 'identity', value: { device } });
    return db;
  };
  const db = await profile('mine');
  await db.meetings.add({ id: MEETING, createdAt: now(), deletedAt: null });
  await writeRows(db, ['secret'], now);
  const { sha256 } = await putBlob(db, MEETING, new Uint8Array([1, 2, 3]), 'image/png');
  await start(db, saveFile, { current: old, earlier: null }).run();
  return { db, old, current, settings, start, profile, sha256 };
}

const contents = (folder: string): Record<string, string> =>
  Object.fromEntries(
    globSync('*/*', { cwd: folder }).map((name) => [name, readFileSync(join(folder, name), 'hex')]),
  );

test('this device’s backups leave Documents for the home directory, which is said once', async () => {
  const { db, old, current, start, profile, sha256 } = await setUp();
  const before = contents(old);
  expect(Object.keys(before)).toHaveLength(2);
  expect(await start(db).leaveDocuments()).toBe(current);
  expect([contents(current), existsSync(old)]).toEqual([before, false]);
  expect(await start(db).leaveDocuments()).toBeNull();
  const fresh = await profile('new');
  await start(fresh).restore(MEETING, now());
  expect([await storedText(fresh), (await getBlob(fresh, sha256))?.size]).toEqual(['secret', 3]);
});

test('the backups of another computer stay in Documents, with their attachments', async () => {
  const { db, old, current, start } = await setUp();
  const label = { title: '', state: '', deleted: false, device: 'other' };
  await writeBackup(old, { meeting: MEETING, name: '1.backup', label, bytes: new Uint8Array(1) }, saveFile);
  await start(db).run();
  const names = (folder: string) =>
    Object.keys(contents(folder))
      .map((name) => /\d+\.\w+$/.exec(name)?.[0])
      .sort();
  expect(names(old)).toEqual(['0.part', '1.backup']);
  expect(names(current)).toEqual(['0.part', `${now()}.backup`]);
});

test('a copy that reads back wrong deletes nothing, and the next start completes the move', async () => {
  const { db, old, current, start } = await setUp();
  const before = contents(old);
  const spoil: SaveFile = (path, bytes) =>
    saveFile(path, path.endsWith('.backup') ? new Uint8Array(9) : bytes);
  expect(await start(db, spoil).leaveDocuments()).toBeNull();
  expect(contents(old)).toEqual(before);
  expect(await start(db).leaveDocuments()).toBe(current);
  expect(contents(current)).toEqual(before);
});

test('a folder that the user chose is left alone, also in Documents', async () => {
  const { db, old, current, settings, start } = await setUp();
  const before = contents(old);
  await settings.change({ backupFolder: old });
  await start(db).run();
  expect([contents(old), existsSync(current)]).toEqual([before, false]);
});

test('a new folder that is a link to the old one loses no backup', async () => {
  const { db, old, current, start } = await setUp();
  const before = contents(old);
  symlinkSync(old, current, 'junction');
  await start(db).leaveDocuments();
  expect(contents(old)).toEqual(before);
});

test.each([false, true])(
  'a new profile is offered what the lost one left in Documents (new folder: %s)',
  async (exists) => {
    const { current, start, profile } = await setUp();
    if (exists) mkdirSync(current);
    const fresh = await profile('new');
    const [entry, ...others] = await start(fresh).list();
    await start(fresh).restore(MEETING, now(), entry?.source);
    expect([await storedText(fresh), others]).toEqual(['secret', []]);
  },
);

test('a second profile keeps its backups to itself, and never asks for the home directory', () => {
  const getPath = (name: string): string => (name === 'userData' ? 'profile' : expect.unreachable());
  expect(defaultFolders({ getPath }, ['--user-data-dir=profile'])).toEqual({
    current: join('profile', 'Quorum Backups'),
    earlier: null,
  });
});
