// Which PostgreSQL addresses the relay accepts. No test here opens a connection.
import tls from 'node:tls';
import pg from 'pg';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openPostgresStore } from '../../../electron/relay/store/postgres.ts';

beforeEach(() => {
  vi.spyOn(pg.Client.prototype, 'connect').mockImplementation(() => Promise.reject(new Error('accepted')));
  for (const name of ['PGHOST', 'PGPASSWORD', 'PGSSLMODE']) vi.stubEnv(name, undefined);
  vi.stubEnv('PGPASSFILE', `${import.meta.filename}.missing`);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

type Case = [address: string, environment: Record<string, string>];

function open(...[address, environment]: Case): Promise<string> {
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  return openPostgresStore(address).then(String, (error: Error) => error.message);
}

test.each<Case>([
  ['postgres://u:hunter2@db.invalid/q', {}],
  ['postgresql://u:hunter2@192.0.2.1:5433/q', {}],
  ['postgres://u:hunter2@[2001:db8::1]/q', {}],
  ['postgres://u:hunter2@127.0.0.1.invalid/q', {}],
  ['postgres://u:hunter2@localhost/q?host=db.invalid', {}],
  ['postgres://u@db.invalid/q?password=hunter2', {}],
  ['postgres://u:hunter2@/q', { PGHOST: 'db.invalid' }],
  ['postgres://u:hunter2@db.invalid/q', { PGSSLMODE: 'allow' }],
  ['postgres://u@db.invalid/q', { PGPASSWORD: 'hunter2' }],
  ['postgres://u@db.invalid/q', { PGPASSFILE: import.meta.filename }],
])(
  '%s with %j is refused before connecting, because its password would travel without TLS',
  async (...given) => {
    const message = await open(...given);
    expect(message).toMatch(/without TLS.*sslmode=verify-full.*sslmode=disable/);
    expect(message).not.toContain('hunter2');
    expect(pg.Client.prototype.connect).not.toHaveBeenCalled();
  },
);

test.each<Case>([
  ['postgres://u:p@db.invalid/q?sslmode=verify-full', {}],
  ['postgres://u:p@db.invalid/q', { PGSSLMODE: 'verify-full' }],
  ['postgres://u:p@db.invalid/q?sslmode=disable', {}],
  ['postgres://u:p@db.invalid/q?application_name=a&ssl=0', {}],
  ['postgres://u:p@db.invalid/q', { PGSSLMODE: 'disable' }],
  ['postgres://u@db.invalid/q', {}],
  ['postgres://u:p@LocalHost/q', {}],
  ['postgres://u:p@127.0.1.1/q', {}],
  ['postgres://u:p@[::1]/q', {}],
  ['postgres://u:p@/q?host=/run/postgresql', {}],
])('%s with %j is accepted', async (...given) => {
  expect(await open(...given)).toBe('accepted');
});

test.each(['sslrootcert=system', 'sslmode=verify-full&sslrootcert=system', 'sslrootcert=system&ssl=0'])(
  '%s connects with TLS, and checks the certificate against the system’s authorities',
  async (query) => {
    vi.spyOn(tls, 'getCACertificates').mockImplementation((store) => [`${store} authority`]);
    expect(await open(`postgres://u:p@db.invalid/q?port=5433&${query}`, {})).toBe('accepted');
    const [client] = vi.mocked(pg.Client.prototype.connect).mock.contexts as pg.Client[];
    expect(client).toMatchObject({ host: 'db.invalid', port: 5433, database: 'q' });
    expect(client?.ssl).toEqual({ ca: ['system authority', 'default authority'] });
  },
);

test.each(['disable', 'require', 'verify-ca', 'no-verify'])(
  'sslrootcert=system with sslmode=%s is refused before connecting, as psql refuses it',
  async (mode) => {
    const address = `postgres://u:p@db.invalid/q?sslmode=${mode}&sslrootcert=system`;
    expect(await open(address, {})).toBe('sslrootcert=system needs sslmode=verify-full.');
    expect(pg.Client.prototype.connect).not.toHaveBeenCalled();
  },
);
