import type { LibraryDb } from '../library-db.ts';
import { aloneWithCopies, type CopyFolder } from './copy-folder.ts';
import type { BackupReader } from './merge-copies.ts';

/**
 * Puts meetings into the database that only their copies know: it was lost. A browser that finds it damaged deletes it
 * and begins a new one without a word.
 */
export async function bringBack(db: LibraryDb, folder: CopyFolder, backups?: BackupReader): Promise<void> {
  // Looked at first without waiting for others: this is on the way to the first screen.
  if ((await findMissing(db, folder)).length === 0) return;
  const { mergeCopies } = await import('./merge-copies.ts');
  await aloneWithCopies(db.name, async () => mergeCopies(db, folder, await findMissing(db, folder), backups));
}

async function findMissing(db: LibraryDb, folder: CopyFolder): Promise<readonly string[]> {
  const known = new Set<string>(await db.meetings.toCollection().primaryKeys());
  return (await folder.names()).filter((name) => !known.has(name));
}
