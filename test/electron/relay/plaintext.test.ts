// Real sessions sync through the relay program. Then everything that it and its database wrote is searched.

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { relayKeysOf } from '../../../renderer/sync/relay/keys.ts';
import { removeTemporaryDatabases, temporaryDatabase } from '../../relay/support/temporary.ts';
import { eventually, remoteAddress, startDevice } from '../../renderer/session/access/team.ts';
import { testPage } from '../../renderer/session/test-session.ts';
import { findPostgres, startPostgres } from './postgres-server.ts';
import { spawnRelay } from './relay-process.ts';

const programs = findPostgres();

async function expectNoPlaintext(
  database: string,
  folder: string,
  settle: () => Promise<unknown>,
): Promise<void> {
  testPage();
  const relay = await spawnRelay(['--no-app', '--database', database]);
  onTestFinished(async () => void (await relay.stop()));
  const [ana, ben] = [await startDevice('Anastasia'), await startDevice('Benedikt')];
  const open = await ana.open(await ana.create());
  await open.sync.share([remoteAddress(relay.port)]);
  const invite = await open.sync.inviteFor({ role: 'edit', scope: 'series' });
  await ben.join(invite);
  const joined = await ben.open(open.id);
  await ana.write(open.id, 'Takeover bid');
  const sha256 = await ana.attach(open, new File(['Salary bands'], 'Payroll.txt'));
  await eventually(() => ben.words(open.id)).toBe('Takeover bid');
  await eventually(async () => (await joined.files.read(sha256))?.text()).toBe('Salary bands');
  await eventually(joined.sync.status.getState).toMatchObject({ peers: 1 });
  await relay.stop();
  await settle();

  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  const written = [
    Buffer.from(relay.said()),
    ...files.map(({ parentPath, name }) => readFileSync(join(parentPath, name))),
  ];
  const isFound = (text: string | Uint8Array): boolean => {
    const forms = [Buffer.from(text), Buffer.from(text).toString('hex')];
    return written.some((bytes) => forms.some((form) => bytes.includes(form)));
  };
  const { room, signer, contentKey } = relayKeysOf(invite);
  expect([room, signer.publicKey].map(isFound)).toEqual([true, true]);
  const secrets = [
    'Anastasia',
    'Benedikt',
    'Budget talks',
    'Takeover bid',
    'Salary bands',
    'Payroll',
    Buffer.from(sha256, 'hex'),
    invite.secret,
    contentKey,
  ];
  expect(secrets.filter(isFound)).toEqual([]);
}

test('SQLite and the relay’s log hold no text, name, file or key', async () => {
  onTestFinished(removeTemporaryDatabases);
  const file = temporaryDatabase();
  await expectNoPlaintext(file, dirname(file), async () => {});
});

test.skipIf(programs === null)('nor do PostgreSQL’s files, dump and statement log', async () => {
  const postgres = await startPostgres(programs ?? '');
  onTestFinished(postgres.close);
  const url = await postgres.createDatabase();
  await postgres.run('psql', '-c', "ALTER ROLE quorum SET log_statement = 'all'", url);
  await expectNoPlaintext(url, postgres.folder, () => postgres.run('pg_dump', '--file=dump', url));
});
