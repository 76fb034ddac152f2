// The desktop app with 520 meetings, with and without a Markdown folder, in alternating launches of one profile.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { occurrenceId } from '../../shared/domain/series/next-id.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { launchApp, SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { answerOpenDialog } from '../doubles/shell-answers.ts';
import { quantile } from '../net/app/key-times.ts';
import { putSeries, SERIES_ID } from './long-series.ts';
import { measurePresses, workOf } from './press-times.ts';

const MEETINGS = Number(process.env.QUORUM_BENCH_WEEKS ?? 520);
const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 4);
const KEYS = [...'the roof needs repair '.repeat(4)];
const LAST = `#/m/${occurrenceId(SERIES_ID, '2026-03-10' as CalendarDate)}/run/news`;

const go = (page: Page, route: string): Promise<void> =>
  page.evaluate((hash) => location.assign(hash), route);

async function timeUpdate(page: Page, button: string): Promise<number> {
  await go(page, '#/settings');
  await page.getByRole('button', { name: button }).click();
  const start = performance.now();
  await page.getByText('Up to date', { exact: true }).waitFor({ timeout: 300_000 });
  return performance.now() - start;
}

export async function bench(): Promise<readonly BenchResult[]> {
  const userData = mkdtempSync(join(tmpdir(), 'quorum-bench-'));
  const [folder, settings] = [join(userData, 'minutes'), join(userData, 'settings.json')];
  const written = (): string[] =>
    readdirSync(folder).map((name) => name + statSync(join(folder, name)).mtimeMs);
  async function inApp<T>(work: (page: Page, launchMs: number) => Promise<T>): Promise<T> {
    const app = await launchApp({ renderer: join(ROOT, 'dist', 'renderer'), userData });
    try {
      const page = await app.page();
      await page.waitForFunction(() => document.querySelector('main h1'));
      const launchMs = await app.evaluate(() => process.uptime() * 1000, null);
      await answerOpenDialog(app, folder);
      const result = await work(page, launchMs);
      await app.quit();
      return result;
    } finally {
      await app.dispose();
    }
  }
  try {
    mkdirSync(folder);
    writeFileSync(settings, JSON.stringify({ windows: {}, lastDisplay: null, backupsOff: true }));
    const first = await inApp(async (page) => {
      await putSeries(page, MEETINGS, MEETINGS * 5, '2026-03-13' as CalendarDate);
      return timeUpdate(page, 'Choose folder');
    });
    const chosen = JSON.parse(readFileSync(settings, 'utf8'));
    const subjects = [[], chosen.markdownFolders].map((markdownFolders) => ({
      markdownFolders,
      launch: [] as number[],
      key: [] as number[],
    }));
    const [updates, rewritten]: [number[], number[]] = [[], []];
    for (let round = 0; round < ROUNDS; round += 1)
      for (const { markdownFolders, launch, key } of round % 2 ? subjects : subjects.toReversed()) {
        writeFileSync(settings, JSON.stringify({ ...chosen, markdownFolders }));
        const before = new Set(written());
        await inApp(async (page, launchMs) => {
          launch.push(launchMs);
          await go(page, LAST);
          await page.locator('[data-current-minutes] [contenteditable="true"] p').first().click();
          key.push(
            ...(
              await measurePresses(
                page,
                'input',
                KEYS.map((each) => () => page.keyboard.press(each)),
              )
            ).map(workOf),
          );
          if (markdownFolders.length > 0) updates.push(await timeUpdate(page, 'Update now'));
        });
        rewritten.push(written().filter((file) => !before.has(file)).length);
      }
    return [
      figure(`folder: writing ${written().length} files, on ${SHELL_RUNS_ON}`, first, 'ms'),
      figure('folder: an update after one edit', quantile(updates, 0.5), 'ms'),
      figure('folder: files that one edit rewrites', Math.max(...rewritten), 'files', 1),
      ...(['launch', 'key'] as const).flatMap((step) => {
        const [none = 0, kept = 0] = subjects.map((each) => quantile(each[step], 0.5));
        return [
          figure(`folder: ${step}, median`, kept, 'ms'),
          figure(`folder: ${step}, against no folder`, kept / none, 'x', 1.1),
        ];
      }),
    ];
  } finally {
    rmSync(userData, { recursive: true, force: true, maxRetries: 3 });
  }
}
