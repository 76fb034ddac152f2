// Two people type eight keys a second below 40 and 400 bullets such as "Point 3: ...", beside stock Tiptap and the last release:
// through a sync server and over a direct link, at full speed and with her page slowed down. All take turns. Stock Tiptap always has a server.
// QUORUM_LINES lists the numbers of lines above the typists.

import { setTimeout as delay } from 'node:timers/promises';
import { Server } from '@hocuspocus/server';
import type { TiptapEditorHTMLElement } from '@tiptap/core';
import type { Browser, Page } from 'playwright-core';
import { type Bench, type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { startCall } from '../e2e/crowd/call.ts';
import { bundlePage } from '../e2e/support/bundled-page.ts';
import { minutesOf } from '../e2e/support/meeting.ts';
import { untilLinked } from '../e2e/support/team.ts';
import { quantile } from '../net/app/key-times.ts';
import {
  type Delays,
  idleShare,
  inTurns,
  p95,
  SETTLE_MS,
  SLOWDOWN,
  SLOWED_ROWS,
  startServerCall,
  typeTogether,
} from './busy/measure.ts';
import { startLines } from './crowd/measure.ts';
import { RELEASE, releaseCheckout } from './release.ts';

const LINES = (process.env.QUORUM_LINES ?? '40,400').split(',').map(Number);
/** Below more lines, the slowed rounds run only once. */
const MAX_SLOWED_LINES = 40;
const WAYS = ['sync server', 'direct link'] as const;

type Build = 'stock Tiptap' | typeof RELEASE | 'today';
/** A ratio to another build, or today's highest value. */
type Goal = readonly [against: Build, times: number] | number;

interface Pair {
  readonly build: Build;
  readonly way?: (typeof WAYS)[number];
  readonly pages: readonly Page[];
}

const SLOWED_GOALS: Partial<Record<keyof Delays, Goal>> = {
  hersToHerself: 300,
  hisToHer: 1_500,
  hersToDisk: 1_500,
};

type Closers = (() => Promise<unknown>)[];

async function startQuorum(checkout: string, way: Pair['way'], closers: Closers): Promise<Page[]> {
  const call = await (way === 'direct link' ? startCall(checkout) : startServerCall(checkout));
  closers.push(call.close);
  await call.join();
  if (way === 'direct link') await untilLinked(call.chair, 1);
  return call.pages;
}

async function startStock(browser: Browser, closers: Closers): Promise<Page[]> {
  const bundled = await bundlePage('test/bench/tiptap-page', [], { configFile: false, base: './' });
  closers.push(bundled.close);
  const server = new Server({ address: '127.0.0.1', port: 0, quiet: true, stopOnSignals: false });
  await server.listen();
  closers.push(() => server.destroy());
  const pages: Page[] = [];
  while (pages.length < 2) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, bypassCSP: true });
    closers.push(() => page.close());
    await page.goto(`${bundled.url}#${server.address.port}`);
    await minutesOf(page).waitFor();
    pages.push(page);
  }
  return pages;
}

async function addBullets({ pages }: Pair, from: number, to: number): Promise<void> {
  const words =
    'the group went over the plan for the spring, and asked what it would cost to be ready sooner.';
  const bullets = Array.from(
    { length: to - from },
    (_, at) => `<li><p>Point ${from + at}: ${words}</p></li>`,
  );
  await minutesOf(pages[0] as Page).evaluate(
    (field: TiptapEditorHTMLElement, html) => {
      field.editor?.commands.insertContentAt(0, html, { updateSelection: false });
    },
    `<ul>${bullets.join('')}</ul>`,
  );
  for (const page of pages)
    await minutesOf(page)
      .getByText(`Point ${to - 1}:`)
      .waitFor();
}

const type = ({ pages, build }: Pair, slowdown: number): Promise<Delays> =>
  typeTogether(pages[1] as Page, pages[0] as Page, slowdown, build !== 'stock Tiptap');

/** A figure for each pair, and for each way today's against the build that `goal` names. */
function row(name: string, unit: string, pairs: readonly Pair[], values: readonly number[], goal?: Goal) {
  const of = (build: Build, way: Pair['way']): number =>
    values[pairs.findIndex((pair) => pair.build === build && (pair.way ?? way) === way)] ?? Number.NaN;
  const label = ({ build, way }: Pair): string => [name, way, build].filter(Boolean).join(', ');
  const ratios = WAYS.flatMap((way) =>
    typeof goal === 'object'
      ? figure(`${name}, ${way}, against ${goal[0]}`, of('today', way) / of(goal[0], way), 'x', goal[1])
      : [],
  );
  const limit = ({ build }: Pair) => (build === 'today' && typeof goal === 'number' ? goal : null);
  return [
    ...pairs.map((pair, at) => figure(label(pair), Number(values[at]), unit, limit(pair))),
    ...ratios,
  ].filter(({ value }) => !Number.isNaN(value));
}

async function measureBelow(lines: number, pairs: readonly Pair[]): Promise<BenchResult[]> {
  const quick = await inTurns(pairs, (pair) => type(pair, 1));
  const work = quick.map((rounds) =>
    quantile(
      rounds.flatMap((round) => round.work),
      0.5,
    ),
  );
  const toOther = quick.map((rounds) => p95(rounds, 'hersToHim', 'hisToHer'));
  const isShort = lines <= MAX_SLOWED_LINES;
  const slowed = await inTurns(pairs, (pair) => type(pair, SLOWDOWN), isShort ? undefined : 1);
  const below = `below ${lines} bullets`;
  return [
    ...row(`${below}: the main thread for a pair of keys`, 'ms', pairs, work, ['stock Tiptap', 1.3]),
    ...row(`${below}: a key until the other sees it, p95`, 'ms', pairs, toOther, [RELEASE, 1.1]),
    ...SLOWED_ROWS.flatMap(([kind, name]) =>
      row(
        `${below}, slowed: ${name}, p95`,
        'ms',
        pairs,
        slowed.map((rounds) => p95(rounds, kind)),
        SLOWED_GOALS[kind],
      ),
    ),
  ];
}

export const bench: Bench = async () => {
  const closers: Closers = [];
  try {
    const pairs: Pair[] = [];
    for (const way of WAYS)
      for (const [build, checkout] of [
        [RELEASE, releaseCheckout()],
        ['today', ROOT],
      ] as const)
        pairs.push({ build, way, pages: await startQuorum(checkout, way, closers) });
    const browser = pairs[0]?.pages[0]?.context().browser() as Browser;
    pairs.unshift({ build: 'stock Tiptap', pages: await startStock(browser, closers) });
    await Promise.all(pairs.map(({ pages }) => startLines(pages)));
    // This round only warms up.
    await Promise.all(pairs.map((pair) => type(pair, 1)));
    await delay(SETTLE_MS);
    const idle = await Promise.all(pairs.map(({ pages }) => Promise.all(pages.map(idleShare))));
    const results = ['the page that imported the agenda', 'a guest’s page'].flatMap((whose, at) =>
      row(
        `nobody types: ${whose}`,
        '% of a core',
        pairs,
        idle.map((shares) => Number(shares[at])),
        at === 0 ? [RELEASE, 0.4] : [RELEASE, 1],
      ),
    );
    for (const [at, lines] of LINES.entries()) {
      for (const pair of pairs) await addBullets(pair, LINES[at - 1] ?? 0, lines);
      await delay(SETTLE_MS);
      results.push(...(await measureBelow(lines, pairs)));
    }
    return results;
  } finally {
    for (const close of closers.reverse()) await close();
  }
};
