// Starts the built relay and the peer-to-peer tunnel as processes of their own, and reads the lines that each reports.

import { join } from 'node:path';
import type { UtilityProcess } from 'electron';
import { fail, ok } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import { type Environment, withoutRelayVariables } from '../relay/options.ts';
import type { Child, LanEffects } from './lan-host.ts';

/** A slow disk and a virus scanner included. */
const START_MS = 15_000;
/** The relay's exit code for a port that somebody else has. */
const PORT_TAKEN = 3;
/** Anyone on the network can write to it, and it is someone's laptop. */
const MAX_STORAGE_MB = 2_048;

export type Fork = {
  fork(file: string, args: string[], options: { stdio: 'pipe'; env: Environment }): Process;
};
type Process = Pick<UtilityProcess, 'stdout' | 'stderr' | 'kill'> & {
  once(event: 'exit', listener: (code: number) => void): unknown;
};

/** What a relay that cannot start reports. */
interface Failure {
  readonly exitCode: number;
  readonly reason: string;
}

/** `folder` is that of the built main process. */
export function hostingProcesses(
  { fork }: Fork,
  folder: string,
  userData: string,
): Pick<LanEffects, 'startRelay' | 'startTunnel'> {
  const start = <T extends object>(file: string, args: string[]): Child<T> =>
    supervise(fork(join(folder, file), args, { stdio: 'pipe', env: withoutRelayVariables(process.env) }));
  return {
    startRelay: (host, port) =>
      start('relay.js', [
        `--host=${host}`,
        `--port=${port}`,
        `--app=${join(folder, '..', 'renderer')}`,
        `--database=${join(userData, 'relay.sqlite')}`,
        `--max-storage=${MAX_STORAGE_MB}`,
        '--report',
      ]),
    startTunnel: (relayPort, standsIn) =>
      start('peer.js', [
        process.env.QUORUM_DHT_BOOTSTRAP ?? 'public',
        ...(relayPort !== null || standsIn ? [join(userData, 'peer.key'), String(relayPort ?? 0)] : []),
        ...(standsIn ? [join(userData, 'stand-in.sqlite')] : []),
      ]),
  };
}

function supervise<T extends object>(child: Process): Child<T> {
  let errors = '';
  let latest: T | undefined;
  child.stderr?.on('data', (chunk) => {
    errors = `${errors}${String(chunk)}`.slice(-500);
  });
  const ended = new Promise<number>((resolve) => child.once('exit', resolve));
  const ready: Child<T>['ready'] = new Promise((resolve) => {
    const late = setTimeout(() => {
      child.kill();
      resolve(fail({ portTaken: false, reason: t('desktop.hosting.timedOut') }));
    }, START_MS);
    let output = '';
    child.stdout?.on('data', (chunk) => {
      const lines = `${output}${String(chunk)}`.split(/\r?\n/);
      output = lines.pop() ?? '';
      const line = lines.findLast((each) => /^\{.*\}$/.test(each));
      if (line === undefined) return;
      clearTimeout(late);
      const report = JSON.parse(line) as T | Failure;
      if ('exitCode' in report) {
        child.kill();
        resolve(fail({ portTaken: report.exitCode === PORT_TAKEN, reason: report.reason }));
      } else {
        latest = report;
        resolve(ok(report));
      }
    });
    void ended.then((code) => {
      clearTimeout(late);
      resolve(
        fail({
          portTaken: code === PORT_TAKEN,
          reason: errors.trim().split('\n').at(-1) || t('desktop.hosting.stopped'),
        }),
      );
    });
  });
  return { ready, ended, latest: () => latest, stop: () => child.kill() };
}
