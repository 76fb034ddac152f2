// What writing together costs the documents and their links alone, with nothing on screen; and the same for y-webrtc with
// its own transport, because a figure of one machine says little on another, or on the same one an hour later.
import { bundlePage, PEER_FLAGS } from '../../e2e/support/bundled-page.ts';
import { cpuSecondsOf } from '../lab/processes.ts';
import { startPlainRelay } from './plain-relay.ts';
import { HANG_MS, passTime, until } from './until.ts';

/** What each page offers as `window.documentPeer`. */
export interface DocumentPeer {
  /** `relay` is for the stock transport; ours meets at the one that served the page. */
  join(name: string, relay: string): void;
  type(mark: string): void;
  /** How many others it is connected with. */
  meets(): number;
}

declare global {
  interface Window {
    documentPeer: DocumentPeer;
  }
}

/** Milliseconds between the keys of one writer, as in typing.ts. */
const PACE = 1_000 / 12;
/** Before it is measured: Chromium compiles what runs often, once. */
const WARM_UP = 6_000;

/** Part of one core, of all pages and the network's process; the first `typists` of `size` write for `duration` ms. */
export async function measureDocuments(
  transport: 'ours' | 'stock',
  size: number,
  typists: number,
  duration: number,
): Promise<number> {
  const mark = `--quorum-test=${process.pid}-${transport}`;
  const background = ['--disable-background-timer-throttling', '--disable-renderer-backgrounding'];
  const { browser, url, close } = await bundlePage(
    transport === 'ours' ? 'test/renderer/sync/direct/page' : 'test/bench/stock-page',
    [...PEER_FLAGS, ...background, mark],
    transport === 'stock' ? { configFile: false, base: './', define: { global: 'globalThis' } } : {},
  );
  const relay = await startPlainRelay();
  try {
    // A profile each: stock pages of one profile meet without a link as well.
    const pages = await Promise.all(
      Array.from({ length: size }, async () => (await browser.newContext()).newPage()),
    );
    await Promise.all(pages.map((page) => page.goto(url)));
    // One after the other: of those who start at once, some never meet with the stock transport.
    for (const [index, page] of pages.entries()) {
      await page.evaluate(([name, url]) => window.documentPeer.join(name, url), [
        `p${index}`,
        relay.url,
      ] as const);
      await until(`p${index} has met the others`, HANG_MS, async () => {
        return (await page.evaluate(() => window.documentPeer.meets())) === index;
      });
    }
    const cpu = () =>
      cpuSecondsOf(mark, ['--type=renderer', '--utility-sub-type=network.mojom.NetworkService']);
    const write = async (duration: number) => {
      const from = performance.now();
      const typing = pages.slice(0, typists).map((page) => page.evaluate(typeOn, { duration, pace: PACE }));
      await Promise.all(typing);
      await passTime(Math.max(0, from + duration - performance.now()));
      return (performance.now() - from) / 1_000;
    };
    await write(WARM_UP);
    const before = cpu();
    const seconds = await write(duration);
    return (cpu() - before) / seconds;
  } finally {
    await close();
    relay.close();
  }
}

/** In the page. */
async function typeOn({
  duration,
  pace,
}: {
  readonly duration: number;
  readonly pace: number;
}): Promise<void> {
  const from = performance.now();
  for (let key = 1; key * pace < duration; key += 1) {
    window.documentPeer.type('a');
    await new Promise((resolve) => setTimeout(resolve, from + key * pace - performance.now()));
  }
}
