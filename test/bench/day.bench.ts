// Key latency and memory before and after three people have retyped a day's minutes. QUORUM_PAGE names the wiki page.
import type { Page } from 'playwright-core';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { retypeDay } from '../e2e/support/retype-day.ts';
import { quantile } from '../net/app/key-times.ts';
import { measurePresses, workOf } from './press-times.ts';

const KEYS = [...' the quick brown fox jumps over the lazy dog and goes to bed'];

export async function bench(): Promise<readonly BenchResult[]> {
  const results: BenchResult[] = [];
  const measure = async (page: Page): Promise<void> => {
    const when = results.length === 0 ? 'at the start' : 'at the end';
    await page.keyboard.press('ControlOrMeta+End');
    const times = (
      await measurePresses(
        page,
        'input',
        KEYS.map((key) => () => page.keyboard.press(key)),
      )
    ).map(workOf);
    for (const _ of KEYS) await page.keyboard.press('Backspace');
    await page.getByRole('button', { name: /Synced/ }).waitFor();
    const session = await page.context().newCDPSession(page);
    await session.send('HeapProfiler.collectGarbage');
    results.push(
      figure(`keystroke ${when}, median`, quantile(times, 0.5), 'ms'),
      figure(`keystroke ${when}, p95`, quantile(times, 0.95), 'ms'),
      figure(`JavaScript heap ${when}`, (await session.send('Runtime.getHeapUsage')).usedSize / 1e6, 'MB'),
    );
  };
  const { typed, missing } = await retypeDay({ pace: 110, maxPhrases: Number.POSITIVE_INFINITY, measure });
  if (missing.length > 0) throw new Error(`The PDF lacks: ${missing.join(' ')}`);
  return [...results, figure('words typed, all of them in the PDF', typed.length, 'words')];
}
