// Search over years of meetings, in the built app in a real Chromium: 500 meetings of 20,000 characters that were never
// indexed, as after an update; how long the page is held meanwhile; then questions of all kinds, as typed.
import { serialize, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Page } from 'playwright-core';
import * as Y from 'yjs';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { createPassageIndex } from '../../renderer/storage/search/passage-index.ts';
import { writeRecord } from '../../shared/doc/record.ts';
import { passagesOf } from '../../shared/domain/search/passages.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { type App, startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { type BigLibrary, buildBigLibrary } from './big-library.ts';
import { putMeeting } from './put-meeting.ts';

const MEETINGS = 500;
const CHARACTERS = 20_000;
const TODAY = new Date().toISOString().slice(0, 10) as CalendarDate;

export async function bench(): Promise<readonly BenchResult[]> {
  const library = buildBigLibrary(MEETINGS, CHARACTERS, TODAY);
  const app = await startApp();
  try {
    const page = await app.open();
    await page.locator('main h1').waitFor();
    for (const { id, record } of library.records) {
      const doc = new Y.Doc();
      writeRecord(doc, record);
      await putMeeting(page, id, Y.encodeStateAsUpdateV2(doc));
      doc.destroy();
    }
    await page.close();
    const first = await measureBuild(app);
    const next = await measureBuild(app);
    const times = await ask(next.page, questions(library));
    const answers = times.map(({ answered }) => answered);
    const shown = times.map(({ shown }) => shown);
    return [
      figure('search: answer, p50', quantile(answers, 0.5), 'ms'),
      figure('search: answer, p95', quantile(answers, 0.95), 'ms', 50),
      figure('search: from the letter to the hits on screen, p95', quantile(shown, 0.95), 'ms'),
      figure('search: index made from 500 documents, in its worker', first.ms, 'ms'),
      figure('search: longest task on the page meanwhile, once that has started', first.held, 'ms', 50),
      figure('search: longest task of the page in its own first second', first.starting, 'ms'),
      figure('search: ready after a later start', next.ms, 'ms'),
      figure('search: longest task on the page meanwhile, later start', next.held, 'ms', 50),
      figure('search: longest task of the page in its own first second, later start', next.starting, 'ms'),
      ...sizes(library),
    ];
  } finally {
    await app.close();
  }
}

interface Build {
  readonly page: Page;
  readonly ms: number;
  /** The longest tasks of the page: in its first second, which has them in an empty library too, and after it. */
  readonly starting: number;
  readonly held: number;
}

/** From the first picture of the app to everything being found. */
async function measureBuild(app: App): Promise<Build> {
  const page = await app.context.newPage();
  await page.goto(`${app.url}#/search`);
  await page.getByRole('searchbox').waitFor();
  const times = await page.evaluate(async () => {
    const start = performance.now();
    let [starting, held] = [0, 0];
    new PerformanceObserver((list) => {
      for (const { startTime, duration } of list.getEntries()) {
        if (startTime < start + 1_000) starting = Math.max(starting, duration);
        else held = Math.max(held, duration);
      }
    }).observe({ type: 'longtask' });
    while (!document.querySelector('main progress')) await new Promise((resolve) => setTimeout(resolve, 5));
    // It is gone for good when it stays away.
    let last = performance.now();
    while (performance.now() - last < 1_500) {
      if (document.querySelector('main progress')) last = performance.now();
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    return { ms: last - start, starting, held };
  });
  return { page, ...times };
}

/** Common, usual and rare words, alone and together, begun, misspelt, in quotes. */
function questions({ words }: BigLibrary): readonly string[] {
  const word = (rank: number) => words[rank] ?? '';
  const slip = (text: string) => `${text.slice(0, 2)}${text.charAt(3)}${text.charAt(2)}${text.slice(4)}`;
  return [0, 3, 20, 100, 400, 1_500, 6_000, 20_000].flatMap((rank) => [
    word(rank),
    `${word(rank)} ${word(rank + 7)}`,
    word(rank + 1).slice(0, 3),
    slip(word(rank + 2_000)),
    `${slip(word(rank + 3_000))} ${word(rank)}`,
    `"${word(rank)} ${word(rank + 1)}"`,
    `mara ${word(rank)} ${word(5)}`,
  ]);
}

function ask(page: Page, asked: readonly string[]): Promise<readonly { answered: number; shown: number }[]> {
  return page.evaluate(async (all) => {
    const field = document.querySelector<HTMLInputElement>('input[type="search"]');
    const write = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set;
    const answers = () => performance.getEntriesByName('search');
    const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    const times: { answered: number; shown: number }[] = [];
    for (const words of all) {
      const before = answers().length;
      const start = performance.now();
      write?.call(field, words);
      field?.dispatchEvent(new Event('input', { bubbles: true }));
      while (answers().length === before) await new Promise((resolve) => setTimeout(resolve, 1));
      await frame();
      await frame();
      times.push({ answered: answers().at(-1)?.duration ?? Number.NaN, shown: performance.now() - start });
      // People pause between two questions.
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    return times;
  }, asked);
}

function sizes({ records }: BigLibrary): readonly BenchResult[] {
  setFlagsFromString('--expose_gc');
  const collect: () => void = runInNewContext('gc');
  const passages = records.map(({ record }) => passagesOf(record));
  const stored = passages.reduce((sum, each) => sum + serialize(each).byteLength, 0);
  collect();
  const before = process.memoryUsage();
  const index = createPassageIndex();
  for (const [at, { id, record }] of records.entries()) {
    const { title, series } = record.meta;
    index.put({ id, title, series, firstDay: null, live: false }, passages[at] ?? []);
  }
  collect();
  const after = process.memoryUsage();
  const words = after.heapUsed + after.arrayBuffers - before.heapUsed - before.arrayBuffers;
  return [
    figure('search: passages on the disk', stored / 1e6, 'MB'),
    figure('search: memory of the index and its passages', (words + stored) / 1e6, 'MB'),
  ];
}
