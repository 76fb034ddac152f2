// Which database holds the library. Safe mode moves on to a new one and leaves the broken one as it is.
import { DATABASE_NAME } from './library-db.ts';

const KEY = 'quorum.library';

export function libraryName(): string {
  return localStorage.getItem(KEY) ?? DATABASE_NAME;
}

export function setLibraryName(name: string): void {
  localStorage.setItem(KEY, name);
}
