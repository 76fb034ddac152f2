// For a browser that neither reads nor replaces its damaged database, as Firefox does when only a part of the file is bad.

import { LibraryDb } from '../../storage/library-db.ts';
import { libraryName, setLibraryName } from '../../storage/library-name.ts';
import { hasCopiesOf, mergeCopiesOf } from '../../storage/safety/bring-back.ts';

/** `detail` names the error and its causes. Only IndexedDB's errors of input and output point to a damaged file. */
export async function canReplaceLibrary(detail: string): Promise<boolean> {
  return /\b(?:UnknownError|NotReadableError):/.test(detail) && hasCopiesOf(libraryName());
}

/** Moves on to a new database, made from the safety copies. The page must then reload. */
export async function replaceLibrary(): Promise<void> {
  const broken = libraryName();
  // A crash can forget the new name. The next attempt then finds the same database, with all that was written since.
  const db = new LibraryDb({ name: `${broken}-recovered` });
  await mergeCopiesOf(broken, db).finally(() => db.close());
  setLibraryName(db.name);
}
