import { expect, test } from 'vitest';
import { axeViolations } from '../support/axe.ts';
import { clippedText, plainWords } from '../support/screen-text.ts';
import { byRole, startTour, t, tourSample } from '../support/tour.ts';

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

test('an open tooltip describes its button, and passes the checks', async () => {
  const { page } = await startTour();
  await tourSample(page);
  const button = byRole(page, 'button', 'plan.day.add');
  await page.keyboard.press('Tab');
  await button.focus();
  const tooltip = page.locator('[role=tooltip]', { hasText: t('plan.day.add') });
  expect(await tooltip.getAttribute('id')).toBe(await button.getAttribute('aria-describedby'));
  expect(await axeViolations(page)).toEqual([]);
});

test('the name of a list option includes its description', async () => {
  const { app } = await startTour();
  const page = await app.open('#/settings');
  await byRole(page, 'combobox', 'settings.zone').fill('Phoenix');
  await page.getByRole('option', { name: /^Phoenix.* MST/ }).waitFor();
  // React Aria hides the rest of the page while the list is open, which axe's page-wide rules report.
  expect((await axeViolations(page)).join()).not.toContain('label-content-name-mismatch');
});
