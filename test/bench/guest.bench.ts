// A first-time guest's time to typing, beside the release: from opening the link in a new profile until a typed word is in
// the minutes, with a second for typing the name. Each build serves and hosts its own meeting, and their guests take turns.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import type { ServedApp } from '../../build/scripts/serve.ts';
import { startApp } from '../e2e/support/app.ts';
import { PEER_FLAGS } from '../e2e/support/bundled-page.ts';
import { appendToMinutes, inviteLink } from '../e2e/support/meeting.ts';
import { quantile } from '../net/app/key-times.ts';
import { RELEASE, releaseCheckout } from './release.ts';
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
}

export const FAST: Conditions = {
  name: 'fast link',
  down: Infinity,
  up: Infinity,
  roundTripMs: 0,
  cpuSlowdown: 1,
};
export const SLOW: Conditions = {
  name: 'slow link',
  down: 1_600_000,
  up: 750_000,
  roundTripMs: 150,
  cpuSlowdown: 4,
};

interface Visit {
  readonly fieldMs: number;
  readonly ms: number;
  readonly bytes: number;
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
        results.push(...(await compare(`${conditions.name}, ${origin}`, subjects, conditions)));
    });
  }
  return results;
}

async function compare(
  name: string,
  subjects: readonly Subject[],
  conditions: Conditions,
): Promise<BenchResult[]> {
  const medians = await measureVisits(subjects, conditions, ROUNDS);
  const [[msBefore = 0, ms = 0], [bytesBefore = 0, bytes = 0]] = [medians('ms'), medians('bytes')];
  const [fieldBefore = 0, field = 0] = medians('fieldMs');
  return [
    figure(`${name}: link to the name field, ${RELEASE}`, fieldBefore, 'ms'),
    figure(`${name}: link to the name field`, field, 'ms'),
    figure(`${name}: link to the name field, ratio`, field / fieldBefore, 'x', 1.05),
    figure(`${name}: link to typing, ${RELEASE}`, msBefore, 'ms'),
    figure(`${name}: link to typing`, ms, 'ms'),
    figure(`${name}: link to typing, ratio`, ms / msBefore, 'x', 1.05),
    figure(`${name}: received until then, ${RELEASE}`, bytesBefore / 1_000, 'kB'),
    figure(`${name}: received until then`, bytes / 1_000, 'kB'),
    figure(`${name}: received until then, ratio`, bytes / bytesBefore, 'x'),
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

/** The page drives itself, because Playwright looks for an element only every 100 ms or more. */
async function visit({ served, route }: Subject, conditions: Conditions): Promise<Visit> {
  const { host, port } = new URL(served.url);
  const link = await openLink(Number(port), conditions);
  const flags = [`--host-resolver-rules=MAP ${host} 127.0.0.1:${link.port}`, ...FLAGS];
  const app = await startApp({ served, flags, keepsApp: true });
  try {
    const page = await app.context.newPage();
    const session = await app.context.newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: conditions.cpuSlowdown });
    await page.goto(served.url + route, { waitUntil: 'commit' });
    const { typedAt, ...times } = await page.evaluate(async (words) => {
      const until = async (selector: string, text = ''): Promise<HTMLElement> => {
        while (performance.now() < 120_000) {
          await new Promise(requestAnimationFrame);
          const found = [...document.querySelectorAll<HTMLElement>(selector)].find((each) =>
            each.textContent.includes(text),
          );
          if (found) return found;
        }
        throw new Error(`No ${selector} with "${text}"`);
      };
      (await until('form input')).focus();
      const fieldMs = performance.now();
      document.execCommand('insertText', false, 'Guest');
      await new Promise((resolve) => setTimeout(resolve, 1_000));
      (await until('form button:enabled', 'Join')).click();
      (await until('[contenteditable="true"]', words)).focus();
      const word = ` ${Date.now()} `;
      document.execCommand('insertText', false, word);
      await until('[contenteditable="true"]', word.trim());
      return { fieldMs, ms: performance.now(), typedAt: Date.now() };
    }, WORDS);
    return { ...times, bytes: link.receivedBy(typedAt) };
  } finally {
    await app.close().finally(link.close);
  }
}
