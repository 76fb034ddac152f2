// Opens the database that the command line names, or the default one.

import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Database } from './database.ts';
import { IN_MEMORY, openSqliteStore } from './sqlite.ts';

export interface OpenedStore {
  readonly database: Database;
  /** One sentence for the administrator. Never contains a password. */
  readonly notice: string;
}

export function isPostgresUrl(location: string): boolean {
  return /^postgres(?:ql)?:\/\//.test(location);
}

/** In systemd's state directory, or else in the platform's folder for a user's application data. */
export function defaultDatabaseFile(): string {
  const { STATE_DIRECTORY, XDG_DATA_HOME, LOCALAPPDATA } = process.env;
  if (STATE_DIRECTORY) return join(STATE_DIRECTORY, 'relay.sqlite');
  const inHome = process.platform === 'darwin' ? 'Library/Application Support' : '.local/share';
  return join(XDG_DATA_HOME || LOCALAPPDATA || join(homedir(), inHome), 'quorum-relay', 'relay.sqlite');
}

/** Rejects if the database cannot be opened, except that a file in a folder that nobody named falls back to memory. */
export async function openStore(location: string | null): Promise<OpenedStore> {
  if (location === IN_MEMORY) return inMemory('');
  if (location !== null && isPostgresUrl(location)) {
    const { openPostgresStore } = await import('./postgres.ts');
    return {
      database: await openPostgresStore(location),
      notice: 'Encrypted changes are stored in PostgreSQL.',
    };
  }
  if (location?.includes('://')) throw new Error('expected a file name or a postgres:// address');
  let file = '';
  try {
    file = resolve(location ?? defaultDatabaseFile());
    return { database: openSqliteStore(file), notice: `Encrypted changes are stored in ${file}.` };
  } catch (error) {
    if (location !== null || process.env.STATE_DIRECTORY || existsSync(file))
      throw new Error(`${file}: ${(error as Error).message}`);
    return inMemory('There is no writable data folder (see --database). ');
  }
}

function inMemory(reason: string): OpenedStore {
  const notice = `${reason}Encrypted changes are kept in memory only; clients send them again after a restart.`;
  return { database: openSqliteStore(IN_MEMORY), notice };
}
