// Backups from a real library, through the shell's handlers, to real files and back.
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as Y from 'yjs';
import { expiredBackups } from '../../../electron/backups/rotation.ts';
import { diskWriter, saveFile } from '../../../electron/services/save-file.ts';
import { openSettings } from '../../../electron/services/settings-file.ts';
import {
  type Backups,
  backupTime,
  createBackups,
  scheduleBackups,
} from '../../../renderer/session/library/backups.ts';
import { PART_BYTES } from '../../../renderer/storage/backups/archive.ts';
import { backUpLibrary } from '../../../renderer/storage/backups/back-up.ts';
import { getBlob, putBlob } from '../../../renderer/storage/files/blobs.ts';
import { readSigningKeys } from '../../../renderer/storage/keys/signing-keys.ts';
import { unlockKeys } from '../../../renderer/storage/keys/unlock-keys.ts';
import type { LibraryDb } from '../../../renderer/storage/library-db.ts';
import { crc32 } from '../../../renderer/storage/log/checksum.ts';
import { compact } from '../../../renderer/storage/log/compaction.ts';
import { loadMeeting } from '../../../renderer/storage/log/load-meeting.ts';
import { createSettings } from '../../../renderer/storage/settings.ts';
import { listVersions, readVersion } from '../../../renderer/storage/versions/versions.ts';
import { createMeeting } from '../../../shared/doc/commands/meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { createSigner } from '../../../shared/relay/signing.ts';
import { testVault } from '../../doubles/keychain.ts';
import { flipBit, MEETING, newPlace, openTestDb, storedText, testClock, writeRows } from './test-db.ts';
import { exportOf, shellFolder } from './test-disk.ts';

const { now } = testClock();

async function setUp() {
  const root = mkdtempSync(join(tmpdir(), 'quorum backups '));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const settings = await openSettings(join(root, 'settings.json'), saveFile);
  await settings.change({ backupFolder: root });
  const chosen = { folder: root };
  const writer = { ...diskWriter };
  const folder = shellFolder(
    settings,
    { current: root, earlier: null },
    (path, bytes) => saveFile(path, bytes, writer),
    chosen,
  );
  const backupsOf = (db: LibraryDb, clock: () => number = now): Backups =>
    createBackups(db, folder, clock, () => 'copy');
  const [db, fresh] = [await openTestDb(), await openTestDb()];
  await db.meetings.add({ id: MEETING, createdAt: now(), deletedAt: null });
  const doc = await writeRows(db, ['a', 'b'], now);
  const files = (ending: string): string[] =>
    globSync(`*/*.${ending}`, { cwd: root }).map((name) => join(root, name));
  return {
    backupsOf,
    folder,
    root,
    chosen,
    writer,
    db,
    fresh,
    doc,
    files,
    backups: backupsOf(db),
    restorer: backupsOf(fresh),
  };
}

test('an empty library gets back text, versions, attachments and keys, and can be written on', async () => {
  const { db, fresh, doc, backups, restorer } = await setUp();
  for (const name of ['First', 'Second', 'Third']) {
    await compact(db, MEETING, { minRows: 1, keep: { why: 'named', name, by: 'Ines' } });
    await writeRows(db, [name, '.'], now, doc);
  }
  const content = new Uint8Array(PART_BYTES + 3).fill(7, PART_BYTES - 1);
  const { sha256 } = await putBlob(db, MEETING, content, 'image/png');
  const keys = [
    { key: `room:${MEETING}`, value: { room: { invite: { secret: new Uint8Array(32).fill(1) } } } },
    { key: 'identity.key', value: new Uint8Array(32).fill(2) },
  ];
  await db.settings.bulkPut(keys);
  await backups.run();

  expect(await restorer.restore(MEETING, now())).toEqual({ id: MEETING, lostFiles: 0 });
  await writeRows(fresh, ['later'], now, doc);
  expect(await storedText(fresh)).toBe('abFirst.Second.Third.later');
  expect((await loadMeeting(fresh, MEETING))?.damage).toBeNull();
  const named = (await listVersions(fresh, MEETING)).filter(({ why }) => why === 'named');
  expect(named.map(({ name }) => name)).toEqual(['Third', 'Second', 'First']);
  expect(String((await readVersion(fresh, named[1]?.id ?? '')).getText('t'))).toBe('abFirst.');
  expect(await getBlob(fresh, sha256)).toMatchObject({ size: content.length });
  expect(await fresh.settings.bulkGet(keys.map(({ key }) => key))).toEqual(keys);
});

test('a meeting that is still here is restored as an unshared copy', async () => {
  const { db, doc, backups } = await setUp();
  await db.settings.put({ key: `room:${MEETING}`, value: { room: {} } });
  await backups.run();
  await writeRows(db, ['c'], now, doc);
  const { id } = await backups.restore(MEETING, now());
  expect([await storedText(db), await storedText(db, id)]).toEqual(['abc', 'ab']);
  expect(await db.settings.get(`room:${id}`)).toBeUndefined();
});

test('a copy is named after its backup, and the original keeps its title', async () => {
  const { db, doc, backups } = await setUp();
  createMeeting(doc, { title: 'Board', timeZone: null, createdAt: now() });
  const bytes = Y.encodeStateAsUpdate(doc);
  await db.updates.add({ meeting: MEETING, at: now(), bytes, crc: crc32(bytes) });
  await compact(db, MEETING, { minRows: 1 });
  await backups.run();
  const { id, copyTitle } = await backups.restore(MEETING, now());
  const loaded = await Promise.all([MEETING, id].map((each) => loadMeeting(db, each)));
  expect(loaded.map((each) => each && readRecord(each.doc).meta.title)).toEqual(['Board', copyTitle]);
  expect(copyTitle).toMatch(/^Board \(backup of .*\d{4}.*\)$/);
});

test('the list says where a meeting is now', async () => {
  const { db, backups, restorer } = await setUp();
  await backups.run();
  await db.meetings.update(MEETING, { deletedAt: now() });
  const places = async () => [(await backups.list())[0]?.place, (await restorer.list())[0]?.place];
  expect(await places()).toEqual(['trash', 'missing']);
  await backups.run();
  expect(await places()).toEqual(['trash', 'deleted']);
  await restorer.restore(MEETING, now());
  expect(await places()).toEqual(['trash', 'present']);
});

test.each(['', 'Quorum Backups', `Quorum Backups/quorum-meeting-${MEETING}`])(
  'backups are found from the folder Documents/%s',
  async (below) => {
    const { root, chosen, backups, restorer } = await setUp();
    await backups.run();
    const name = `quorum-meeting-${MEETING}`;
    await cp(join(root, name), join(root, 'Documents', 'Quorum Backups', name), { recursive: true });
    chosen.folder = join(root, 'Documents', below);
    await restorer.folder?.choose('restore');
    expect(await restorer.restore(MEETING, now(), 'restore')).toMatchObject({ id: MEETING });
  },
);

test('only a change makes a new backup, and old ones rotate', async () => {
  const { db, doc, backups, files } = await setUp();
  await Promise.all([backups.run(), backups.run()]);
  expect(files('backup')).toHaveLength(1);
  for (const letter of 'cdef') {
    await writeRows(db, [letter], now, doc);
    await backups.run();
  }
  expect((await backups.list())[0]?.times).toEqual([now() + 4, now() + 3, now() + 2]);
});

test('rotation keeps the newest three and at most sixteen, and is stable', () => {
  fc.assert(
    fc.property(fc.uniqueArray(fc.nat(20_000), { maxLength: 200, size: 'max' }), (hours) => {
      const times = hours.map((hour) => hour * 3_600_000).sort((a, b) => b - a);
      const expired = expiredBackups(times);
      const kept = times.filter((time) => !expired.includes(time));
      expect(kept.slice(0, 3)).toEqual(times.slice(0, 3));
      expect(kept.length).toBeLessThanOrEqual(16);
      expect(expiredBackups(kept)).toEqual([]);
    }),
    { seed: 1 },
  );
});

test('a full disk, a bad write, a damaged meeting and a missing folder are reported', async () => {
  const { root, writer, db, doc, backups, files } = await setUp();
  await backups.run();
  const good = files('backup');
  await writeRows(db, ['c'], now, doc);
  writer.writeNew = () => Promise.reject(Object.assign(new Error(), { code: 'ENOSPC' }));
  await expect(backups.run()).rejects.toThrow('The disk is full');
  writer.writeNew = (path, bytes, mode) => diskWriter.writeNew(path, flipBit(bytes as Uint8Array), mode);
  await expect(backups.run()).rejects.toThrow('backup file is damaged');
  await db.updates.update(1, { crc: 0 });
  await expect(backups.run()).rejects.toThrow('Its data is damaged');
  expect(files('backup')).toEqual(good);
  rmSync(root, { recursive: true });
  await expect(backups.run()).rejects.toThrow('is missing');
});

test('a damaged backup adds nothing; a lost attachment is counted', async () => {
  const { db, fresh, backups, restorer, files } = await setUp();
  await putBlob(db, MEETING, new Uint8Array(5), 'image/png');
  await backups.run();
  const [path = ''] = files('backup');
  const whole = new Uint8Array(readFileSync(path));
  for (let at = 0; at < whole.length; at += 23) {
    for (const bytes of [flipBit(whole, at), whole.subarray(0, at)]) {
      writeFileSync(path, bytes);
      expect(await restorer.list()).toMatchObject([{ place: 'missing' }]);
      await expect(restorer.restore(MEETING, now())).rejects.toThrow('damaged');
    }
  }
  writeFileSync(path, whole);
  rmSync(files('part')[0] ?? '');
  expect(await restorer.restore(MEETING, now())).toMatchObject({ lostFiles: 1 });
  expect(await storedText(fresh)).toBe('ab');
});

test('automatic backups are on by default and can be switched off', async () => {
  const { backups } = await setUp();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const run = vi.fn(async () => {});
  const stop = scheduleBackups({ ...backups, run }, expect.unreachable);
  await vi.advanceTimersByTimeAsync(6 * 60_000);
  await backups.folder?.settings(false);
  await vi.advanceTimersByTimeAsync(60 * 60_000);
  stop();
  expect(run).toHaveBeenCalledTimes(2);
});

test.each([
  ['backups', 'the same', 1, true],
  ['backups', 'another', 2, false],
  ['backups', 'no', null, false],
  ['export', 'another', 2, true],
] as const)(
  'from %s, a new profile with %s keychain gets the meeting',
  async (target, _, password, getsKeys) => {
    const { backupsOf, files } = await setUp();
    const profile = async (keychain: number | null): Promise<LibraryDb> => {
      const vault = testVault(keychain);
      const db = await openTestDb({ ...newPlace(), vault });
      await unlockKeys(db, vault, expect.unreachable);
      return db;
    };
    const [db, fresh] = [await profile(1), await profile(password)];
    await db.meetings.add({ id: MEETING, createdAt: now(), deletedAt: null });
    await writeRows(db, ['minutes'], now);
    const keys = Object.entries({
      [`room:${MEETING}`]: { room: { invite: 'secret invite' } },
      'identity.key': 'secret seed',
    });
    const backups = backupsOf(db);
    // Each write encrypts anew, which is no change to back up.
    for (let round = 0; round < 2; round += 1) {
      for (const [key, value] of keys) await db.settings.put({ key, value: db.vault.encrypt(key, value) });
      await backups.run();
    }
    expect(files('backup').map((path) => readFileSync(path).includes('secret'))).toEqual([false]);

    const source = target === 'export' ? await backups.open(await exportOf(backups)) : target;
    expect((await backupsOf(fresh).restore(MEETING, now(), source)).lostKeys ?? false).toBe(!getsKeys);
    expect(await storedText(fresh)).toBe('minutes');
    for (const [key, value] of keys)
      expect(fresh.vault.open(key, (await fresh.settings.get(key))?.value)).toEqual(
        getsKeys ? value : undefined,
      );
    expect(JSON.stringify(await fresh.settings.toArray())).not.toContain('secret');
  },
);

test('rotation spares exports and the backups of another profile', async () => {
  const { db, fresh, doc, backups, restorer, files, folder } = await setUp();
  await db.settings.put({ key: 'identity', value: { device: 'old' } });
  await backups.run();
  // Releases before 0.10.0 exported into a folder.
  await backUpLibrary(db, folder, 'export', now());
  const before = files('backup');
  expect(before).toHaveLength(2);
  await fresh.settings.put({ key: 'identity', value: { device: 'new' } });
  await restorer.restore(MEETING, now());
  for (const letter of 'cdefg') {
    await writeRows(fresh, [letter], now, doc);
    await restorer.run();
  }
  expect(files('backup')).toEqual(expect.arrayContaining(before));
  expect(files('backup')).toHaveLength(5);
});

test('a profile that already shares gets the key, name and hosting of a backup, and passes them on', async () => {
  const { db, fresh, backups, restorer, backupsOf } = await setUp();
  const [old, present] = ['ab'.repeat(32), 'cd'.repeat(32)];
  const relays = ['ws://10.0.0.5:4718/signal'];
  const room = { invite: { owner: createSigner(Buffer.from(old, 'hex')).publicKey, relays } };
  await db.settings.bulkPut([
    { key: `room:${MEETING}`, value: { room } },
    { key: 'identity.key', value: old },
    { key: 'preferences', value: { name: 'Ines' } },
    { key: 'hosting.addresses', value: relays },
  ]);
  await backups.run();
  await fresh.settings.bulkPut([
    { key: 'room:other', value: { room: {} } },
    { key: 'identity.key', value: present },
  ]);
  expect(await restorer.restore(MEETING, now())).toMatchObject({ resumesHosting: true });
  expect(await readSigningKeys(fresh)).toEqual([present, old]);

  await restorer.run();
  const third = await openTestDb();
  await backupsOf(third).restore(MEETING, (await restorer.list())[0]?.times[0] ?? 0);
  const read = (['identity.key', 'preferences', 'hosting.restored'] as const).map(createSettings(third).get);
  expect(await Promise.all(read)).toMatchObject([old, { name: 'Ines' }, { [MEETING]: relays }]);
});

test('backups of one minute are told apart by their seconds', () => {
  const times = [now() + 10_000, now() + 20_000];
  expect(new Set(times.map((time) => backupTime(time, times))).size).toBe(2);
  expect(backupTime(now(), [now(), now() + 60_000])).toBe(backupTime(now()));
});

test('after a clock that was ahead is corrected, backups have their true dates and one a day is kept', async () => {
  const { db, doc, backups, backupsOf } = await setUp();
  const times = [400, 1, 2, 3, 4].map((days) => now() + days * 86_400_000);
  for (const time of times) {
    await writeRows(db, ['x'], now, doc);
    await backupsOf(db, () => time).run();
  }
  const [entry] = await backups.list();
  expect(entry?.times.map((time) => entry.madeAt?.[time] ?? time)).toEqual(times.toReversed());
});

test('a backup folder that may not be written to is reported with a next step', async () => {
  const { writer, backups } = await setUp();
  writer.writeNew = () => Promise.reject(Object.assign(new Error('denied'), { code: 'EACCES' }));
  await expect(backups.run()).rejects.toThrow('You don’t have permission. Choose another folder');
});
