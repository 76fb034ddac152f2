// What the app shows when a meeting is missing or damaged, or storage fails.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { crc32 } from '../../../renderer/storage/log/checksum.ts';
import { rootOf } from '../../../shared/doc/schema.ts';
import { byRole, checkScreen, own, startTour, t, tourView } from '../support/tour.ts';

async function addRow(page: Page, table: string, row: object): Promise<void> {
  await page.evaluate(
    ({ table, row }) =>
      new Promise((resolve) => {
        const request = indexedDB.open('quorum');
        request.onsuccess = () => {
          const transaction = request.result.transaction(table, 'readwrite');
          transaction.objectStore(table).add(row);
          transaction.oncomplete = () => resolve(null);
        };
      }),
    { table, row },
  );
}

/** Appends to the open meeting's update log, and opens the meeting again. */
async function reloadWithUpdate(page: Page, bytes: Uint8Array, crc: number): Promise<void> {
  const meeting = new URL(page.url()).hash.split('/')[2];
  await addRow(page, 'updates', { meeting, at: Date.now(), bytes, crc });
  await page.reload();
}

test('missing and damaged meetings, and storage failures', async () => {
  const { app, page } = await startTour();
  await page.goto(`${app.url}#/nowhere`);
  await byRole(page, 'heading', 'app.notFound.title').waitFor();
  await checkScreen(page, 'page-not-found');
  await page.goto(`${app.url}#/m/missing/plan`);
  await byRole(page, 'heading', 'app.open.error.not-found').waitFor();
  await checkScreen(page, 'meeting-not-found');
  await byRole(page, 'button', 'app.failure.home').click();
  await byRole(page, 'button', 'library.startNow').click();
  await tourView(page, 'plan');
  await byRole(page, 'main', 'common.view.plan')
    .getByRole('heading', { level: 1 })
    .getByRole('button')
    .click();
  await byRole(page, 'textbox', 'plan.meetingTitle').fill(own('Board'));
  await page.keyboard.press('Enter');
  await tourView(page, 'run');
  await page.locator('.ProseMirror').click();

  const add = await page.evaluateHandle(() => {
    const original = IDBObjectStore.prototype.add;
    IDBObjectStore.prototype.add = () => {
      throw new DOMException('Full', 'QuotaExceededError');
    };
    return original;
  });
  await page.keyboard.insertText(own('Budget'));
  await byRole(page, 'button', 'app.exportCopy').waitFor();
  await checkScreen(page, 'disk-full', ['Alt']);
  await add.evaluate((original) => {
    IDBObjectStore.prototype.add = original;
  });
  await page.getByText(t('app.save.saved')).first().waitFor();

  const doc = new Y.Doc();
  rootOf(doc, 'people').set('invalid', new Y.Map([['name', 7]]));
  const update = Y.encodeStateAsUpdate(doc);
  await reloadWithUpdate(page, update, crc32(update));
  await byRole(page, 'button', 'app.repair.action').waitFor();
  await page.setViewportSize({ width: 390, height: 800 });
  await checkScreen(page, 'repair', ['Alt']);
  await byRole(page, 'button', 'app.repair.action').click();
  await page.getByText(t('app.repair.doneHint')).waitFor();
  await checkScreen(page, 'repaired', ['Alt']);

  await reloadWithUpdate(page, update, 0);
  await page.getByText(t('app.failure.details')).click();
  await checkScreen(page, 'damaged');
  await byRole(page, 'button', 'app.open.intactCopy').click();
  await page.getByText(t('app.readOnly.damaged')).waitFor();
  await page.getByText(own('Budget')).waitFor();
  await checkScreen(page, 'read-only', ['Alt']);

  await addRow(page, 'settings', { key: 'safety.brought-back', value: 1 });
  await byRole(page, 'link', 'common.home').click();
  await byRole(page.getByRole('status'), 'button', 'common.close').waitFor();
  await checkScreen(page, 'recovered-phone');

  await page.addInitScript(() => {
    indexedDB.open = () => {
      throw new DOMException('Blocked', 'SecurityError');
    };
  });
  await page.reload();
  await page.getByText(t('app.storage.advice.unavailable')).waitFor();
  await checkScreen(page, 'storage-blocked');
  expect(app.problems.splice(0)).toHaveLength(1);
});
