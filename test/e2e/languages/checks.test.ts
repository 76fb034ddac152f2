import { expect, test } from 'vitest';
import { clippedText, plainWords } from '../support/screen-text.ts';
import { startTour } from '../support/tour.ts';

test('the tours would notice untranslated and clipped text', async () => {
  const { page } = await startTour();
  await page.goto('about:blank');
  await page.setContent(`
    <style>.narrow { width: 20px; white-space: nowrap } p.narrow { overflow: hidden; text-overflow: ellipsis }</style>
    <p>Šååṽéé Quorum</p><p>Šååṽéé now</p><input aria-label="Name">
    <p class="narrow">Çûûţ ööƒƒ</p><button class="narrow">Šþîîļļš</button><p class="narrow">ƀý åå ùsèr</p>`);
  expect(await page.evaluate(plainWords, ['Quorum'])).toEqual(['Šååṽéé now', 'Name']);
  expect(await page.evaluate(clippedText)).toEqual(['Çûûţ ööƒƒ', 'Šþîîļļš']);
});
