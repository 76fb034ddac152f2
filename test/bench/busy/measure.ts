// Two people who type eight keys a second without waiting for their pages, one of which can be slowed down.
// QUORUM_KEYS sets the keys in a round, and QUORUM_SLOWDOWN how many times slower the busy page is.

import { setTimeout as delay } from 'node:timers/promises';
import type { CDPSession, Page } from 'playwright-core';
import { type BenchResult, figure } from '../../../build/scripts/bench-figure.ts';
import { type Call, startCall } from '../../e2e/crowd/call.ts';
import { blockTransport } from '../../e2e/support/block-transport.ts';
import { minutesOf } from '../../e2e/support/meeting.ts';
import { quantile } from '../../net/app/key-times.ts';
import { RELEASE } from '../release.ts';

export const SLOWDOWN = Number(process.env.QUORUM_SLOWDOWN ?? 8);
export const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 2);
/** A page that has joined goes on loading code for a while. */
export const SETTLE_MS = 5_000;
const KEYS = Number(process.env.QUORUM_KEYS ?? 80);
const KEY_MS = 125;
const WORD_LENGTH = 5;
/** What she and he type. */
const LETTERS = ['q', 'z'];
/** The median of several spells leaves out the garbage collection that follows loading or typing. */
const IDLE = { spells: 7, ms: 5_000 };

/**
 * Milliseconds from each key to a frame that shows it, or until it is on her disk. She has the page that can be slowed.
 * `work` is the processor time of each page's main thread for a key of hers and one of his.
 */
export type Delays = Record<
  'hersToHim' | 'hisToHer' | 'hersToHerself' | 'hersToDisk' | 'work',
  readonly number[]
>;

export const p95 = (rounds: readonly Delays[], ...kinds: readonly (keyof Delays)[]): number =>
  quantile(
    rounds.flatMap((round) => kinds.flatMap((kind) => round[kind])),
    0.95,
  );

/** Three figures: for the last release, for this build, and their ratio. */
export function compare(
  name: string,
  [before = 0, now = 0]: number[],
  unit: string,
  goal?: number,
): BenchResult[] {
  return [
    figure(`${name}, ${RELEASE}`, before, unit),
    figure(name, now, unit),
    figure(`${name}, ratio`, now / before, 'x', goal),
  ];
}

/** A meeting whose chair gets no direct links. */
export function startServerCall(checkout: string): Promise<Call> {
  return startCall(checkout, `(${blockTransport})('webrtc')`);
}

/** Both subjects take turns, and each begins every other round. */
export async function inTurns<T, R>(
  subjects: readonly T[],
  measure: (subject: T) => Promise<R>,
  count = ROUNDS,
) {
  const results = subjects.map((subject) => ({ subject, rounds: [] as R[] }));
  for (let round = 0; round < count; round += 1)
    for (const { subject, rounds } of round % 2 ? results.toReversed() : results)
      rounds.push(await measure(subject));
  return results.map(({ rounds }) => rounds);
}

/** Runs in the page. Resolves when each typist's marks have been shown, and saved. */
function watchKeys(
  minutes: HTMLElement,
  options: { marks: readonly string[]; count: number; saves: boolean },
) {
  const { marks, count, saves } = options;
  const now = (): number => performance.timeOrigin + performance.now();
  const times = { pressed: [] as number[], shown: marks.map((): number[] => []), saved: [] as number[] };
  const onKey = ({ key, timeStamp }: KeyboardEvent): void => {
    if (key !== ' ') times.pressed.push(performance.timeOrigin + timeStamp);
  };
  addEventListener('keydown', onKey, true);
  const { add } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.add = function (...values) {
    const keys = times.pressed.length;
    if (this.name === 'updates')
      this.transaction.addEventListener('complete', () => {
        while (times.saved.length < keys) times.saved.push(now());
      });
    return add.apply(this, values);
  };
  // Only the end is read, or counting would cost more below longer minutes.
  const counts = (): number[] => {
    const end = `${minutes.lastElementChild?.previousElementSibling?.textContent}${minutes.lastElementChild?.textContent}`;
    return marks.map((mark) => end.split(mark).length);
  };
  const before = counts();
  const observer = new MutationObserver(() =>
    requestAnimationFrame(() => {
      const present = counts();
      for (const [at, shown] of times.shown.entries())
        while (shown.length < Number(present[at]) - Number(before[at])) shown.push(now());
    }),
  );
  observer.observe(minutes, { subtree: true, childList: true, characterData: true });
  return {
    finish: async () => {
      const deadline = now() + 60_000;
      const lengths = (): number[] =>
        [...times.shown, ...(saves ? [times.saved] : [])].map(({ length }) => length);
      while (Math.min(...lengths()) < count) {
        if (now() > deadline) throw new Error(`Of ${count} keys, hers, his and saved: ${lengths()}`);
        await new Promise((resolve) => setTimeout(resolve, 200));
      }
      observer.disconnect();
      removeEventListener('keydown', onKey, true);
      IDBObjectStore.prototype.add = add;
      return times;
    },
  };
}

export async function threadMs(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics');
  return Number(metrics.find(({ name }) => name === 'ThreadTime')?.value) * 1_000;
}

/** Percent of a core, on the page's main thread. */
export async function idleShare(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const shares: number[] = [];
  while (shares.length < IDLE.spells) {
    const before = await threadMs(session);
    await delay(IDLE.ms);
    shares.push((100 * ((await threadMs(session)) - before)) / IDLE.ms);
  }
  return quantile(shares, 0.5);
}

/** Each has the caret in one of the last two lines. Without `saves`, the pages have no disk. */
export async function typeTogether(her: Page, him: Page, slowdown: number, saves = true): Promise<Delays> {
  const marks = LETTERS;
  const isSpace = (key: number): boolean => key % (WORD_LENGTH + 1) === WORD_LENGTH;
  const count = KEYS - Math.floor(KEYS / (WORD_LENGTH + 1));
  // Both watch before either types.
  const seats = await Promise.all(
    [her, him].map(async (page) => ({
      page,
      watcher: await minutesOf(page).evaluateHandle(watchKeys, { marks, count, saves }),
    })),
  );
  const [hers, his] = await Promise.all(
    seats.map(async ({ page, watcher }, at) => {
      const session = await page.context().newCDPSession(page);
      if (page === her) await session.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
      await session.send('Performance.enable');
      const before = await threadMs(session);
      const start = performance.now() + 500 + (at * KEY_MS) / 2;
      const presses: Promise<unknown>[] = [];
      for (let index = 0; index < KEYS; index += 1) {
        await delay(Math.max(0, start + index * KEY_MS - performance.now()));
        const key = isSpace(index) ? ' ' : (marks[at] ?? '');
        presses.push(session.send('Input.dispatchKeyEvent', { type: 'keyDown', key, text: key }));
        presses.push(session.send('Input.dispatchKeyEvent', { type: 'keyUp', key }));
      }
      await Promise.all(presses);
      const times = await watcher.evaluate(({ finish }) => finish());
      const work = ((await threadMs(session)) - before) / KEYS;
      await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
      await session.detach();
      return { ...times, work };
    }),
  );
  const since = (pressed: readonly number[] = [], later: readonly number[] = []): number[] =>
    pressed.map((time, key) => Number(later[key]) - time);
  return {
    hersToHim: since(hers?.pressed, his?.shown[0]),
    hisToHer: since(his?.pressed, hers?.shown[1]),
    hersToHerself: since(hers?.pressed, hers?.shown[0]),
    hersToDisk: since(hers?.pressed, hers?.saved),
    work: [Number(hers?.work), Number(his?.work)],
  };
}

export const SLOWED_ROWS = [
  ['hersToHim', 'her key until he sees it'],
  ['hisToHer', 'his key until she sees it'],
  ['hersToHerself', 'her key until she sees it'],
  ['hersToDisk', 'her key until it is saved'],
] as const;
