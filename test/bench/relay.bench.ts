// The relay on SQLite, in its own process: beside a direct link, beside Hocuspocus, with many connections and many meetings.
// QUORUM_BENCH_SCALE=0.1 checks that it runs.
import { join as joinPath } from 'node:path';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import type { BlockedTransport } from '../e2e/support/block-transport.ts';
import { type StartedRelay, spawnRelay } from '../electron/relay/relay-process.ts';
import { measureKeys, quantile } from '../net/app/key-times.ts';
import type { Peer } from '../net/app/peer.ts';
import { until } from '../net/app/until.ts';
import { openMeeting } from '../net/app/world.ts';
import { closeClients, join, type Member, newRoom } from '../relay/support/members.ts';
import { temporaryDatabase } from '../relay/support/temporary.ts';
import { type Connect, measureCrowd, viaHocuspocus, viaRelay } from './relay/crowd.ts';
import { measureIdle } from './relay/idle-meetings.ts';
import { benchUnderStress } from './relay/under-stress.ts';

const RELAY = 'dist/electron/relay.js';
const scaled = (count: number): number => Math.ceil(count * Number(process.env.QUORUM_BENCH_SCALE ?? 1));

export async function bench(): Promise<readonly BenchResult[]> {
  return [
    ...(await benchKeys()),
    ...(await benchCrowd()),
    ...(await withServer(RELAY, benchConnections)),
    ...(await withServer(RELAY, benchIdle)),
    ...(await benchUnderStress()),
  ];
}

async function withServer<T>(program: string, use: (server: StartedRelay) => Promise<T>): Promise<T> {
  const server = await spawnRelay(
    ['--database', temporaryDatabase(), '--max-per-address', '2000'],
    joinPath(ROOT, program),
  );
  try {
    return await use(server);
  } finally {
    closeClients();
    await server.stop();
  }
}

async function benchKeys(): Promise<readonly BenchResult[]> {
  const p95 = async (blocked: BlockedTransport): Promise<number> => {
    const meeting = await openMeeting('loopback', ['A', 'B'], 0, blocked);
    try {
      const [writer, ...readers] = meeting.peers as [Peer, Peer];
      return quantile(await measureKeys(writer, readers, scaled(120), 100), 0.95);
    } finally {
      await meeting.close();
    }
  };
  const [direct, relayed] = [await p95('relay-log'), await p95('webrtc')];
  return [
    figure('key to remote text in Chromium, direct link only, p95', direct, 'ms'),
    figure('key to remote text in Chromium, relay only, p95', relayed, 'ms'),
    figure('relay / direct link', relayed / direct, 'times', 2),
  ];
}

async function benchCrowd(): Promise<readonly BenchResult[]> {
  const name = `${scaled(100)} clients, 5 typing, p95`;
  const p95 = (program: string, via: (port: number) => Connect): Promise<number> =>
    withServer(program, async ({ port }) =>
      quantile(await measureCrowd(via(port), scaled(100), scaled(50)), 0.95),
    );
  const baseline = await p95('test/bench/relay/hocuspocus-server.ts', viaHocuspocus);
  const full = await p95(RELAY, (port) => viaRelay(port, true));
  // In use, each receiver verifies on its own computer. Here they queue for the same cores; this shows that share.
  const unverified = await p95(RELAY, (port) => viaRelay(port, false));
  return [
    figure(`${name}: Hocuspocus (in memory, plain text)`, baseline, 'ms'),
    figure(`${name}: relay (on disk, encrypted, signed)`, full, 'ms'),
    figure('relay / Hocuspocus', full / baseline, 'times', 1.5),
    figure("relay / Hocuspocus, without the receivers' signature checks", unverified / baseline, 'times'),
  ];
}

async function benchIdle({ port }: StartedRelay): Promise<readonly BenchResult[]> {
  const { sockets, loads } = await measureIdle(port, scaled(500));
  const name = `${scaled(500)} idle shared meetings`;
  return [
    figure(`${name}: sockets opened`, sockets, 'count', 1),
    figure(`${name}: documents loaded`, loads, 'count', 0),
  ];
}

async function benchConnections(relay: StartedRelay): Promise<readonly BenchResult[]> {
  const members: Member[] = [];
  for (const room of Array.from({ length: scaled(200) }, newRoom)) {
    members.push(...(await Promise.all(Array.from({ length: 5 }, () => join(relay.port, room)))));
  }
  await Promise.all(members.map((member, n) => member.write(String(n).padEnd(20_000))));
  await until('every record has arrived', 30_000, async () =>
    members.every(({ texts }) => texts.length === 5),
  );
  const name = `resident memory, ${members.length} connections over ${scaled(200)} meetings, after each wrote 20 KB`;
  const bytes = relay.memory();
  return bytes === null ? [] : [figure(name, bytes / 1e6, 'MB', 500)];
}
