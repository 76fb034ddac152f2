// How soon the list of questions is there, beside the first preview of the PDF: after End in Run, and on a first visit to Publish.
// Each is timed in a new profile. QUORUM_BENCH_MEETING names another meeting than the sample.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import * as Y from 'yjs';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { appendBlocks } from '../../shared/doc/commands/append-action.ts';
import { readMeeting } from '../../shared/doc/read-meeting.ts';
import { deriveRun } from '../../shared/domain/run/run-state.ts';
import { shortcut } from '../e2e/support/keys.ts';
import { quantile } from '../net/app/key-times.ts';
import { BENCH_MEETING, convert } from './publish.bench.ts';
import { putMeeting } from './put-meeting.ts';
import { atLastItem, FIRST_PAGE, inBrowser, timeClick } from './waits.bench.ts';

const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 3);
const GOAL = 0.2;
const MEETING = 'bench-questions-0000000';
const LIST = '[data-questions]';

export const bench: Bench = async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-bench-'));
  try {
    const json = join(folder, 'meeting.json');
    convert(ROOT, BENCH_MEETING, json);
    const meeting = withQuestion(atLastItem(json));
    const median = async (time: (page: Page) => Promise<number>): Promise<number> => {
      const times: number[] = [];
      for (let round = 0; round < ROUNDS; round += 1) times.push(await inRun(ROOT, meeting, time));
      return quantile(times, 0.5);
    };
    const preview = await median(publish(FIRST_PAGE));
    const lists = { 'after End': await median(end), 'in Publish': await median(publish(LIST)) };
    return [
      figure('the first preview', preview, 'ms'),
      ...Object.entries(lists).flatMap(([where, time]) => [
        figure(`the list ${where}`, time, 'ms'),
        figure(`the list ${where}, against the first preview`, time / preview, 'x', GOAL),
      ]),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
};

/** A meeting without a question would show no list. */
function withQuestion(update: Uint8Array): Uint8Array {
  const doc = new Y.Doc();
  Y.applyUpdateV2(doc, update);
  const { item } = deriveRun(readMeeting(doc).run);
  const content = [{ type: 'text', text: 'Agreed that we mend the roof' }] as const;
  if (!item || !appendBlocks(doc, item, [{ type: 'paragraph', content }]))
    throw new Error('No item is running');
  return Y.encodeStateAsUpdateV2(doc);
}

export const publish =
  (selector: string) =>
  (page: Page): Promise<number> =>
    timeClick(page.locator('nav a[href$="/publish"]').first(), selector);

export async function inRun(
  checkout: string,
  meeting: Uint8Array,
  time: (page: Page) => Promise<number>,
  keepsApp = false,
): Promise<number> {
  const { page, close } = await inBrowser(join(checkout, 'dist', 'renderer'), keepsApp);
  try {
    await page.getByRole('button', { name: /^Start .*now/ }).waitFor();
    await putMeeting(page, MEETING, meeting);
    await page.goto(page.url().replace(/#.*/, `#/m/${MEETING}/run`));
    await page.locator('main [contenteditable="true"]').first().waitFor();
    return await time(page);
  } finally {
    await close();
  }
}

async function end(page: Page): Promise<number> {
  await page.keyboard.press(shortcut('palette'));
  await page.getByRole('dialog').locator('input').fill('End');
  return timeClick(page.getByRole('menuitem', { name: /^End (day|meeting)/ }), LIST);
}
