// Relays that reach PostgreSQL through a real PgBouncer, with its default settings but for the pool mode.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { optionalTool } from '../../../build/scripts/tools.ts';
import { startRelay } from '../../../electron/relay/server.ts';
import type { Transaction } from '../../../electron/relay/store/database.ts';
import { openPostgresStore } from '../../../electron/relay/store/postgres.ts';
import { freePort } from '../../relay/support/free-port.ts';
import { closeClients, join as joinRoom, newRoom } from '../../relay/support/members.ts';
import { findPostgres, type Postgres, startPostgres } from './postgres-server.ts';
import { spawnRelay } from './relay-process.ts';

const programs = findPostgres();
const pgbouncer = optionalTool(['pgbouncer'], ['pgbouncer']);

describe.skipIf(programs === null || pgbouncer === null)('behind PgBouncer', () => {
  let postgres: Postgres;
  beforeAll(async () => {
    postgres = await startPostgres(programs ?? '');
  });
  afterAll(() => postgres.close());

  /** The pooled address of a new database. */
  async function pooledDatabase(mode: string): Promise<string> {
    const url = new URL(await postgres.createDatabase());
    const port = await freePort();
    const file = join(postgres.folder, `${mode}.ini`);
    const config = [
      '[databases]',
      `* = host=127.0.0.1 port=${url.port} user=quorum`,
      '[pgbouncer]',
      'listen_addr = 127.0.0.1',
      `listen_port = ${port}`,
      'unix_socket_dir =',
      'auth_type = any',
      `pool_mode = ${mode}`,
    ];
    writeFileSync(file, config.join('\n'));
    const child = spawn(pgbouncer ?? '', [...(process.getuid?.() === 0 ? ['--user', 'nobody'] : []), file]);
    const exited = once(child, 'exit');
    onTestFinished(async () => {
      child.kill('SIGKILL');
      await exited;
    });
    let log = '';
    child.stderr.on('data', (chunk) => {
      log += String(chunk);
    });
    await expect.poll(() => log).toContain('process up');
    url.port = String(port);
    return url.href;
  }

  test('in session mode, changes pass between two relays', async () => {
    const url = await pooledDatabase('session');
    const room = newRoom();
    const member = async () => {
      const store = await openPostgresStore(url);
      const relay = await startRelay({ host: '127.0.0.1', port: 0, app: null, store });
      onTestFinished(relay.close);
      return joinRoom(relay.port, room);
    };
    const [ana, ben] = [await member(), await member()];
    onTestFinished(closeClients);
    await ana.write('through the pooler');
    await expect.poll(() => ben.texts).toEqual(['through the pooler']);
  });

  test('a transaction that stays idle is still timed out', async () => {
    const store = await openPostgresStore(await pooledDatabase('session'));
    onTestFinished(store.close);
    const timeout = (transaction: Transaction) =>
      transaction.query("SELECT current_setting('idle_in_transaction_session_timeout') AS value");
    expect([await store.read(timeout), await store.write(timeout)].flat()).toEqual([
      { value: '15s' },
      { value: '15s' },
    ]);
  });

  test.each([
    ['transaction', /LISTEN.*session mode/],
    ['statement', /statement pooling mode/],
  ])('in %s mode, the relay refuses to start and says why', async (mode, reason) => {
    const outcome = await spawnRelay(['--no-app', '--database', await pooledDatabase(mode)]).then(
      (relay) => relay.stop().then(() => 'It started.'),
      String,
    );
    expect(outcome).toContain('ended with 4');
    expect(outcome).toMatch(reason);
  });
});
