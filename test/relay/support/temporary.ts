import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folders: string[] = [];

/** A path with a space in it, in a new folder. */
export function temporaryDatabase(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum relay '));
  folders.push(folder);
  return join(folder, 'relay.sqlite');
}

export function removeTemporaryDatabases(): void {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
}

process.once('exit', removeTemporaryDatabases);
