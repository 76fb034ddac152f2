// The relay as a program: `npm run relay`, the container, the service, and the process that the desktop app starts.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join, resolve } from 'node:path';
import { createSecureContext } from 'node:tls';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { readArguments, type Secret, type ServeCommand } from './arguments.ts';
import { lanHosts } from './lan-addresses.ts';
import { type Pem, type Relay, type RelayOptions, startRelay } from './server.ts';
import { defaultDatabaseFile, isPostgresUrl, openStore } from './store/open.ts';
import { backUpSqlite } from './store/sqlite.ts';
import { USAGE } from './usage.ts';

const BAD_INPUT = 2;
const PORT_TAKEN = 3;
const DATABASE_FAILED = 4;
/** A database that has stopped answering must not hold up the exit. */
const EXIT_MS = 2_800;

/** From dist/electron/relay.js, and from here in the sources. */
const BUILT_APP = ['../renderer', '../../dist/renderer'].map((path) => join(import.meta.dirname, path));

async function run(): Promise<void> {
  const command = readArguments(process.argv.slice(2), process.env);
  if (!command.ok) return stop(BAD_INPUT, `${command.error} (--help says what there is)`);
  if (command.value.kind === 'help') {
    process.stdout.write(USAGE);
    return;
  }
  const location = command.value.database;
  if (command.value.kind === 'backup') return backUp(location ?? defaultDatabaseFile(), command.value.target);
  const options = readOptions(command.value);
  if (!options.ok) return stop(BAD_INPUT, options.error);
  const store = await openStore(location).then(ok, fail);
  if (!store.ok) {
    const name = command.value.nameOf('database');
    const source = location === null || name === '--database' ? '' : ` (${name})`;
    return stop(DATABASE_FAILED, `Cannot open the database: ${reasonOf(store.error)}${source}`);
  }
  const relay = await start({ ...options.value, store: store.value.database }, command.value);
  if (relay === null) return;
  const scheme = options.value.tls ? 'https' : 'http';
  const pages = hostsOf(options.value.host).map((host) => `${scheme}://${host}:${relay.port}/`);
  console.error(
    `Quorum's relay listens on ${pages.join(', ')}${options.value.app ? '' : ' and serves no app'}`,
  );
  console.error(store.value.notice);
  writeUrlFile(`${scheme}://${localHostOf(options.value.host)}:${relay.port}/`);
  const report = { listening: relay.port, storeId: store.value.database.id };
  if (command.value.report) process.stdout.write(`${JSON.stringify(report)}\n`);
  obeySignals(relay, command.value);
}

function backUp(location: string, target: string): void {
  if (isPostgresUrl(location)) {
    stop(BAD_INPUT, '--backup copies SQLite databases. For PostgreSQL, use pg_dump.');
    return;
  }
  try {
    backUpSqlite(location, target);
    console.error(`Backed up ${location} to ${target}.`);
  } catch (error) {
    stop(DATABASE_FAILED, `Cannot back up ${location}: ${reasonOf(error)}`);
  }
}

function reasonOf(error: unknown): string {
  // A host name with several addresses fails with one error for each, and no message of its own.
  if (error instanceof AggregateError) return reasonOf(error.errors[0]);
  return error instanceof Error ? error.message : String(error);
}

const isWildcard = (host: string): boolean => host === '::' || host === '0.0.0.0';

function localHostOf(host: string): string {
  if (isWildcard(host)) return '127.0.0.1';
  return host.includes(':') ? `[${host}]` : host;
}

/** As others have to write it: nobody can open "all addresses of this machine". */
function hostsOf(host: string): readonly string[] {
  if (!isWildcard(host)) return [localHostOf(host)];
  try {
    const hosts = lanHosts(networkInterfaces()).filter((each) => host === '::' || !each.startsWith('['));
    return hosts.length > 0 ? hosts : ['localhost'];
  } catch {
    // A sandbox may forbid listing the interfaces, as systemd does without AF_NETLINK.
    return ['localhost'];
  }
}

/** For the container's health check, which cannot see the command line. */
function writeUrlFile(url: string): void {
  const file = process.env.QUORUM_RELAY_URL_FILE;
  try {
    if (file) writeFileSync(file, url);
  } catch (error) {
    console.error(`Cannot write QUORUM_RELAY_URL_FILE: ${reasonOf(error)}`);
  }
}

async function start(options: RelayOptions, { quote }: ServeCommand): Promise<Relay | null> {
  try {
    return await startRelay(options);
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : null;
    if (code === 'EADDRINUSE') stop(PORT_TAKEN, `Port ${options.port} is taken.`);
    else if (code === null) throw error;
    else
      stop(
        BAD_INPUT,
        `Cannot listen on ${quote('host', options.host)}, port ${options.port}: ${String(code)}.`,
      );
    return null;
  }
}

function readOptions(command: ServeCommand): Result<RelayOptions, string> {
  const app = command.noApp ? null : (command.app ?? BUILT_APP.find(isApp) ?? null);
  if (command.app !== null && !isApp(command.app)) {
    return fail(`${command.quote('app', command.app)}: there is no index.html in that folder.`);
  }
  const tls = readPem(command);
  if (!tls.ok) return tls;
  const token = readSecret(command.token);
  if (!token.ok) return token;
  const secret = readSecret(command.turnSecret);
  if (!secret.ok) return secret;
  return ok({
    host: command.host,
    port: command.port,
    app: app && resolve(app),
    behindProxy: command.behindProxy,
    proxyHeader: command.proxyHeader,
    quotas: command.quotas,
    ice: { stun: command.stun, turn: command.turn, turnSecret: secret.value, turnTtl: command.turnTtl },
    ...(tls.value ? { tls: tls.value } : {}),
    ...(token.value === null ? {} : { token: token.value }),
    ...(command.maxPerAddress === null ? {} : { limits: { connectionsPerAddress: command.maxPerAddress } }),
  });
}

function isApp(folder: string): boolean {
  return existsSync(join(folder, 'index.html'));
}

function readPem({ tls, quote }: ServeCommand): Result<Pem | null, string> {
  if (tls === null) return ok(null);
  const [cert, key] = [quote('tls-cert', tls.cert), quote('tls-key', tls.key)];
  const certificate = readText(cert, tls.cert);
  if (!certificate.ok) return certificate;
  const secret = readText(key, tls.key);
  if (!secret.ok) return secret;
  const pem = { cert: certificate.value, key: secret.value };
  try {
    createSecureContext(pem);
    return ok(pem);
  } catch (error) {
    return fail(`${cert} and ${key} are no certificate and its key: ${reasonOf(error)}`);
  }
}

function readSecret(secret: Secret | null): Result<string | null, string> {
  if (secret === null) return ok(null);
  const text = 'file' in secret ? readText(secret.name, secret.file) : ok(secret.text);
  if (!text.ok) return text;
  const word = text.value.trim();
  return /^[\x21-\x7e]{8,512}$/.test(word)
    ? ok(word)
    : fail(`${secret.name} must hold one word of 8 to 512 plain letters.`);
}

function readText(name: string, path: string): Result<string, string> {
  try {
    return ok(readFileSync(path, 'utf8'));
  } catch (error) {
    if (error instanceof Error && 'code' in error)
      return fail(`${name}: cannot read the file (${String(error.code)}).`);
    throw error;
  }
}

function obeySignals(relay: Relay, command: ServeCommand): void {
  let ending = false;
  for (const signal of ['SIGTERM', 'SIGINT']) {
    process.on(signal, () => {
      if (ending) return;
      ending = true;
      setTimeout(() => process.exit(0), EXIT_MS);
      void relay.close().then(() => process.exit(0));
    });
  }
  process.on('SIGHUP', () => {
    if (command.tls === null) return;
    const pem = readPem(command);
    if (pem.ok && pem.value) relay.replaceTls(pem.value);
    console.error(
      pem.ok ? 'The certificate was read anew.' : `The certificate stays as it was. ${pem.error}`,
    );
  });
}

function stop(code: number, reason: string): void {
  console.error(`relay: ${reason}`);
  process.exitCode = code;
  // Electron's utility process does not end by itself, and can lose its last output if it exits. So the desktop app ends it.
  if ('parentPort' in process) process.stdout.write(`${JSON.stringify({ exitCode: code, reason })}\n`);
}

await run();
