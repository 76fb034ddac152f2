// Opening and typing as the user feels them, in the built app in a real Chromium: a meeting of 36 items x 5,000 characters
// from 180,000 one-character edits; the first paint; what the first screen has to load.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { type App, startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { type BigMeeting, buildBigMeeting } from './big-meeting.ts';
import { measurePresses, type PressTimes, workOf } from './press-times.ts';
import { putMeeting } from './put-meeting.ts';

export const MEETING = 'bench-meeting-000000000';
const EDITOR = '[data-current-minutes] [contenteditable="true"]';
const KEYS = 300;
const ROUNDS = 7;

export async function bench(): Promise<readonly BenchResult[]> {
  const big = buildBigMeeting(36, 5_000);
  return [...(await benchOpening(big)), ...(await benchTyping(big))];
}

async function benchOpening(big: BigMeeting): Promise<readonly BenchResult[]> {
  const app = await startApp();
  try {
    const page = await app.open();
    await page.locator('main h1').waitFor();
    const paints = await measureFirstPaints(app);
    await putMeeting(page, MEETING, big.snapshot);
    await page.close();
    // The first start lists the meeting, which is new to it; nobody waits for that.
    await measureOpen(app, big.items[0]);
    const opens: number[] = [];
    for (let round = 1; round <= ROUNDS; round += 1) {
      opens.push(await measureOpen(app, big.items[round]));
    }
    return [
      figure('first paint, median', quantile(paints, 0.5), 'ms', 300),
      figure('initial JavaScript, gzipped', initialScriptBytes() / 1000, 'kB', 300),
      figure('36 items x 5,000 characters, stored', big.snapshot.byteLength / 1e6, 'MB'),
      figure('opened from the library to first editable text, median', quantile(opens, 0.5), 'ms', 500),
      figure('opened from the library to first editable text, worst', Math.max(...opens), 'ms', 500),
    ];
  } finally {
    await app.close();
  }
}

async function benchTyping(big: BigMeeting): Promise<readonly BenchResult[]> {
  const keys = await measureKeys(big);
  const work = keys.map(workOf);
  const shown = keys.map(({ shown }) => shown);
  return [
    // A display of 60 Hz adds a wait of up to 16.7 ms to any page; how long depends on when the key comes.
    figure('keystroke to paint without the wait for the next frame, p50', quantile(work, 0.5), 'ms'),
    figure('keystroke to paint without the wait for the next frame, p95', quantile(work, 0.95), 'ms', 16),
    figure('keystroke to paint with that wait at 60 Hz, p50', quantile(shown, 0.5), 'ms'),
    figure('keystroke to paint with that wait at 60 Hz, p95', quantile(shown, 0.95), 'ms'),
  ];
}

async function measureFirstPaints(app: App): Promise<number[]> {
  const paints: number[] = [];
  for (let round = 0; round < 7; round += 1) {
    const page = await app.context.newPage();
    await page.goto(`${app.url}#/`);
    paints.push(
      await page.evaluate(async () => {
        const first = () => performance.getEntriesByName('first-contentful-paint')[0];
        while (!first()) await new Promise((resolve) => requestAnimationFrame(resolve));
        return first()?.startTime ?? Number.NaN;
      }),
    );
    await page.close();
  }
  return paints;
}

/** From the click that opens the meeting to text that can be edited, painted; the app has come to rest before. */
export async function measureOpen(app: App, item: string | undefined): Promise<number> {
  const page = await app.context.newPage();
  await page.goto(`${app.url}#/`, { waitUntil: 'networkidle' });
  const time = await page.evaluate(
    async ({ hash, editor }) => {
      const start = performance.now();
      location.hash = hash;
      for (;;) {
        await new Promise((resolve) => requestAnimationFrame(resolve));
        const texts = [...document.querySelectorAll(editor)];
        if (texts.some((text) => (text.textContent ?? '').length > 1_000)) return performance.now() - start;
      }
    },
    { hash: `#/m/${MEETING}/run/${item}`, editor: EDITOR },
  );
  await page.close();
  return time;
}

async function measureKeys({ snapshot, items }: BigMeeting): Promise<readonly PressTimes[]> {
  const app = await startApp();
  try {
    const page = await app.open();
    await page.locator('main h1').waitFor();
    await putMeeting(page, MEETING, snapshot);
    await page.goto(`${app.url}#/m/${MEETING}/run/${items[20]}`);
    await page.reload();
    return await pressKeys(page);
  } finally {
    await app.close();
  }
}

async function pressKeys(page: Page): Promise<readonly PressTimes[]> {
  const minutes = page.locator(EDITOR).filter({ hasText: /.{1000}/ });
  await minutes.waitFor();
  await minutes.click();
  const keys = Array.from({ length: KEYS }, (_, key) => 'abcdefgh ijklmno'[key % 16] ?? 'a');
  return measurePresses(
    page,
    'input',
    keys.map((key) => () => page.keyboard.press(key)),
  );
}

/** The gzipped size of the entry script, the modules that match `lazy`, and all that they import statically. */
export function initialScriptBytes(checkout = ROOT, lazy: readonly RegExp[] = []): number {
  const folder = join(checkout, 'dist', 'renderer');
  const manifest: Record<string, { file: string; imports?: string[] }> = JSON.parse(
    readFileSync(join(folder, '.vite', 'manifest.json'), 'utf8'),
  );
  const seen = new Set<string>();
  const visit = (name: string): void => {
    const chunk = manifest[name];
    if (!chunk || seen.has(chunk.file)) return;
    seen.add(chunk.file);
    for (const next of chunk.imports ?? []) visit(next);
  };
  visit('index.html');
  for (const name of Object.keys(manifest)) if (lazy.some((pattern) => pattern.test(name))) visit(name);
  return [...seen].reduce((sum, file) => sum + gzipSync(readFileSync(join(folder, file))).byteLength, 0);
}
