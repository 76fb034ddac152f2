// A host and a guest in a laboratory of their own, with the app's relay, tunnel and relay client but without its window.
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { ROOT } from '../../../build/scripts/project.ts';
import type { PeerState } from '../../../shared/ipc/contract.ts';
import { temporaryDatabase } from '../../relay/support/temporary.ts';
import { HANG_MS, until } from '../app/until.ts';
import { type Computer, type Lab, openLab } from '../lab/lab.ts';
import type { Conditions } from '../lab/router.ts';
import { runOn, startTestnet } from './programs.ts';

export type Way = 'internet' | 'network' | 'server';
export const ROLES = ['host', 'guest'] as const;
export type Role = (typeof ROLES)[number];

export interface Side {
  readonly computer: Computer;
  state(): PeerState | null;
  /** Every failure to dial that the tunnel has reported since its last start. */
  failures(): readonly string[];
  /** Kills the tunnel's process, if it runs, and starts another. */
  restart(): Promise<void>;
}

export interface Pair extends Record<Role, Side> {
  readonly lab: Lab;
  /** Resolves when each has a message that the other sent after this call. */
  inStep(withinMs?: number): Promise<unknown>;
}

/** Starts a program, and returns the growing list of its lines of JSON. */
export function follow<T>(computer: Computer, file: string, ...args: string[]): readonly T[] {
  const child = computer.spawn(process.execPath, [resolve(ROOT, file), ...args]);
  const lines: T[] = [];
  child.stderr.on('data', (chunk) => console.error(String(chunk)));
  createInterface(child.stdout).on('line', (line) => {
    lines.push(JSON.parse(line));
  });
  return lines;
}

/** The host is computer 1 and the guest computer 2. */
export async function openPair(way: Way, conditions: Partial<Conditions> = {}): Promise<Pair> {
  const lab = await openLab(3);
  const [internet, first, second] = lab.computers as [Computer, Computer, Computer];
  const isTunnelled = way === 'internet';
  await lab.router.set({ delayMs: 20, nats: isTunnelled ? { 1: 'cone', 2: 'cone' } : {}, ...conditions });
  const bootstrap = isTunnelled ? await startTestnet(internet) : '';
  const relay = way === 'server' ? internet : first;
  await runOn(relay, 'dist/electron/relay.js', '--host=0.0.0.0', '--database=:memory:', '--report');
  let address = `ws://${relay.address}:4718/signal`;
  const heard: (readonly number[])[] = [];

  const start = async (computer: Computer, ...args: string[]): Promise<Side> => {
    const program = resolve(ROOT, 'dist/electron/peer.js');
    const gatewayFile = isTunnelled ? temporaryDatabase() : '';
    let states: readonly PeerState[] = [];
    const state = (): PeerState | null => states.at(-1) ?? null;
    const restart = async (): Promise<void> => {
      computer.signal('SIGKILL', bootstrap);
      states = follow(computer, program, bootstrap, ...args);
      const started = await until('the tunnel starts', HANG_MS, async () => state());
      writeFileSync(gatewayFile, started.gateway);
      address = started.address ?? address;
    };
    if (isTunnelled) await restart();
    heard.push(follow(computer, 'test/net/peer/member.ts', address, gatewayFile));
    return {
      computer,
      state,
      restart,
      failures: () => states.flatMap(({ failures = {} }) => Object.values(failures)),
    };
  };
  return {
    lab,
    host: await start(first, temporaryDatabase(), '4718'),
    guest: await start(second),
    inStep: (withinMs = HANG_MS) => {
      const since = Date.now();
      return until('both are in step', withinMs, async () =>
        heard.every((times) => (times.at(-1) ?? 0) > since),
      );
    },
  };
}
