// A folder in Chromium's older file system (File API: Directories and System), which needs no secure context.

import { uint32 } from 'lib0/random';
import type { CopyFolder } from '../folder-type.ts';
import { ifThere } from '../if-there.ts';

type Callbacks<T> = [done: (value: T) => void, failed: (error: unknown) => void];

export type RequestFileSystem = (type: number, size: number, ...then: Callbacks<FileSystem>) => void;

interface FileWriter {
  readonly error: DOMException | null;
  onwriteend: () => void;
  write(data: Blob): void;
}

interface WritableEntry extends FileSystemFileEntry {
  createWriter(...then: Callbacks<FileWriter>): void;
  moveTo(folder: FileSystemEntry, name: string, ...then: Callbacks<unknown>): void;
  remove(...then: Callbacks<void>): void;
}

/** The kind of storage that IndexedDB has too. */
const TEMPORARY = 0;
/** A file is written as `TIME-RANDOM.part`, and then renamed. */
const PART = '.part';
/** A younger part may be another window's write. */
const ABANDONED_MS = 60_000;

export async function openEntryFolder(request: RequestFileSystem, folderName: string): Promise<CopyFolder> {
  const { root } = await new Promise<FileSystem>((...then) => request(TEMPORARY, 0, ...then));
  const folder = (await new Promise<FileSystemEntry>((...then) =>
    root.getDirectory(folderName, { create: true }, ...then),
  )) as FileSystemDirectoryEntry;

  const entryOf = (name: string, create = false): Promise<WritableEntry> =>
    new Promise<FileSystemEntry>((...then) =>
      folder.getFile(name, { create }, ...then),
    ) as Promise<WritableEntry>;

  async function remove(name: string): Promise<void> {
    await ifThere(entryOf(name).then((entry) => new Promise<void>((...then) => entry.remove(...then))));
  }

  return {
    names: async () => {
      const names = await listNames(folder);
      await Promise.allSettled(names.filter(isAbandoned).map(remove));
      return names.filter((name) => !name.endsWith(PART));
    },
    read: async (name) => {
      const entry = await ifThere(entryOf(name));
      const file = entry && (await new Promise<File>((...then) => entry.file(...then)));
      return file && new Uint8Array(await file.arrayBuffer());
    },
    write: async (name, bytes) => {
      const part = await entryOf(`${Date.now()}-${uint32()}${PART}`, true);
      try {
        await fill(part, bytes);
        await new Promise((...then) => part.moveTo(folder, name, ...then));
      } catch (error) {
        await remove(part.name);
        throw error;
      }
    },
    remove,
  };
}

function isAbandoned(name: string): boolean {
  return name.endsWith(PART) && Math.abs(Date.now() - Number.parseInt(name, 10)) > ABANDONED_MS;
}

async function listNames(folder: FileSystemDirectoryEntry): Promise<string[]> {
  const reader = folder.createReader();
  const names: string[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((...then) => reader.readEntries(...then));
    if (batch.length === 0) return names;
    names.push(...batch.map(({ name }) => name));
  }
}

async function fill(entry: WritableEntry, bytes: Uint8Array<ArrayBuffer>): Promise<void> {
  const writer = await new Promise<FileWriter>((...then) => entry.createWriter(...then));
  await new Promise<void>((resolve) => {
    writer.onwriteend = resolve;
    writer.write(new Blob([bytes]));
  });
  if (writer.error) throw writer.error;
}
