import { join as joinPath } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';
import { openPostgresStore } from '../../../electron/relay/store/postgres.ts';
import { conformanceTests } from '../../relay/support/conformance.ts';
import { join, newRoom } from '../../relay/support/members.ts';
import { startLoad } from './load.ts';
import { findPostgres, type Postgres, startPostgres } from './postgres-server.ts';
import { type StartedRelay, spawnRelay } from './relay-process.ts';

const programs = findPostgres();

describe.skipIf(programs === null)('two relays on one PostgreSQL', () => {
  let postgres: Postgres;
  const processes: StartedRelay[] = [];
  beforeAll(async () => {
    postgres = await startPostgres(programs ?? '');
  });
  afterEach(() => Promise.all(processes.splice(0).map((relay) => relay.stop())));
  afterAll(() => postgres.close());

  /** The bundle, as the container and the service run it. */
  const spawn = async (url: string): Promise<StartedRelay> => {
    const relay = await spawnRelay(['--no-app', '--database', url], joinPath(ROOT, 'dist/electron/relay.js'));
    processes.push(relay);
    return relay;
  };

  conformanceTests(async () => {
    const url = await postgres.createDatabase();
    return Promise.all([openPostgresStore(url), openPostgresStore(url)]);
  });

  test('lose no acknowledged record when PostgreSQL crashes and then one relay is killed', async ({
    signal,
  }) => {
    const url = await postgres.createDatabase();
    const [a, b] = await Promise.all([spawn(url), spawn(url)]);
    const readiness = () =>
      Promise.all([a, b].map(async ({ port }) => (await fetch(`http://127.0.0.1:${port}/ready`)).status));
    const load = await startLoad([a.port, a.port, b.port, b.port], signal);
    await load.progress(100);
    await postgres.crash();
    await expect.poll(readiness).toEqual([503, 503]);
    await postgres.start();
    await expect.poll(readiness).toEqual([200, 200]);
    await load.progress(200);
    a.child.kill('SIGKILL');
    await load.progress(100);
    await load.verify(b.port);
  });

  test('a restored dump resets the clients that are ahead of it', async () => {
    const [url, restored] = [await postgres.createDatabase(), await postgres.createDatabase()];
    const room = newRoom();
    const member = await join((await spawn(url)).port, room);
    await member.write('in the backup');
    await postgres.run('pg_dump', '--format=custom', '--file=dump', url);
    await member.write('after the backup');
    await postgres.run('pg_restore', `--dbname=${restored}`, 'dump');
    const returned = await join((await spawn(restored)).port, room, { cursor: member.cursor });
    expect(returned).toMatchObject({ texts: ['in the backup'], events: ['reset', 'writer'] });
  });

  test('a wrong address ends with 4, and its password is not printed', async () => {
    const url = `${await postgres.createDatabase()}x`.replace('quorum@', 'quorum:hunter2@');
    await expect(spawn(url)).rejects.toThrow(
      /^The relay ended with 4: relay: Cannot open the database: database "\w+" does not exist\n$/,
    );
  });
});

test.skipIf(programs === null)(
  'a provider’s own certificate authority is trusted once the address names it',
  async () => {
    const postgres = await startPostgres(programs ?? '');
    onTestFinished(postgres.close);
    const url = (await postgres.createDatabase()).replace('quorum@', 'quorum:hunter2@');
    const authority = `sslrootcert=${await postgres.requireTls('hunter2')}`;
    await expect(openPostgresStore(url)).rejects.toThrow('no encryption');
    await expect(openPostgresStore(`${url}?sslrootcert=system`)).rejects.toThrow('unknown authority');
    for (const mode of ['require', 'verify-full']) {
      await expect(openPostgresStore(`${url}?sslmode=${mode}`)).rejects.toThrow('sslrootcert=FILE');
      const store = await openPostgresStore(`${url}?sslmode=${mode}&${authority}`);
      const own = 'SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()';
      expect(await store.read(({ query }) => query(own)).finally(store.close)).toEqual([{ ssl: true }]);
    }
    const otherName = url.replace('127.0.0.1', 'localhost');
    await expect(openPostgresStore(`${otherName}?sslmode=verify-full&${authority}`)).rejects.toThrow(
      'does not match',
    );
  },
);
