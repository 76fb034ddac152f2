// Which database holds the library. Safe mode moves on to a new one and leaves the broken one as it is (safety/abandoned.ts).
import { DATABASE_NAME } from './library-db.ts';

const KEY = 'quorum.library';

export function libraryName(): string {
  try {
    return localStorage.getItem(KEY) ?? DATABASE_NAME;
  } catch {
    return DATABASE_NAME;
  }
}

/** Whether another window has moved on to a new database. */
export function isLibraryReplaced(name: string, { key, newValue }: StorageEvent): boolean {
  return key === KEY && newValue !== null && newValue !== name;
}

export function setLibraryName(name: string): void {
  localStorage.setItem(KEY, name);
}
