// A desktop app that hosts on a network, with all traffic kept on loopback.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const ONLY_LOOPBACK = ['--host-resolver-rules=MAP * 127.0.0.1', '--no-proxy-server'];

/** Whatever network this computer is on, the app finds itself at `host.lan`. */
export function putOnNetwork(folder: string): void {
  const main = join(folder, 'dist', 'electron', 'main.js');
  const stub = `
    process.getBuiltinModule('os').networkInterfaces = () => ({ eth0: [{ address: 'host.lan', family: 'IPv4' }] });
    process.getBuiltinModule('module').syncBuiltinESMExports();`;
  writeFileSync(main, stub + readFileSync(main, 'utf8'));
}
