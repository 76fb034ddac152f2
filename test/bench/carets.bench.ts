// What drawing other people's carets costs a frame while two people type.
import type { XmlText } from 'yjs';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { bundlePage } from '../e2e/support/bundled-page.ts';
import { quantile } from '../net/app/key-times.ts';

export async function bench(): Promise<readonly BenchResult[]> {
  const { browser, url, close } = await bundlePage('test/renderer/editor/carets/page');
  try {
    const page = await browser.newPage();
    await page.goto(url);
    const minutes = page.getByRole('textbox', { name: 'Minutes of mara' });
    await minutes.waitFor();
    await page.evaluate(() => {
      window.pair.fill(Array.from({ length: 300 }, (_, index) => `line ${index} of the minutes`));
      window.pair.show({ other: false });
    });
    await minutes.getByText('line 20 of').click();
    const times = await page.evaluateHandle(() => {
      const { put, position } = window.pair;
      for (let line = 12; line < 21; line += 1)
        put('mara', `P${line}`, `P${line}`, {
          head: position(line, 5),
          anchor: position(line, line % 2 ? 9 : 5),
        });
      const work: number[] = [];
      const request = window.requestAnimationFrame.bind(window);
      window.requestAnimationFrame = (call) =>
        request((at) => {
          const began = performance.now();
          call(at);
          work.push(performance.now() - began);
        });
      return work;
    });
    for (let key = 0; key < 60; key += 1) {
      await page.keyboard.type('a');
      await page.evaluate(() => (window.pair.sides.ruya.text.get(25) as XmlText).insert(1, 'x'));
    }
    return [figure('frame callback with nine carets, p50', quantile(await times.jsonValue(), 0.5), 'ms', 4)];
  } finally {
    await close();
  }
}
