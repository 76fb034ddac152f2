// A first-time guest, beside the release: from opening the link in a new profile until the minutes show, and until a typed word
// is in them, with a second for typing the name. Each build serves and hosts its own meeting, and their guests take turns.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BenchResult } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import type { ServedApp } from '../../build/scripts/serve.ts';
import { startApp } from '../e2e/support/app.ts';
import { PEER_FLAGS } from '../e2e/support/bundled-page.ts';
import { appendToMinutes, inviteLink } from '../e2e/support/meeting.ts';
import { quantile } from '../net/app/key-times.ts';
import { type Arrival, arrive } from './arrive.ts';
import { compare } from './busy/measure.ts';
import { releaseCheckout } from './release.ts';
import { type LinkShape, openLink } from './slow-link.ts';

const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 5);
const HOST = 'relay.test';
const FLAGS = ['--no-proxy-server', ...PEER_FLAGS];
/** Loopback counts as secure, so it has Brotli and a service worker, as HTTPS does. */
const ORIGINS = { 'secure origin': '127.0.0.1', 'plain HTTP': HOST };
const WORDS = 'From the host';

interface Conditions extends LinkShape {
  readonly name: string;
  readonly cpuSlowdown: number;
  /** For the time from link to text, as a multiple of the last release's. */
  readonly textGoal: number;
}

export const FAST: Conditions = {
  name: 'a new guest on a fast link',
  down: Infinity,
  up: Infinity,
  roundTripMs: 0,
  cpuSlowdown: 1,
  textGoal: 1.05,
};
export const SLOW: Conditions = {
  name: 'a new guest on a slow phone',
  down: 1_600_000,
  up: 750_000,
  roundTripMs: 150,
  cpuSlowdown: 4,
  textGoal: 0.7,
};

interface Visit extends Arrival {
  readonly kilobytes: number;
}

interface Subject {
  readonly served: ServedApp;
  readonly route: string;
}

export async function bench(): Promise<readonly BenchResult[]> {
  const results: BenchResult[] = [];
  for (const [origin, hostname] of Object.entries(ORIGINS)) {
    await withMeetings([releaseCheckout(), ROOT], hostname, async (subjects) => {
      // The first guest makes the relay read and compress its files.
      for (const subject of subjects) await visit(subject, FAST);
      for (const conditions of [SLOW, FAST])
        results.push(...(await compareVisits(`${conditions.name}, ${origin}`, subjects, conditions, ROUNDS)));
    });
  }
  return results;
}

/** `subjects` are the last release and this build. */
export async function compareVisits(
  name: string,
  subjects: readonly Subject[],
  conditions: Conditions,
  rounds: number,
): Promise<BenchResult[]> {
  const medians = await measureVisits(subjects, conditions, rounds);
  return [
    ...compare(`${name}, from link to the name field`, medians('fieldMs'), 'ms', 1.05),
    ...compare(`${name}, from link to text`, medians('textMs'), 'ms', conditions.textGoal),
    ...compare(`${name}, from link to typing`, medians('typingMs'), 'ms', 1.05),
    ...compare(`${name}, received until then`, medians('kilobytes'), 'kB', 1.05),
  ];
}

/** Returns a function that gives each subject's median of a measure. */
export async function measureVisits(
  subjects: readonly Subject[],
  conditions: Conditions,
  rounds: number,
): Promise<(key: keyof Visit) => number[]> {
  const runs = subjects.map((subject) => ({ subject, visits: [] as Visit[] }));
  for (let round = 0; round < rounds; round += 1)
    for (const { subject, visits } of round % 2 ? runs : runs.toReversed())
      visits.push(await visit(subject, conditions));
  return (key) =>
    runs.map(({ visits }) =>
      quantile(
        visits.map((each) => each[key]),
        0.5,
      ),
    );
}

export async function withMeetings(
  checkouts: readonly string[],
  hostname: string,
  use: (subjects: readonly Subject[]) => Promise<void>,
): Promise<void> {
  const subjects: Subject[] = [];
  const running: { close(): Promise<void> }[] = [];
  try {
    for (const checkout of checkouts) {
      const { serveApp } = await import(pathToFileURL(join(checkout, 'build', 'scripts', 'serve.ts')).href);
      const server: ServedApp = await serveApp(0);
      running.push(server);
      const served = { ...server, url: server.url.replace('127.0.0.1', hostname) };
      const app = await startApp({
        served,
        flags: [`--host-resolver-rules=MAP ${HOST} 127.0.0.1`, ...FLAGS],
      });
      running.push(app);
      const host = await app.open();
      await host
        .getByRole('button', { name: /^Start now/ })
        .first()
        .click();
      await appendToMinutes(host, WORDS);
      subjects.push({ served, route: new URL(await inviteLink(host)).hash });
    }
    await use(subjects);
  } finally {
    for (const each of running.reverse()) await each.close();
  }
}

async function visit({ served, route }: Subject, conditions: Conditions): Promise<Visit> {
  const { host, port } = new URL(served.url);
  const link = await openLink(Number(port), conditions);
  const flags = [`--host-resolver-rules=MAP ${host} 127.0.0.1:${link.port}`, ...FLAGS];
  const app = await startApp({ served, flags, keepsApp: true });
  try {
    const page = await app.context.newPage();
    const session = await app.context.newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: conditions.cpuSlowdown });
    const guest = { words: WORDS, nameMs: 1_000, ownWord: `${Date.now()}` };
    const { doneAt, ...times } = await arrive(page, served.url + route, guest);
    return { ...times, kilobytes: link.receivedBy(doneAt) / 1_000 };
  } finally {
    await app.close().finally(link.close);
  }
}
