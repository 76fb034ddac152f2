// The wiring of the list of doubts. test/shared/publish/doubts.test.ts has its rules.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Attachment } from '../../shared/domain/meeting.ts';
import { writeMeetingJson } from '../../shared/publish/write-meeting-json.ts';
import { day, doc, emptyRecord, item, para } from '../shared/publish/sample-record.ts';
import { startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { importPage } from './support/import-page.ts';
import { openView } from './support/meeting.ts';

/** Its bytes are on no device, so any quotation may be from it. */
const TRANSCRIPT = {
  ...{ id: 'file', name: 'call.vtt', label: '', author: '', date: null, type: '', item: null },
  ...{ size: 1, sha256: 'a'.repeat(64), transcript: true, confidential: true },
} as Attachment;

test('nothing is removed, copied or published until each doubt is answered, and the copy follows the answers', async () => {
  const [app, folder] = [await startApp({ makesPdf: false }), mkdtempSync(join(tmpdir(), 'quorum-doubts-'))];
  onTestFinished(async () => {
    await app.close();
    rmSync(folder, { recursive: true, force: true });
  });
  await app.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const minutes = doc(
    para('The access code is 4471 for the bike shed.'),
    para('Tom sent his apologies as his mother has died.'),
    { type: 'blockquote', content: [para('He earns too much.')] },
  );
  const items = [
    item('a', { title: 'Bikes', minutes }),
    item('b', { title: 'Staffing (confidential)', minutes: doc(para('Kim leaves.')) }),
  ];
  writeFileSync(
    join(folder, 'board.json'),
    writeMeetingJson(emptyRecord({ days: [day('d', '2026-03-10', items)], attachments: [TRANSCRIPT] })),
  );
  const page = await app.open();
  await importPage(page, join(folder, 'board.json'));
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const doubt = (name: RegExp) => page.locator('[data-doubts]').last().getByRole('group', { name });

  await openView(page, 'Plan');
  await page.getByRole('button', { name: '1 file' }).first().click();
  await press('Options for call.vtt');
  await page.getByRole('menuitem', { name: 'Remove' }).click();
  await doubt(/earns/).getByRole('button', { name: 'Leave out' }).click();
  await press('Remove transcript');
  await page.locator('[data-toasts]').getByText('call.vtt removed').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).first().click();

  await openView(page, 'Publish');
  await press('Copy minutes');
  await doubt(/Staffing/)
    .and(page.locator(':focus'))
    .waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await doubt(/Staffing/)
    .getByRole('button', { name: 'Leave out' })
    .click();
  await page.getByText(/^Left out as confidential.*Staffing/).waitFor();
  await doubt(/4471/).getByRole('button', { name: 'Print' }).click();
  await page.getByRole('heading', { name: '1 passage may be confidential' }).waitFor();

  await press('Publish version 1…');
  const dialog = page.getByRole('alertdialog');
  await dialog.getByRole('button', { name: /^Publish/ }).click();
  await doubt(/mother/)
    .and(page.locator(':focus'))
    .waitFor();
  await doubt(/mother/)
    .getByRole('button', { name: 'Leave out' })
    .click();
  await dialog.getByRole('heading', { name: '3 passages checked' }).waitFor();
  await dialog.getByRole('button', { name: /^Publish/ }).click();
  await page.getByRole('button', { name: /^Withdraw version 1/ }).waitFor();

  await press('Copy minutes');
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain('The access code is 4471 for the bike shed.');
  expect(await copied()).toMatch(/version 1.*2 passages\./s);
  expect(await copied()).not.toMatch(/mother|earns|Kim|Staffing/);
});
