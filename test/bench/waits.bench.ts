// What a user waits for in the built app, beside the last release and the command line: Start now, a reload and Publish.
// It drives Chromium, and also Electron where that is installed. QUORUM_BENCH_MEETING names another meeting than the sample.
// Three rounds can be off by a third, so set QUORUM_ROUNDS=11 for a figure.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import * as Y from 'yjs';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { appendRunEvent } from '../../shared/doc/commands/run.ts';
import { writeRecord } from '../../shared/doc/record.ts';
import type { EventId } from '../../shared/domain/ids.ts';
import { agendaItems } from '../../shared/domain/plan/find-item.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { readMeetingJson } from '../../shared/import/meeting-json.ts';
import { launchApp, SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { answerQuestions } from '../doubles/shell-answers.ts';
import { startApp } from '../e2e/support/app.ts';
import { shortcut } from '../e2e/support/keys.ts';
import { quantile } from '../net/app/key-times.ts';
import { BENCH_MEETING, convert } from './publish.bench.ts';
import { inSchemaOf, putMeeting } from './put-meeting.ts';
import { RELEASE, releaseCheckout } from './release.ts';

const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 3);
const MEETING = 'bench-waits-00000000000';
/** How long the user looks at a screen before the next click, and before Publish in a meeting that has ended. */
const [LOOK_MS, GOODBYE_MS] = [2_000, 5_000];
const MINUTES = '[data-current-minutes] [contenteditable="true"]';
export const FIRST_PAGE = '[data-page="1"] span';

/** Each wait's goal, as a multiple of the release or of the command line. */
const GOALS = {
  'Start now': [1, RELEASE],
  'a reload in a meeting': [1.05, RELEASE],
  'Publish, first visit': [1, 'its command line'],
  'Publish again': [1, RELEASE],
  'Publish after the end': [0.25, 'its command line'],
  'Publish on the day after': [1, RELEASE],
} as const;
type Wait = keyof typeof GOALS;

interface Opened {
  readonly page: Page;
  close(): Promise<void>;
}

export async function bench(): Promise<readonly BenchResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-bench-'));
  const checkouts = [releaseCheckout(), ROOT] as const;
  const results: BenchResult[] = [];
  try {
    const json = join(folder, 'meeting.json');
    convert(checkouts[0], BENCH_MEETING, json);
    const runs = [1, 2, 3].map(
      () => convert(checkouts[0], BENCH_MEETING, join(folder, 'meeting.pdf')).seconds,
    );
    const commandLine = 1000 * quantile(runs, 0.5);
    results.push(figure(`the command line of ${RELEASE}`, commandLine, 'ms'));
    const hosts = { Chromium: inBrowser, ...(SHELL_RUNS_ON === 'electron' && { Electron: onDesktop }) };
    for (const [host, open] of Object.entries(hosts)) {
      const rounds = checkouts.map((): Record<Wait, number>[] => []);
      for (let round = 0; round < ROUNDS; round += 1)
        for (const [side, checkout] of checkouts.entries()) {
          const { page, close } = await open(join(checkout, 'dist', 'renderer'));
          rounds[side]?.push(
            await timeWaits(page, await inSchemaOf(checkout, atLastItem(json))).finally(close),
          );
        }
      for (const [wait, [goal, beside]] of Object.entries(GOALS)) {
        const [before = 0, now = 0] = rounds.map((all) =>
          quantile(
            all.map((times) => times[wait as Wait]),
            0.5,
          ),
        );
        results.push(
          figure(`${host}: ${wait}, ${RELEASE}`, before, 'ms'),
          figure(`${host}: ${wait}`, now, 'ms'),
          figure(
            `${host}: ${wait}, against ${beside}`,
            now / (beside === RELEASE ? before : commandLine),
            'x',
            goal,
          ),
        );
      }
    }
    return results;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export async function inBrowser(renderer: string, keepsApp = false): Promise<Opened> {
  const served = await serveApp(0, renderer);
  const app = await startApp({ served, keepsApp, listsOfflineFiles: true });
  return { page: await app.open(), close: () => app.close().finally(served.close) };
}

async function onDesktop(renderer: string): Promise<Opened> {
  const app = await launchApp({ renderer });
  await answerQuestions(app, 1);
  return { page: await app.page(), close: app.dispose };
}

/** The meeting as a document whose last item is running. */
export function atLastItem(json: string): Uint8Array {
  const read = readMeetingJson(readFileSync(json, 'utf8'));
  const item =
    read.ok &&
    agendaItems(read.value.days).findLast(({ kind, cancelled }) => kind === 'topic' && cancelled === null);
  if (!read.ok || !item) throw new Error('The meeting has no item to run');
  const doc = new Y.Doc();
  // It is put on the disk without a register, for which Publish would wait in a series.
  writeRecord(doc, { ...read.value, meta: { ...read.value.meta, series: '' } });
  appendRunEvent(doc, {
    id: 'start' as EventId,
    at: Date.now() as Instant,
    by: '',
    type: 'start',
    item: item.id,
  });
  return Y.encodeStateAsUpdateV2(doc);
}

export async function timeWaits(page: Page, meeting: Uint8Array): Promise<Record<Wait, number>> {
  const tab = (view: string): Locator => page.locator(`nav a[href$="/${view}"]`).first();
  const reload = async (): Promise<number> => {
    await tab('run').click();
    await delay(LOOK_MS);
    await page.reload({ waitUntil: 'commit' });
    return shownAt(page, MINUTES);
  };
  const startNow = await timeClick(page.getByRole('button', { name: /^Start .*now/ }), MINUTES);
  await putMeeting(page, MEETING, meeting);
  await page.goto(page.url().replace(/#.*/, `#/m/${MEETING}/run`));
  await page.locator(`nav a[href$="${MEETING}/run"]`).waitFor();
  // The browser fills its code cache on the second load.
  await reload();
  const first = await timeClick(tab('publish'), FIRST_PAGE);
  await tab('run').click();
  const again = await timeClick(tab('publish'), FIRST_PAGE);
  const reloaded = await reload();
  await page.keyboard.press(shortcut('palette'));
  await page.getByRole('dialog').locator('input').fill('End');
  await page.getByRole('menuitem', { name: /^End (day|meeting)/ }).click();
  const afterEnd = await timeClick(tab('publish'), FIRST_PAGE, GOODBYE_MS);
  await tab('run').click();
  await delay(LOOK_MS);
  await page.reload({ waitUntil: 'commit' });
  return {
    'Start now': startNow,
    'a reload in a meeting': reloaded,
    'Publish, first visit': first,
    'Publish again': again,
    'Publish after the end': afterEnd,
    'Publish on the day after': await timeClick(tab('publish'), FIRST_PAGE, GOODBYE_MS),
  };
}

export async function timeClick(target: Locator, selector: string, pause = LOOK_MS): Promise<number> {
  await target.waitFor();
  await delay(pause);
  const clickedAt = await target.evaluate((element: HTMLElement) => {
    setTimeout(() => element.click());
    return performance.now();
  });
  return (await shownAt(target.page(), selector)) - clickedAt;
}

export function shownAt(page: Page, selector: string): Promise<number> {
  return page.evaluate(async (wanted) => {
    for (const limit = performance.now() + 120_000; performance.now() < limit; ) {
      await new Promise((resolve) => setTimeout(resolve, 10));
      if (document.querySelector(wanted)) return performance.now();
    }
    throw new Error(`Nothing like ${wanted} appeared`);
  }, selector);
}
