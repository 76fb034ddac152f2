// Safety copies for a page on plain HTTP, which has no private file system. localStorage will not do: browsers write it to disk
// seconds or minutes later, so a crash would bring back a copy from before an erasure.

import { fromBase64 } from 'lib0/buffer';
import { decodeCopy, timeOfCopy } from '../copy-format.ts';
import type { CopyFolder } from '../folder-type.ts';
import { openDatabaseFolder } from './database-folder.ts';
import { openEntryFolder, type RequestFileSystem } from './entry-folder.ts';

/** A file with the time of the newest copy that was moved out of localStorage, where a crash can bring it back. */
const MOVED = '.moved';

export async function openPlainFolder(database: string, folderName: string): Promise<CopyFolder> {
  const request: RequestFileSystem | undefined = Reflect.get(globalThis, 'webkitRequestFileSystem');
  // Chromium loses all of an origin's databases together.
  const folder = request ? await openEntryFolder(request, folderName) : openDatabaseFolder(folderName);
  await moveOldCopies(`quorum:copy:${database}:`, folder);
  return {
    ...folder,
    tag: 'plain ',
    names: async () => (await folder.names()).filter((name) => name !== MOVED),
  };
}

/** Release 0.6 kept its copies in localStorage. */
async function moveOldCopies(prefix: string, folder: CopyFolder): Promise<void> {
  const keys = Object.keys(globalThis.localStorage ?? {}).filter((key) => key.startsWith(prefix));
  if (keys.length === 0) return;
  const entries = keys.map((key) => ({ name: key.slice(prefix.length), bytes: readOldCopy(key) }));
  const moved = Number(new TextDecoder().decode((await folder.read(MOVED)) ?? undefined)) || 0;
  let newest = moved;
  for (const { name, bytes } of entries) {
    const time = timeOf(bytes);
    if (bytes && time > moved && time > timeOf(await folder.read(name))) await folder.write(name, bytes);
    newest = Math.max(newest, time);
  }
  await folder.write(MOVED, new TextEncoder().encode(String(newest)));
  for (const key of keys) localStorage.removeItem(key);
}

function timeOf(bytes: Uint8Array<ArrayBuffer> | null): number {
  return timeOfCopy(bytes && decodeCopy(bytes));
}

/** An entry is a number, a space, and the bytes in base64. */
function readOldCopy(key: string): Uint8Array<ArrayBuffer> | null {
  try {
    return new Uint8Array(fromBase64(localStorage.getItem(key)?.split(' ')[1] ?? ''));
  } catch {
    return null;
  }
}
