// Serves dist/renderer on a loopback port through the relay itself, so that two browsers on this computer can meet: for
// `npm start` where Electron's binary is missing, and for the tests.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startRelay } from '../../electron/relay/server.ts';
import { openSqliteStore } from '../../electron/relay/store/sqlite.ts';
import { ROOT } from './project.ts';

export interface ServedApp {
  readonly url: string;
  close(): Promise<void>;
}

/** Port 0 takes any free one. Rejects with the system's error (`EADDRINUSE`) when `port` is taken. */
export async function serveApp(port: number, app = join(ROOT, 'dist', 'renderer')): Promise<ServedApp> {
  // The database lasts for one run. Browsers keep their meetings, and refill it at the next.
  const folder = mkdtempSync(join(tmpdir(), 'quorum-relay-'));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  const store = openSqliteStore(join(folder, 'relay.sqlite'));
  const relay = await startRelay({ host: '127.0.0.1', port, app, store }).catch((error: unknown) => {
    remove();
    throw error;
  });
  return { url: `http://127.0.0.1:${relay.port}/`, close: () => relay.close().then(remove) };
}
