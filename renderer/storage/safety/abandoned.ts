// The libraries that this one has replaced after they were damaged (library-name.ts).

import { Dexie } from 'dexie';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { DatabasePlace } from '../library-db.ts';
import { dropJournals } from '../log/unload-journal.ts';
import { openCopyFolder } from './copy-folder.ts';

export interface AbandonedLibraries {
  /** The names of their databases that are still on this device. */
  databases(): Promise<readonly string[]>;
  /** Removes a meeting's safety copies and journals. Rejects instead if `isReplaced` says that this library has no copy. */
  removeCopies(id: MeetingId, isReplaced?: () => Promise<boolean>): Promise<void>;
  /** Deletes them with all their copies. */
  deleteAll(): Promise<void>;
}

/** Safe mode adds the time to the first name, and Recover adds this word to the last. */
const SUFFIXES = /(?:-\d{13})?(?:-recovered)*$/;

export function findAbandoned(
  current: string,
  { name: _, ...place }: DatabasePlace,
  storage: StorageManager | undefined,
): AbandonedLibraries {
  const first = current.replace(SUFFIXES, '');
  const earlier = namesBefore(current, first);

  async function databases(): Promise<readonly string[]> {
    if (earlier.length === 0) return [];
    // A browser may be unable to list a damaged database.
    const all = await (place.indexedDB ?? indexedDB).databases().then(
      (listed) => listed.map(({ name = '' }) => name),
      () => earlier,
    );
    return all.filter((name) => name !== current && name.replace(SUFFIXES, '') === first);
  }

  /** The browser may have deleted a database and left its copies. */
  const libraries = async (): Promise<ReadonlySet<string>> => new Set([...earlier, ...(await databases())]);

  return {
    databases,
    removeCopies: async (id, isReplaced = async () => true) => {
      for (const name of await libraries()) {
        const folder = await openCopyFolder(name, storage);
        if ((await folder?.names())?.includes(id) && !(await isReplaced()))
          throw new Error('The only safety copy is that of an abandoned library');
        await folder?.remove(id);
        dropJournals(name, id);
      }
    },
    deleteAll: async () => {
      for (const name of await libraries()) {
        const folder = await openCopyFolder(name, storage);
        for (const file of (await folder?.names()) ?? []) await folder?.remove(file);
        dropJournals(name);
        await new Dexie(name, place).delete();
      }
    },
  };
}

function namesBefore(name: string, first: string): readonly string[] {
  if (name === first) return [];
  const before = name.endsWith('-recovered') ? name.replace(/-recovered$/, '') : first;
  return [before, ...namesBefore(before, first)];
}
