import type { LibraryDb } from '../library-db.ts';
import { aloneWithCopies, type CopyFolder, openCopyFolder } from './copy-folder.ts';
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

export async function hasCopiesOf(database: string): Promise<boolean> {
  const folder = await openCopyFolder(database, navigator.storage);
  return folder !== null && (await folder.names()).length > 0;
}

/** Adds the safety copies of a database that does not open to the one that replaces it. */
export async function mergeCopiesOf(broken: string, db: LibraryDb, backups?: BackupReader): Promise<void> {
  const { mergeCopies } = await import('./merge-copies.ts');
  const folder = await openCopyFolder(broken, navigator.storage);
  if (folder) await mergeCopies(db, folder, await folder.names(), backups);
}

async function findMissing(db: LibraryDb, folder: CopyFolder): Promise<readonly string[]> {
  const known = new Set<string>(await db.meetings.toCollection().primaryKeys());
  return (await folder.names()).filter((name) => !known.has(name));
}
