// Keeps the database's password off the network. Without a setting, `pg` never tries TLS, although psql does.

import { existsSync, readFileSync } from 'node:fs';
import { isIPv4 } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import tls from 'node:tls';
import pg from 'pg';

/** Node's codes for a certificate whose authority it does not know. */
const UNKNOWN_AUTHORITY = /SELF_SIGNED_CERT|UNABLE_TO_VERIFY_LEAF_SIGNATURE|UNABLE_TO_GET_ISSUER_CERT/;

/**
 * The client's settings for an address. As in psql, `sslrootcert=system` trusts the system's authorities and demands
 * `sslmode=verify-full`. `pg` would open a file of that name.
 */
export function connectionOf(url: string): pg.ClientConfig {
  const [, address, query] = /^([^?]*)\??(.*)$/s.exec(url) ?? [];
  const params = new URLSearchParams(query);
  if (params.get('sslrootcert') !== 'system') return { connectionString: url };
  if ((params.get('sslmode') ?? 'verify-full') !== 'verify-full')
    throw new Error('sslrootcert=system needs sslmode=verify-full.');
  const [cert, key] = ['sslcert', 'sslkey']
    .map((name) => params.get(name))
    .map((file) => (file ? readFileSync(file, 'utf8') : undefined));
  // Any of these in the address would replace `ssl`.
  for (const name of [...params.keys()])
    if (/^ssl(?:mode|rootcert|cert|key)?$/.test(name)) params.delete(name);
  // Before 22.15, Node knows only its bundled authorities.
  const ca = tls.getCACertificates?.('system').concat(tls.getCACertificates('default'));
  return { connectionString: `${address}?${params}`, ssl: { ca, cert, key } };
}

/** Throws if `url` would log in to another host with a password and without TLS, unless TLS is turned off expressly. */
export function refuseClearPassword(url: string): void {
  // A client merges the address with the PG* variables. It connects only when it is asked to.
  const { host, ssl, password } = new pg.Client(connectionOf(url));
  const isTurnedOff = /[?&](?:sslmode=disable|ssl=0)(?:&|$)/.test(url) || process.env.PGSSLMODE === 'disable';
  if (ssl || isTurnedOff || isThisComputer(host) || !(password || existsSync(passwordFile()))) return;
  throw new Error(
    `the password would be sent to ${host} without TLS. Add ?sslmode=verify-full to the address, or ?sslmode=disable if you trust the network.`,
  );
}

/** Rethrows the error of a failed connection, with the remedy if the server's certificate has an unknown authority. */
export function explainCertificate(error: NodeJS.ErrnoException): never {
  if (!UNKNOWN_AUTHORITY.test(error.code ?? '')) throw error;
  throw new Error(
    "its certificate is from an unknown authority. Download your provider's CA certificate, and end the address with ?sslmode=verify-full&sslrootcert=FILE",
  );
}

/** A host that starts with a slash is the folder of a Unix socket. */
function isThisComputer(host: string): boolean {
  return /^(?:\/|localhost$|::1$)/i.test(host) || (isIPv4(host) && host.startsWith('127.'));
}

/** Where `pg` looks for a password that neither the address nor PGPASSWORD has. */
function passwordFile(): string {
  const { PGPASSFILE, APPDATA = '' } = process.env;
  const isWindows = process.platform === 'win32';
  return PGPASSFILE || (isWindows ? join(APPDATA, 'postgresql', 'pgpass.conf') : join(homedir(), '.pgpass'));
}
