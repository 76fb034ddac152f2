// A real proxy on loopback that asks for a password, and leads to one relay and nowhere else.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { optionalTool } from '../../../build/scripts/tools.ts';
import { freePort } from '../../relay/support/free-port.ts';

export const SQUID = process.platform === 'linux' ? optionalTool(['squid'], ['squid']) : null;
/** Only the proxy can resolve it. */
export const RELAY_HOST = 'relay.test';

export async function startSquid(relayPort: number, username: string, password: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-squid-'));
  const port = await freePort();
  writeFileSync(join(folder, 'users'), `${username}:${createHash('md5').update(password).digest('hex')}\n`);
  writeFileSync(join(folder, 'hosts'), `127.0.0.1 ${RELAY_HOST}\n`);
  writeFileSync(
    join(folder, 'conf'),
    `http_port 127.0.0.1:${port}
    visible_hostname proxy.test
    hosts_file ${folder}/hosts
    dns_nameservers 127.0.0.1
    pinger_enable off
    pid_filename none
    cache_log /dev/null
    access_log none
    cache_mem 0
    max_filedescriptors 256
    auth_param basic program /usr/lib/squid/basic_ncsa_auth ${folder}/users
    auth_param basic realm Office
    acl relay_host dstdomain -n ${RELAY_HOST}
    acl relay_port port ${relayPort}
    acl staff proxy_auth REQUIRED
    http_access deny !relay_host
    http_access deny !relay_port
    http_access deny !staff
    http_access allow all\n`,
  );
  const child = spawn(SQUID ?? '', ['-N', '-n', `quorum${port}`, '-f', join(folder, 'conf')], {
    stdio: 'inherit',
  });
  const exited = once(child, 'exit');
  const close = async (): Promise<void> => {
    child.kill('SIGINT');
    await exited;
    rmSync(folder, { recursive: true });
  };
  const isListening = () =>
    new Promise<boolean>((resolve) => {
      const socket = connect(port, '127.0.0.1', () => resolve(Boolean(socket.destroy())));
      socket.on('error', () => setTimeout(resolve, 50, false));
    });
  while (!(await isListening()))
    if (child.exitCode !== null || child.signalCode !== null) throw new Error('Squid did not start');
  return { port, close };
}
