import { withLock } from '../window-lock.ts';
import { isWholeCopy } from './copy-format.ts';
import type { CopyFolder } from './folder-type.ts';
import { ifThere } from './if-there.ts';
import { openPlainFolder } from './plain-http/plain-folder.ts';

export type { CopyFolder };

/** What a worker can open a file as. */
interface SyncAccess {
  truncate(size: number): void;
  write(bytes: Uint8Array, options: { readonly at: number }): number;
  flush(): void;
  close(): void;
}

/** Chromium writes beside the file first. A crash leaves that behind, with text that a later erasure would miss. */
const isSwapFile = (name: string): boolean => name.endsWith('.crswap');

/**
 * In the file system that a browser keeps for each origin (WHATWG File System, 3), which the database is no part of.
 *
 * Safari before 26 can only overwrite a file in place. There a copy goes to a folder of spares first, so that one of the
 * two is whole whenever the writing is cut off.
 */
export async function openCopyFolder(
  database: string,
  storage: StorageManager | undefined,
): Promise<CopyFolder | null> {
  const folderName = `${database}-safety-copies`;
  if (!storage?.getDirectory)
    return globalThis.isSecureContext === false ? openPlainFolder(database, folderName) : null;
  const root = await storage.getDirectory();
  const folder = await root.getDirectoryHandle(folderName, { create: true });
  const sparesName = `${database}-safety-spares`;
  const spares = (): Promise<FileSystemDirectoryHandle | null> =>
    ifThere(root.getDirectoryHandle(sparesName));
  const removeSpare = async (name: string): Promise<unknown> => ifThere((await spares())?.removeEntry(name));
  const hasWhole = async (name: string): Promise<boolean> => isWholeCopy(await readFile(folder, name));
  return {
    names: async () => {
      const names: string[] = [];
      for await (const name of folder.keys()) names.push(name);
      // The swap file of a write that is still going on is locked, and stays.
      await Promise.allSettled(names.filter(isSwapFile).map((name) => folder.removeEntry(name)));
      return names.filter((name) => !isSwapFile(name));
    },
    read: async (name) => {
      const spare = await readFile(await spares(), name);
      return isWholeCopy(spare) && !(await hasWhole(name)) ? spare : readFile(folder, name);
    },
    write: async (name, bytes, stolen) => {
      const handle = await folder.getFileHandle(name, { create: true });
      if (typeof handle.createWritable === 'function') {
        // What is written takes the place of the file when it is closed, and not before.
        const file = await handle.createWritable();
        await file.write(bytes);
        if (stolen?.aborted) return file.abort();
        await file.close();
      } else {
        // Beside a copy that is not whole, the spare is the only good one and must stay.
        if (await hasWhole(name)) {
          const spareFolder = await root.getDirectoryHandle(sparesName, { create: true });
          await overwrite(await spareFolder.getFileHandle(name, { create: true }), bytes, stolen);
        }
        await overwrite(handle, bytes, stolen);
      }
      if (!stolen?.aborted) await removeSpare(name);
    },
    touch: async (name) => void (await folder.getFileHandle(name, { create: true })),
    remove: async (name) => {
      await removeSpare(name);
      await ifThere(folder.removeEntry(name));
    },
  };
}

async function readFile(
  folder: FileSystemDirectoryHandle | null,
  name: string,
): Promise<Uint8Array<ArrayBuffer> | null> {
  const handle = await ifThere(folder?.getFileHandle(name));
  return handle && new Uint8Array(await (await handle.getFile()).arrayBuffer());
}

async function overwrite(
  handle: FileSystemFileHandle,
  bytes: Uint8Array,
  stolen?: AbortSignal,
): Promise<void> {
  const inWorker = handle as FileSystemFileHandle & { createSyncAccessHandle(): Promise<SyncAccess> };
  const file = await inWorker.createSyncAccessHandle();
  try {
    if (stolen?.aborted) return;
    file.truncate(0);
    if (file.write(bytes, { at: 0 }) < bytes.length) throw new Error('A safety copy was written in part');
    file.flush();
  } finally {
    file.close();
  }
}

/** One at a time in all windows: an older copy must not take the place of a newer one, nor outlive its meeting. */
export function aloneWithCopies<T>(database: string, work: (stolen: AbortSignal) => Promise<T>): Promise<T> {
  return withLock(`quorum:copy:${database}`, work);
}
