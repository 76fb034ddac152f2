// How the time of a paste grows with a table or a style sheet, and what refusing one costs.

import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { bundleProductionPage } from '../e2e/support/bundled-page.ts';

const repeat = (count: number, part: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => part(index)).join('\n');

const sheet = (rules: number): string =>
  `<style>${repeat(rules, (i) => `.xl${i} { text-decoration: ${i % 9 ? 'none' : 'line-through'}; color: black }`)}</style>`;
const table = (rows: number): string =>
  `<table>${repeat(rows, (i) => `<tr><td class=xl${i}>Berth ${i}<td colspan=2>${i}<td>Ann<td>open</tr>`)}</table>`;

/** At the usual size, and at `times` that. */
const CLIPBOARDS: Readonly<Record<string, (times: number) => string>> = {
  table: (times) => sheet(20) + table(100 * times),
  'style sheet': (times) => sheet(1000 * times) + table(10),
};

export async function bench(): Promise<readonly BenchResult[]> {
  const { browser, url, close } = await bundleProductionPage('test/renderer/editor/page');
  try {
    const page = await browser.newPage();
    /** The median of five pastes, each into a new page, in milliseconds. */
    const time = async (html: string, place: string): Promise<number> => {
      const times: number[] = [];
      for (let run = 0; run < 5; run += 1) {
        await page.goto(url);
        const minutes = page.getByRole('textbox', { name: 'Minutes' });
        await minutes.click();
        const paste = (element: Element, [copied, isPlan]: readonly [string, boolean]): number => {
          const clipboardData = new DataTransfer();
          clipboardData.setData('text/html', copied);
          const start = performance.now();
          if (isPlan) window.peer.clipboardText({ text: '', html: copied });
          else element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
          return performance.now() - start;
        };
        times.push(await minutes.evaluate(paste, [html, place === 'Plan'] as const));
      }
      return times.sort((a, b) => a - b)[2] ?? Number.NaN;
    };
    const results: BenchResult[] = [];
    for (const [name, make] of Object.entries(CLIPBOARDS))
      for (const place of ['minutes', 'Plan']) {
        const [usual, large] = [await time(make(1), place), await time(make(10), place)];
        results.push(
          figure(`${place}, usual ${name}`, usual, 'ms'),
          figure(`${place}, ten times the ${name}`, large / usual, '×', 15),
          figure(`${place}, refusing a ${name}`, await time(make(400), place), 'ms', 500),
        );
      }
    return results;
  } finally {
    await close();
  }
}
