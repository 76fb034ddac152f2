// One computer's database, safety copies and backups, with the ways in which they fail.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { IDBObjectStore } from 'fake-indexeddb';
import { onTestFinished, vi } from 'vitest';
import { listBackups, readBackup, writeBackup } from '../../../electron/backups/backup-files.ts';
import type { DefaultFolders } from '../../../electron/backups/default-folders.ts';
import { backupHandlers } from '../../../electron/ipc/backup-handlers.ts';
import { type SaveFile, saveFile } from '../../../electron/services/save-file.ts';
import type { SettingsFile } from '../../../electron/services/settings-file.ts';
import type { Backups } from '../../../renderer/session/library/backups.ts';
import { backUpLibrary } from '../../../renderer/storage/backups/back-up.ts';
import { LibraryDb } from '../../../renderer/storage/library-db.ts';
import { openCopyFolder } from '../../../renderer/storage/safety/copy-folder.ts';
import { copyMeetings } from '../../../renderer/storage/safety/copy-meetings.ts';
import type { Result } from '../../../shared/base/result.ts';
import type { BackupChannel, BackupFolder } from '../../../shared/ipc/backups.ts';
import { checkPayload } from '../../../shared/ipc/payload-checks.ts';
import { present } from '../../shared/doc/peers.ts';
import { newId } from '../session/test-session.ts';
import { newPlace } from './test-db.ts';

const full = new Set<string>();

function refuseFullDisks(): void {
  for (const method of ['add', 'put'] as const) {
    const write = IDBObjectStore.prototype[method];
    if (vi.isMockFunction(write)) continue;
    const spy = vi.spyOn(IDBObjectStore.prototype, method);
    spy.mockImplementation(function (this: IDBObjectStore, ...args) {
      if (full.has(this.transaction.db.name)) throw new DOMException('No space', 'QuotaExceededError');
      return Reflect.apply(write, this, args);
    });
    onTestFinished(() => spy.mockRestore());
  }
}

function privateFiles(files: Map<string, Uint8Array<ArrayBuffer>>): StorageManager {
  const missing = (): Promise<never> => Promise.reject(new DOMException('No such entry', 'NotFoundError'));
  const folder = {
    keys: () => files.keys(),
    removeEntry: async (name: string) => files.delete(name),
    getFileHandle: async (name: string, create?: object) => {
      if (create && !files.has(name)) files.set(name, new Uint8Array());
      if (!files.has(name)) return missing();
      const write = (bytes: Uint8Array<ArrayBuffer>) => files.set(name, bytes);
      return {
        getFile: () => new Blob([present(files.get(name))]),
        createWritable: () => ({ write, close: () => {} }),
      };
    },
  };
  const root = { getDirectoryHandle: async (_: string, create?: object) => (create ? folder : missing()) };
  return { getDirectory: async () => root } as unknown as StorageManager;
}

function unwrap<T>(result: Result<T, { readonly message: string }>): T {
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

/** The backup folder through the shell's handlers and their checks. Its dialogs answer with `chosen.folder`. */
export function shellFolder(
  settings: SettingsFile,
  defaults: DefaultFolders,
  save: SaveFile,
  chosen = { folder: '' },
): BackupFolder {
  const dialog = { showOpenDialog: async () => ({ filePaths: [chosen.folder] }) } as never;
  const handlers = backupHandlers(
    { dialog, windowOf: () => ({}) as never, saveFile: save },
    settings,
    defaults,
  );
  return Object.fromEntries(
    Object.entries(handlers).map(([channel, handler]) => [
      channel.replace('backup:', ''),
      async (payload: unknown) =>
        unwrap<unknown>(
          await handler(checkPayload(channel as BackupChannel, payload)?.payload as never, {} as never),
        ),
    ]),
  ) as unknown as BackupFolder;
}

/** The file that Export everything saves. */
export async function exportOf(backups: Backups): Promise<Blob> {
  const save = vi.fn(async (_: { readonly bytes: unknown }) => 'saved' as const);
  await backups.exportAll({ saveFile: save });
  return save.mock.calls[0]?.[0].bytes as Blob;
}

export function testDisk(now: () => number) {
  const root = mkdtempSync(join(tmpdir(), 'quorum-disk-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  refuseFullDisks();
  const copies = new Map<string, Uint8Array<ArrayBuffer>>();
  const backups = {
    list: (_) => listBackups(root),
    read: (entry) => readBackup(root, entry).then(unwrap),
    write: (entry) => writeBackup(root, entry, saveFile).then(unwrap),
  } as Partial<BackupFolder> as BackupFolder;
  // The test decides how old a safety copy is.
  const scheduleCopies = () => ({ changed: () => {}, added: () => {}, stop: () => {} });
  const place = { ...newPlace(), name: newId(), storage: privateFiles(copies), backups, scheduleCopies };
  const withDb = <T>(work: (db: LibraryDb) => Promise<T>): Promise<T> => {
    const db = new LibraryDb(place);
    return work(db).finally(() => db.close());
  };
  return {
    place,
    root,
    copies,
    withDb,
    copy: () =>
      withDb(async (db) => copyMeetings(db, present(await openCopyFolder(db.name, place.storage)), now())),
    backUp: () => withDb((db) => backUpLibrary(db, backups, 'backups', now())),
    setFull: (isFull: boolean): void => void (isFull ? full.add(place.name) : full.delete(place.name)),
    loseDatabase: (): Promise<unknown> =>
      new Promise((resolve) =>
        place.indexedDB.deleteDatabase(place.name).addEventListener('success', resolve),
      ),
  };
}
