// All that a browser stores for one origin: databases, private files and localStorage. Each can be made to fail.

import { Dexie } from 'dexie';
import { IDBObjectStore } from 'fake-indexeddb';
import { onTestFinished, vi } from 'vitest';
import { newPlace } from './test-db.ts';

export function testOrigin() {
  const { indexedDB, IDBKeyRange } = newPlace();
  const folders = new Map<string, Map<string, Uint8Array<ArrayBuffer>>>();
  /** `directory`, `localStorage`, or the name of a folder or a table. */
  const failing = new Set<string>();
  const check = (name: string): void => {
    if (failing.has(name)) throw new DOMException(`${name} fails`, 'UnknownError');
  };
  const missing = () => new DOMException('No such entry', 'NotFoundError');

  const getDirectoryHandle = async (folder: string, create?: object) => {
    const files = folders.get(folder) ?? (create && new Map());
    if (!files) throw missing();
    folders.set(folder, files);
    return {
      keys: () => [...files.keys()],
      removeEntry: async (name: string) => {
        check(folder);
        files.delete(name);
      },
      getFileHandle: async (name: string, creates?: object) => {
        if (!creates && !files.has(name)) throw missing();
        const write = async (bytes: Uint8Array<ArrayBuffer>) => {
          check(folder);
          files.set(name, bytes);
        };
        return {
          getFile: () => new Blob([files.get(name) ?? '']),
          createWritable: () => ({ write, close() {} }),
        };
      },
    };
  };
  const getDirectory = async () => {
    check('directory');
    return { getDirectoryHandle };
  };
  const storage = { getDirectory } as unknown as StorageManager;

  const entries: Record<string, string> = Object.create({
    getItem: (key: string) => (Object.hasOwn(entries, key) ? entries[key] : null),
    setItem: (key: string, value: string) => {
      check('localStorage');
      entries[key] = value;
    },
    removeItem: (key: string) => {
      check('localStorage');
      delete entries[key];
    },
  });
  vi.stubGlobal('localStorage', entries);
  vi.stubGlobal('window', Object.assign(new EventTarget(), { localStorage: entries }));
  vi.stubGlobal('navigator', { storage });

  for (const method of ['add', 'put', 'delete'] as const) {
    const write = IDBObjectStore.prototype[method];
    vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(function (
      this: IDBObjectStore,
      ...args: unknown[]
    ) {
      check(this.name);
      return Reflect.apply(write, this, args);
    });
  }
  onTestFinished(() => {
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
  });

  /** Names every table, file and entry whose bytes have the word, also in base64. */
  async function placesOf(word: string): Promise<string[]> {
    const all: [string, unknown][] = Object.entries(entries);
    for (const [folder, files] of folders) all.push([folder, [...files.values()]]);
    for (const { name = '' } of await indexedDB.databases()) {
      const db = await new Dexie(name, { indexedDB, IDBKeyRange }).open();
      for (const table of db.tables) all.push([`${name}/${table.name}`, await table.toArray()]);
      db.close();
    }
    return all.flatMap(([place, value]) => (textOf(value).includes(word) ? place : [])).sort();
  }

  return { place: { indexedDB, IDBKeyRange, storage }, entries, folders, failing, placesOf };
}

function textOf(value: unknown): string {
  if (ArrayBuffer.isView(value)) return Buffer.from(value as Uint8Array).toString('latin1');
  if (typeof value === 'string')
    return value + (value.match(/[\w+/]{16,}/g) ?? []).map((part) => Buffer.from(part, 'base64')).join();
  return typeof value === 'object' && value ? Object.values(value).map(textOf).join() : '';
}
