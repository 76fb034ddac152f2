import { expect } from 'vitest';
import * as Y from 'yjs';
import { openCopyFolder } from '../../../../renderer/storage/safety/copy-folder.ts';
import { decodeCopy } from '../../../../renderer/storage/safety/copy-format.ts';
import { copyMeetings, copyUnderLock } from '../../../../renderer/storage/safety/copy-meetings.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { present } from '../../../shared/doc/peers.ts';
import { testWithLocks } from '../../../support/web-locks.ts';
import { MEETING, openTestDb, openTestMeeting, writeRows } from '../test-db.ts';

/** Freezes a window at one step of writing, while another takes its lock and copies more. Returns each copy's number of letters. */
async function copiesAfterFreezeAt(frozenStep: string): Promise<number[]> {
  const db = await openTestDb();
  await openTestMeeting(db);
  await writeRows(db, ['one'], () => 1 as Instant);
  const copies: Uint8Array<ArrayBuffer>[] = [];
  let hasFrozen = false;
  const reach = async (step: string): Promise<void> => {
    if (step !== frozenStep || hasFrozen) return;
    hasFrozen = true;
    await writeRows(db, ['two'], () => 2 as Instant);
    await navigator.locks.request(`quorum:copy:${db.name}`, { steal: true }, () => copyMeetings(db, folder));
  };
  const createWritable = () => {
    let written = new Uint8Array();
    return {
      write: (bytes: Uint8Array<ArrayBuffer>) => {
        written = bytes;
        return reach('write');
      },
      close: () => reach('close').then(() => copies.push(written)),
      abort: () => {},
    };
  };
  const directory = {
    keys: () => (copies.length > 0 ? [MEETING] : []),
    getFileHandle: () => reach('open').then(() => ({ createWritable })),
    removeEntry: () => {},
  };
  const storage = { getDirectory: () => ({ getDirectoryHandle: () => directory }) };
  const folder = present(await openCopyFolder(db.name, storage as unknown as StorageManager));
  await copyUnderLock(db, folder, 3);
  return copies.map((bytes) =>
    Y.decodeUpdate(present(decodeCopy(bytes)?.update)).structs.reduce((sum, { length }) => sum + length, 0),
  );
}

testWithLocks.each(['open', 'write'])(
  'a window that wakes at %s does not overwrite a newer safety copy',
  async (step) => {
    expect(new Set(await copiesAfterFreezeAt(step))).toEqual(new Set([6]));
  },
);

testWithLocks('an old safety copy that was already being stored is replaced at once', async () => {
  expect(await copiesAfterFreezeAt('close')).toEqual([6, 3, 6]);
});
