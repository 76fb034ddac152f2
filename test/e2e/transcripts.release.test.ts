// A transcript in a meeting of two days with a confidential item: what is asked, and what may leave.

import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { expect, onTestFinished, test } from 'vitest';
import { writeMeetingJson } from '../../shared/publish/write-meeting-json.ts';
import { wordFile } from '../shared/import/transcript-samples.ts';
import { day, emptyRecord, item } from '../shared/publish/sample-record.ts';
import { startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';

test('asks for the day of a Teams document, and before its words leave a meeting with a confidential item', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  const page = await app.open();
  await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  const press = (name: string | RegExp) =>
    page
      .getByRole('button', { name, exact: true })
      .and(page.locator(':not([data-unselected] *)'))
      .last()
      .click();
  const choose = async (opener: RegExp, files: Record<string, string | Uint8Array>): Promise<void> => {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(opener)]);
    const given = Object.entries(files).map(([name, content]) => ({
      name,
      mimeType: '',
      buffer: Buffer.from(content),
    }));
    await chooser.setFiles(given);
  };
  const days = [
    day('d1', '2026-03-10', [item('Nets'), { ...item('Pay'), confidential: true }]),
    day('d2', '2026-03-11', [item('Fuel')]),
  ];
  await choose(/^Import/, { 'crew.json': writeMeetingJson(emptyRecord({ days })) });
  await press('Import this meeting');
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  await choose(/^Attach files/, {
    'costs.txt': 'Nets cost more.',
    'broken.vtt': 'WEBVTT',
    'more.vtt': 'WEBVTT\n\n00:00:01.000 --> 00:00:02.000\nAda Voss: Hello.',
  });
  await page.getByText(/^broken.vtt is attached as an ordinary file/).waitFor();
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await page.getByRole('button', { name: '3 files' }).first().click();
  await choose(/^Attach files/, {
    'Crew.docx': wordFile([
      'Transcript',
      'Jan van der Meer   0:03\nTwo are torn.',
      'Ada Voss | Acme   0:09\nHe earns too much.',
    ]),
  });
  await page.getByText(/^Which day is this transcript of/).waitFor();
  await press(/Day$/);
  await page.getByRole('option', { name: /10/ }).click();
  await page.getByText(/^Which day/).waitFor({ state: 'detached' });
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('dialog', { name: 'Crew.docx' }).getByRole('button', { name: 'Close' }).click();

  const [zip] = await Promise.all([page.waitForEvent('download'), press('Save all as zip')]);
  expect(zip.suggestedFilename()).toBe('Small meeting, 2026-03-10, files.zip');
  expect(Object.keys(unzipSync(readFileSync(await zip.path())))).toEqual(['01 Nets/costs.txt']);
  await press('Options for Crew.docx');
  await page.getByRole('menuitem', { name: /^Save/ }).click();
  await page
    .getByRole('alertdialog')
    .getByText(/including its confidential items/)
    .waitFor();
  await press('Cancel');
  await page.getByRole('dialog', { name: 'Files' }).getByRole('button', { name: 'Close' }).click();

  await page.getByRole('link', { name: 'Run', exact: true }).click();
  expect(await page.locator('[data-live-announcer] [role=img]').count()).toBe(0);
  await page.getByText('Transcript', { exact: true }).first().click();
  await page.locator('details').getByText('Crew.docx').waitFor();
  await page.getByText('He earns too much.').click();
  await press('Quote in minutes');
  const quote = page.locator('[data-current-minutes] blockquote');
  await page.getByRole('alertdialog', { name: 'Quote in a public item?' }).waitFor();
  expect(await quote.count()).toBe(0);
  await press('Quote in minutes');
  await quote.getByText('Ada Voss | Acme: He earns too much.').waitFor();
  await page.getByRole('region', { name: 'Messages' }).getByRole('button', { name: 'Undo' }).last().click();
  await quote.waitFor({ state: 'detached' });

  const mark = async (): Promise<void> => {
    await page.getByRole('link', { name: 'Plan', exact: true }).click();
    await press('Options for Pay');
    await page.getByRole('menuitem', { name: /confidential/i }).click();
  };
  await mark();
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  await page.getByText('Transcript', { exact: true }).first().click();
  await page.getByText('He earns too much.').click();
  await press('Quote in minutes');
  await quote.waitFor();
  await mark();
  await page
    .getByRole('region', { name: 'Messages' })
    .getByText(/^“Nets” quotes words/)
    .waitFor();
  const saved: string[] = [];
  page.on('download', (file) => saved.push(file.suggestedFilename()));
  await page.keyboard.press('ControlOrMeta+p');
  await page.locator('[data-doubts]').getByText('Ada Voss | Acme: He earns too much.').waitFor();
  // Once the preview is there, a save would be under way or done.
  await page
    .getByText(/^Page 1 of/)
    .first()
    .waitFor();
  // The preview has a Cancel of its own whenever it is brought up to date.
  const panel = page.getByRole('region', { name: 'What to publish' });
  await panel.waitFor();
  expect([await panel.getByRole('button', { name: 'Cancel' }).count(), saved]).toEqual([0, []]);
});
