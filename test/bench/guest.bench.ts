// A first-time guest's time to typing, beside the release: from opening the link in a new profile until a typed word is in
// the minutes. Each build serves and hosts its own meeting, and their guests take turns.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import type { ServedApp } from '../../build/scripts/serve.ts';
import { startApp } from '../e2e/support/app.ts';
import { PEER_FLAGS } from '../e2e/support/bundled-page.ts';
import { appendToMinutes, inviteLink } from '../e2e/support/meeting.ts';
import { quantile } from '../net/app/key-times.ts';
import { releaseCheckout } from './release.ts';

const RELEASE = 'c126677e';
/** The first guest makes the relay read and compress its files. */
const WARM_UPS = 1;
const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 9);
const HOST = 'relay.test';
const FLAGS = [`--host-resolver-rules=MAP ${HOST} 127.0.0.1`, '--no-proxy-server', ...PEER_FLAGS];
/** Loopback counts as secure, so it has a service worker, as HTTPS does. */
const ORIGINS = { 'with a service worker': '127.0.0.1', 'on plain HTTP': HOST };
const WORDS = 'From the host';

export async function bench(): Promise<readonly BenchResult[]> {
  const checkouts = [releaseCheckout(RELEASE), ROOT];
  const results: BenchResult[] = [];
  for (const [name, hostname] of Object.entries(ORIGINS)) {
    const [before = 0, now = 0] = await compare(checkouts, hostname);
    results.push(
      figure(`link to typing ${name}, median, ${RELEASE}`, before, 'ms'),
      figure(`link to typing ${name}, median`, now, 'ms'),
      figure(`link to typing ${name}, ratio`, now / before, 'x', 1.1),
    );
  }
  return results;
}

async function compare(checkouts: readonly string[], hostname: string): Promise<readonly number[]> {
  const subjects: { served: ServedApp; route: string; times: number[] }[] = [];
  const running: { close(): Promise<void> }[] = [];
  try {
    for (const checkout of checkouts) {
      const { serveApp } = await import(pathToFileURL(join(checkout, 'build', 'scripts', 'serve.ts')).href);
      const server: ServedApp = await serveApp(0);
      running.push(server);
      const served = { ...server, url: server.url.replace('127.0.0.1', hostname) };
      const app = await startApp({ served, flags: FLAGS });
      running.push(app);
      const host = await app.open();
      await host
        .getByRole('button', { name: /^Start now/ })
        .first()
        .click();
      await appendToMinutes(host, WORDS);
      subjects.push({ served, route: new URL(await inviteLink(host)).hash, times: [] });
    }
    for (let round = 0; round < WARM_UPS + ROUNDS; round += 1)
      for (const { served, route, times } of round % 2 ? subjects : subjects.toReversed())
        times.push(await timeGuest(served, route));
  } finally {
    for (const each of running.reverse()) await each.close();
  }
  return subjects.map(({ times }) => quantile(times.slice(WARM_UPS), 0.5));
}

/** The page drives itself, because Playwright looks for an element only every 100 ms or more. */
async function timeGuest(served: ServedApp, route: string): Promise<number> {
  const app = await startApp({ served, flags: FLAGS, keepsApp: true });
  try {
    const page = await app.context.newPage();
    await page.goto(served.url + route, { waitUntil: 'commit' });
    return await page.evaluate(async (words) => {
      const until = async (selector: string, text = ''): Promise<HTMLElement> => {
        while (performance.now() < 60_000) {
          await new Promise(requestAnimationFrame);
          const found = [...document.querySelectorAll<HTMLElement>(selector)].find((each) =>
            each.textContent.includes(text),
          );
          if (found) return found;
        }
        throw new Error(`No ${selector} with "${text}"`);
      };
      (await until('form input')).focus();
      document.execCommand('insertText', false, 'Guest');
      (await until('form button:enabled', 'Join')).click();
      (await until('[contenteditable="true"]', words)).focus();
      const word = ` ${Date.now()} `;
      document.execCommand('insertText', false, word);
      await until('[contenteditable="true"]', word.trim());
      return performance.now();
    }, WORDS);
  } finally {
    await app.close();
  }
}
