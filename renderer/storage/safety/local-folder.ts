// Safety copies in localStorage, for a page on plain HTTP, which has no file system. The oldest give way when space runs out.

import { fromBase64, toBase64 } from 'lib0/buffer';
import type { CopyFolder } from './folder-type.ts';

/** Safari allows about 2.5 million characters. The rest is left for the unload journal and for drafts. */
export const MAX_CHARACTERS = 1_500_000;

export function openLocalFolder(database: string): CopyFolder {
  const prefix = `quorum:copy:${database}:`;
  const keys = (): string[] => Object.keys(localStorage).filter((key) => key.startsWith(prefix));

  const remove = async (name: string): Promise<void> => localStorage.removeItem(prefix + name);

  /**
   * An entry is a number that counts the writes, a space, and the bytes in base64. It is replaced in one step, because the page
   * can close between two. The previous copy may hold erased text, so it goes even if this one does not fit.
   */
  async function write(name: string, bytes: Uint8Array): Promise<void> {
    const text = toBase64(bytes);
    let free = MAX_CHARACTERS - text.length;
    if (free < 0) return remove(name);
    const newestFirst = keys()
      .filter((key) => key !== prefix + name)
      .map((key) => {
        const entry = localStorage.getItem(key) ?? '';
        return { key, size: entry.length, count: Number.parseInt(entry, 10) || 0 };
      })
      .sort((a, b) => b.count - a.count);
    for (const { key, size } of newestFirst) {
      if (size > free) localStorage.removeItem(key);
      else free -= size;
    }
    try {
      localStorage.setItem(prefix + name, `${(newestFirst[0]?.count ?? 0) + 1} ${text}`);
    } catch (error) {
      await remove(name);
      throw error;
    }
  }

  return {
    isLocal: true,
    names: async () => keys().map((key) => key.slice(prefix.length)),
    read: async (name) => {
      const text = localStorage.getItem(prefix + name)?.split(' ')[1];
      try {
        return text ? new Uint8Array(fromBase64(text)) : null;
      } catch {
        return null;
      }
    },
    write,
    remove,
  };
}
