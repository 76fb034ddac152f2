import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { EventId, ItemId } from '../../shared/domain/ids.ts';
import { writeMeetingJson } from '../../shared/publish/write-meeting-json.ts';
import {
  at,
  bullets,
  day,
  doc,
  emptyRecord,
  item,
  link,
  NOW,
  para,
  text,
} from '../shared/publish/sample-record.ts';
import { startApp } from './support/app.ts';
import { importPage } from './support/import-page.ts';

const papers = ['Survey', 'Offer A', 'Offer B', 'Photos'].map((name, index) => ({
  type: 'listItem' as const,
  content: [para(text(name, link(`https://papers.example/${index}`)))],
}));
const RECORD = emptyRecord({
  run: [{ id: 'start' as EventId, type: 'start', item: 'roof' as ItemId, at: NOW, by: '' }],
  days: [
    day('d', '2026-03-11', [
      item('roof', { title: 'Roof', start: at(9), duration: '10', prep: doc(bullets(...papers)) }),
      item('budget', {
        title: 'Budget',
        duration: '10',
        prep: doc(
          para('Read this first. '.repeat(40)),
          para(text('Accounts', link('https://papers.example/a'))),
        ),
      }),
      item('staff', {
        title: 'Staff',
        duration: '10',
        confidential: true,
        prep: doc(para('Salary of the keeper')),
      }),
    ]),
  ],
});

test('Plan has the overview, shows preparation with its links, and leads to the running item', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-overview-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'board.json'), writeMeetingJson(RECORD));
  const app = await startApp();
  onTestFinished(() => app.close());
  const page = await app.open();
  await importPage(page, join(folder, 'board.json'));
  const plan = page.getByRole('main', { name: 'Plan' });

  await plan.getByRole('link', { name: 'Photos' }).waitFor();
  // One is in the text, and one stands under the fold.
  await expect.poll(() => plan.locator('a', { hasText: 'Accounts' }).count()).toBe(2);
  expect(await plan.getByRole('button', { name: /^Show all/ }).count()).toBe(1);
  expect(await plan.textContent()).not.toContain('Salary');
  await plan.getByRole('button', { name: 'Show preparation: Staff' }).click();
  await plan.getByText('Salary of the keeper').waitFor();

  await plan.getByRole('button', { name: 'Add an overview' }).click();
  await page.keyboard.type('d: Choose a roofer');
  await page.keyboard.press('ControlOrMeta+Shift+d');
  await page.keyboard.press('Enter');
  const overview = plan.getByRole('textbox', { name: 'Overview' });
  await expect.poll(() => overview.locator('> p').allTextContents()).toEqual(['d: Choose a roofer', '']);
  await overview.evaluate((element) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/html', '<p>So far</p><div data-decision data-id="d1">Tiles</div><p>More</p>');
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  const lines = ['d: Choose a roofer', 'So far', 'Decision: Tiles', 'More'];
  await expect.poll(() => overview.locator('> p').allTextContents()).toEqual(lines);

  await page.getByRole('button', { name: 'Go to current item' }).click();
  await page.waitForURL(/\/run\/roof$/);
});
