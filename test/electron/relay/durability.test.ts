// The relay on SQLite: killed, restored from a backup, out of space, and without a folder. QUORUM_KILLS=50 for the long run.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join as joinPath } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';
import { startRelay } from '../../../electron/relay/server.ts';
import { openSqliteStore } from '../../../electron/relay/store/sqlite.ts';
import { fail } from '../../../shared/base/result.ts';
import { closeClients, join, newRoom } from '../../relay/support/members.ts';
import { removeTemporaryDatabases, temporaryDatabase } from '../../relay/support/temporary.ts';
import { startLoad } from './load.ts';
import { type StartedRelay, spawnRelay } from './relay-process.ts';

const KILLS = Number(process.env.QUORUM_KILLS ?? 5);
const BUNDLE = joinPath(ROOT, 'dist/electron/relay.js');
const DEFAULT_DATABASE = { QUORUM_RELAY_DATABASE: '', STATE_DIRECTORY: '' };
let relay: StartedRelay | undefined;

afterEach(async () => {
  closeClients();
  await relay?.stop();
  removeTemporaryDatabases();
});

function spawn(file: string, port: number = 0): Promise<StartedRelay> {
  return spawnRelay(['--no-app', '--database', file, '--port', String(port)], BUNDLE);
}

test(`no acknowledged record is lost in ${KILLS} SIGKILLs under load`, { timeout: 280_000 }, async ({
  signal,
}) => {
  const file = temporaryDatabase();
  relay = await spawn(file);
  const { port } = relay;
  const load = await startLoad([port, port, port, port], signal);
  for (let kill = 0; kill < KILLS; kill += 1) {
    await load.progress(50 + ((kill * 37) % 100));
    relay.child.kill('SIGKILL');
    await relay.exited;
    relay = await spawn(file, port);
  }
  await load.progress(50);
  await load.verify(port);
});

test('after a restore, a client notices the loss though the log has grown past its cursor, and renews the policy', async () => {
  const [file, backup] = [temporaryDatabase(), temporaryDatabase()];
  const backUp = () => spawnSync(process.execPath, [BUNDLE, '--database', file, '--backup', backup]).status;
  relay = await spawn(file);
  const room = newRoom();
  const member = await join(relay.port, room);
  await member.write('kept');
  expect([backUp(), backUp()]).toEqual([0, 4]);
  for (const text of ['lost', 'same']) await member.write(text);
  const policy = room.revise({ readers: [] });
  await member.subscription.setPolicy(policy);
  member.client.close();
  await relay.stop();
  // The log has the two lines of the start, and nothing about rooms or records.
  expect(relay.said().trim().split('\n')).toHaveLength(2);

  renameSync(backup, file);
  relay = await spawn(file);
  const other = await join(relay.port, room);
  // The cursor points at an identical record in the same position. Only the hash chain differs.
  for (const text of ['new', 'same', 'more']) await other.write(text);
  const returned = await join(relay.port, room, { cursor: member.cursor, policy });
  expect(returned).toMatchObject({ events: ['reset', 'writer'], texts: ['kept', 'new', 'same', 'more'] });
  expect((await join(relay.port, room, { signer: room.reader })).events).toEqual(['policy 2', 'forbidden']);
});

test('out of space, it refuses writes, serves reads, and recovers', async () => {
  const store = openSqliteStore(temporaryDatabase());
  const { port, close } = await startRelay({ host: '127.0.0.1', port: 0, app: null, store });
  onTestFinished(close);
  const room = newRoom();
  const member = await join(port, room);
  await member.write('before');
  // Gives the same error as a full disk.
  await store.write((tx) => tx.query('PRAGMA max_page_count = 20'));
  const large = 'x'.repeat(200_000);
  const [refused, reader] = await Promise.all([member.write(large), join(port, room)]);
  expect([refused, reader.texts]).toEqual([fail('storage-full'), ['before']]);
  await store.write((tx) => tx.query('PRAGMA max_page_count = 1000'));
  expect((await member.write(large)).ok).toBe(true);
  expect(member.cursor.seq).toBe(2);
});

test('by default it stores in the data folder, and tells clients its quotas', async () => {
  const folder = dirname(temporaryDatabase());
  relay = await spawnRelay(['--max-meeting-size', '2', '--retention-days', '0'], BUNDLE, {
    ...DEFAULT_DATABASE,
    XDG_DATA_HOME: folder,
  });
  const { client } = await join(relay.port, newRoom());
  expect(client.status).toMatchObject({ info: { durable: true, roomQuotaBytes: 2 ** 21, retentionDays: 0 } });
  expect(existsSync(joinPath(folder, 'quorum-relay', 'relay.sqlite'))).toBe(true);
});

test('without a writable folder it runs from memory, and says so to both sides', async () => {
  const notAFolder = temporaryDatabase();
  writeFileSync(notAFolder, '');
  relay = await spawnRelay([], BUNDLE, { ...DEFAULT_DATABASE, XDG_DATA_HOME: notAFolder });
  const member = await join(relay.port, newRoom());
  expect((await member.write('one')).ok).toBe(true);
  expect(member.client.status).toMatchObject({ info: { durable: false } });
  expect(relay.said()).toContain('no writable data folder');
});

test('a state directory that cannot be written ends it with 4', async () => {
  const notAFolder = temporaryDatabase();
  writeFileSync(notAFolder, '');
  const starting = spawnRelay([], BUNDLE, { ...DEFAULT_DATABASE, STATE_DIRECTORY: notAFolder });
  await expect(starting).rejects.toThrow(/ended with 4: .*Cannot open the database/);
});

test('refuses a file that is no database, and one from a newer version', async () => {
  const [text, newer] = [temporaryDatabase(), temporaryDatabase()];
  writeFileSync(text, 'my notes');
  await expect(spawn(text)).rejects.toThrow(/ended with 4: .*not a database/);
  expect(readFileSync(text, 'utf8')).toBe('my notes');
  await openSqliteStore(newer).close();
  const db = new DatabaseSync(newer);
  db.exec('UPDATE quorum_meta SET version = 2');
  db.close();
  await expect(spawn(newer)).rejects.toThrow(/ended with 4: .*newer version/);
});
