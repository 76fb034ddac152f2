// The screens on which an import is corrected.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { byRole, checkScreen, own, startTour, t } from '../support/tour.ts';

const minutes = (day: number): string => `${own(`**Harbour board**

Board of the harbour, sitting in the net loft

On deck: Hanna Leeds, Bruno Ekberg`)}

2027-03-${day}

${own(`*Moorings:* Two chains are worn, and the diver will look at the others before the season opens.

Follow-up: Bruno Ekberg to order two chains

*Cranes:* The small crane passed its test.

Settled that the fee rises in summer. It is low. Hanna will tell the owners. Bruno will print the list.

| Berth | Boat |
|---|---|
| North quay | Petrel, moved in autumn |
| Inner basin | Curlew |`)}
`;

/** Translated by Intl and React Aria, which have no pseudo-locale. */
const NAMES = ['and', 'Show', 'suggestions'];

async function choose(page: Page, files: Record<string, string>): Promise<void> {
  await page.evaluate(() => location.assign('#/import'));
  await page.reload();
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    byRole(page, 'button', 'import.chooseFiles').click(),
  ]);
  await chooser.setFiles(
    Object.entries(files).map(([name, text]) => ({
      name,
      mimeType: 'text/plain',
      buffer: Buffer.from(text),
    })),
  );
}

const line = (page: Page, words: string) => page.getByRole('option', { name: own(words) });
const mark = (page: Page, role: 'topic' | 'action' | 'date' | 'decision') =>
  byRole(page.getByRole('group', { name: t('import.markAs') }), 'button', `import.role.${role}`).click();

test('Correcting an import', async () => {
  const { page } = await startTour();
  await choose(page, { 'board.md': minutes(15) });
  await line(page, 'Moorings').waitFor();
  await checkScreen(page, 'review-first', NAMES);

  await line(page, 'Moorings').click();
  await byRole(page, 'radio', 'import.scope.style').click();
  await mark(page, 'topic');
  await line(page, 'Settled').click();
  await byRole(page, 'radio', 'import.scope.part').click();
  await page.getByRole('checkbox', { name: own('Settled') }).press('Space');
  await checkScreen(page, 'review-sentences', NAMES);
  await mark(page, 'decision');
  await page.getByRole('main').getByText(own('in summer.')).waitFor();
  expect(await page.getByRole('main').getByText(own('It is low')).count()).toBe(0);
  await line(page, 'Follow-up').click();
  await byRole(page, 'radio', 'import.scope.text').click();
  await mark(page, 'action');
  await page.getByRole('main').getByText(t('import.role.action'), { exact: true }).waitFor();
  await checkScreen(page, 'review-corrected', NAMES);
  const edit = page.getByRole('button', { name: t('import.editTask') });
  await edit.press('Enter');
  await page.getByRole('dialog').getByRole('textbox').last().fill(own('Dora Marsh'));
  await checkScreen(page, 'review-task', NAMES);
  await byRole(page, 'button', 'common.save').click();
  await page.getByRole('main').getByText(own('Dora Marsh')).waitFor();
  await edit.and(page.locator(':focus')).waitFor();
  await page
    .getByRole('button', { name: t('import.editWords') })
    .first()
    .click();
  await page.getByRole('dialog').getByRole('textbox').fill(own('Anchorage'));
  await checkScreen(page, 'review-wording', NAMES);
  await byRole(page, 'button', 'common.save').click();
  await page.getByRole('main').getByText(own('Anchorage')).waitFor();

  await page.emulateMedia({ colorScheme: 'dark' });
  await line(page, 'Curlew').click();
  await mark(page, 'date');
  await page.getByRole('status').getByText(t('import.finding.correctedNoDate')).waitFor();
  await checkScreen(page, 'review-refused-dark', NAMES);

  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize({ width: 390, height: 800 });
  await checkScreen(page, 'review-result-phone', NAMES);
  await byRole(page, 'button', 'import.line', { line: 20 }).click();
  await expect.poll(() => line(page, 'Curlew').getAttribute('aria-selected')).toBe('true');
  await checkScreen(page, 'review-source-phone', NAMES);

  await page.setViewportSize({ width: 1280, height: 800 });
  await choose(page, { 'a.md': minutes(15), 'b.md': minutes(22) });
  await byRole(page, 'button', 'import.reviewOf', { name: own('Harbour board') }).click();
  await line(page, 'Moorings').click();
  await byRole(page, 'radio', 'import.scope.style').click();
  await mark(page, 'topic');
  await page.getByRole('main').getByText(own('Cranes')).waitFor();
  await checkScreen(page, 'review-archive-file', NAMES);
  await byRole(page, 'button', 'import.backToList').click();
  await checkScreen(page, 'review-archive', NAMES);
});

test('A warning is answered with one press', async () => {
  const { page } = await startTour();
  const text = 'It leaks. The quote was accepted. Bo will ring the roofer. Ann will pay. Bo will turn fifty.';
  await choose(page, { 'a.md': `# Minutes\n\n2025-03-15\n\nPresent: Ann Lee, Bo Ek\n\n## Roof\n\n${text}` });
  await page.locator('aside summary').first().click();
  await byRole(page, 'button', 'import.markOne', { role: t('import.role.decision') }).press('Enter');
  await page.getByRole('main').getByText('The quote was accepted.').waitFor();
  await expect.poll(() => page.locator('aside:focus-within').count()).toBe(1);
  await byRole(page, 'button', 'import.dismiss', { text: 'Bo will turn fifty.' }).click();
  await byRole(page, 'button', 'import.markAll', { role: t('import.role.action'), count: 2 }).click();
  await page.getByRole('main').getByText('ring the roofer. · Bo Ek').waitFor();
  await page.getByRole('main').getByText('pay. · Ann Lee').waitFor();
  expect(await page.getByRole('main').getByText('fifty').count()).toBe(0);
});

test('A long document is drawn only near the window, and its last line can be corrected', async () => {
  const { page } = await startTour();
  const topics = Array.from(
    { length: 500 },
    (_, i) => `## Part ${i}\n\n${`Remark on part ${i}.\n\n`.repeat(9)}`,
  );
  await choose(page, { 'long.md': `# Long\n\n2027-03-15\n\n${topics.join('')}Buy rope` });
  await page.getByRole('listbox').press('End');
  await page.keyboard.press('6');
  await page.getByRole('main').getByText('Buy rope').waitFor();
  await expect.poll(() => page.getByRole('option').count()).toBeLessThan(400);
  await expect.poll(() => page.getByRole('option', { selected: true }).isVisible()).toBe(true);
});
