// The private file system of Safari before 26, whose files have no `createWritable`.
import { expect, test } from 'vitest';
import { type CopyFolder, openCopyFolder } from '../../../../renderer/storage/safety/copy-folder.ts';
import { encodeCopy, type SafetyCopy } from '../../../../renderer/storage/safety/copy-format.ts';
import { present } from '../../../shared/doc/peers.ts';

interface Disk {
  readonly files: Map<string, Uint8Array<ArrayBuffer>>;
  /** The write after these is cut off half-way. */
  writesLeft: number;
}

const NOT_FOUND = new DOMException('', 'NotFoundError');
const copyOf = (byte: number): Uint8Array<ArrayBuffer> =>
  encodeCopy({ update: new Uint8Array(40).fill(byte) } as SafetyCopy);

function fileAt(disk: Disk, path: string): object {
  return {
    getFile: async () => new Blob([disk.files.get(path) ?? '']),
    createSyncAccessHandle: async () => ({
      truncate: () => disk.files.set(path, new Uint8Array()),
      write: (bytes: Uint8Array) => {
        const length = disk.writesLeft-- > 0 ? bytes.length : bytes.length >> 1;
        disk.files.set(path, bytes.slice(0, length));
        return length;
      },
      flush: () => {},
      close: () => {},
    }),
  };
}

async function openOnSafari(): Promise<{ disk: Disk; folder: CopyFolder }> {
  const disk: Disk = { files: new Map(), writesLeft: Number.POSITIVE_INFINITY };
  const getDirectoryHandle = async (folder: string): Promise<object> => ({
    getFileHandle: async (name: string, options?: FileSystemGetFileOptions) => {
      if (!options?.create && !disk.files.has(`${folder}/${name}`)) throw NOT_FOUND;
      return fileAt(disk, `${folder}/${name}`);
    },
    removeEntry: async (name: string) => {
      if (!disk.files.delete(`${folder}/${name}`)) throw NOT_FOUND;
    },
  });
  const storage = { getDirectory: async () => ({ getDirectoryHandle }) } as unknown as StorageManager;
  return { disk, folder: present(await openCopyFolder('quorum', storage)) };
}

test('a copy is written, replaced and removed, and leaves nothing behind', async () => {
  const { disk, folder } = await openOnSafari();
  await folder.write('spring', copyOf(1));
  await folder.write('spring', copyOf(2));
  expect(await folder.read('spring')).toEqual(copyOf(2));
  expect(disk.files.size).toBe(1);
  await folder.remove('spring');
  expect(disk.files.size).toBe(0);
});

test.each([
  { writes: 0, survivor: 1 },
  { writes: 1, survivor: 2 },
])(
  'cut off after $writes writes, and again at the next try, a whole copy remains',
  async ({ writes, survivor }) => {
    const { disk, folder } = await openOnSafari();
    await folder.write('spring', copyOf(1));
    disk.writesLeft = writes;
    for (const byte of [2, 3]) {
      await expect(folder.write('spring', copyOf(byte))).rejects.toThrow('in part');
      expect(await folder.read('spring')).toEqual(copyOf(survivor));
    }
  },
);
