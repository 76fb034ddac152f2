// Exporting from the app: redaction in every format, the same PDF as the command line, kept choices, sending.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { popplerTool } from '../../build/scripts/tools.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { loadTranslator, matchLanguage } from '../../shared/i18n/load-translator.ts';
import { ENGLISH } from '../../shared/i18n/message.ts';
import { FORMAT_IDS, isRedacted } from '../../shared/publish/export-formats.ts';
import { READ_EVERYTHING, secretsIn } from '../cli/redaction-table.ts';
import { exported, exportedText, sample, samplePath } from '../shared/publish/export-samples.ts';
import { type App, startApp } from './support/app.ts';
import { importPage } from './support/import-page.ts';
import { exportAs, openView } from './support/meeting.ts';
import { choose, chooseFormat, previewOf, sendOtherWay, showOptions } from './support/publish.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
  await app.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await app.context.addInitScript(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  await app.context.clock.install({ time: '2026-12-21T09:00:00Z' });
  page = await app.open();
  await importPage(page, samplePath('secret.quorum'));
  await openView(page, 'Publish');
});
afterAll(() => app.close());

const press = (name: string) => page.getByRole('button', { name }).click();
const format = (name: string) => chooseFormat(page, name);
const toggle = (name: string) => page.getByRole('switch', { name }).press('Space');
const shown = (text: string) => previewOf(page).getByText(text).first().waitFor();
const clipboard = (type: string) =>
  page.evaluate(
    async (wanted) => (await (await navigator.clipboard.read())[0]?.getType(wanted))?.text() ?? '',
    type,
  );

async function downloaded(button: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), press(button)]);
  return readFileSync(await download.path());
}

test.each(FORMAT_IDS)('%s holds no secret, or says that it holds all', async (id) => {
  await format(ENGLISH.format(`publish.format.${id}`));
  if (id === 'pdf') await toggle('Can be reopened');
  if (id === 'ics') await toggle('Dial-in details');
  const text = await READ_EVERYTHING[id](await downloaded(ENGLISH.format(`publish.save.${id}`)));
  expect(text).toContain('Mara Lind');
  if (isRedacted(id)) return expect(secretsIn(text)).toEqual([]);
  expect(text).toContain('ZZDECISION');
  await page.getByText('including confidential items').waitFor();
});

test('Copy minutes gives HTML and Markdown, with confidential items only for the copy that asks', async () => {
  const copied = async (): Promise<string[]> => {
    await press('Copy minutes');
    return [await clipboard('text/html'), await clipboard('text/plain')];
  };
  await format('Markdown');
  await toggle('Confidential items');
  for (const text of await copied()) expect(text).toMatch(/Confidential.*ZZDECISION/s);
  await page.getByRole('switch', { name: 'Confidential items', checked: false }).waitFor();
  await page.getByText(/^Left out as confidential: \d/).waitFor();
  const [html, markdown] = await copied();
  expect(html).toMatch(/<h2>.*<li>☐.*Public task/s);
  expect(markdown).toBe(String(await downloaded('Save Markdown')));
  expect(secretsIn(`${html} ${markdown}`)).toEqual([]);
});

test('choices are kept after leaving and after a reload', async () => {
  await openView(page, 'Publish');
  await format('PDF');
  await shown('ZZPREPOPEN');
  await toggle('Preparation notes');
  await page.getByRole('textbox', { name: 'Footer' }).fill('Registered charity 123');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press('Add logo')]);
  await chooser.setFiles('build/icons/icon.png');
  await page.getByRole('img', { name: 'Logo' }).waitFor();
  await choose(page, 'Language', 'Deutsch');
  await shown('Beschlüsse');
  await openView(page, 'Plan');
  await page.reload();
  await openView(page, 'Publish');
  await shown('Registered charity 123');
  await shown('Beschlüsse');
  expect(await previewOf(page).textContent()).not.toContain('ZZPREPOPEN');
  await page.getByText(/^With: .*Logo and Footer · Without: Preparation notes$/).waitFor();
  expect(await page.getByRole('switch').count()).toBe(0);
  await showOptions(page);
  await press('Remove logo');
});

test('ending the meeting offers a draft and the summary', async () => {
  await openView(page, 'Run');
  const presses = [
    /^Start/,
    /^Next: Confidential item/,
    /^Next: Budget/,
    /^Next: Sales/,
    /^Next: Confidential item/,
    /^End meeting/,
  ];
  for (const name of presses) {
    await page.clock.fastForward('05:00');
    await page.getByRole('button', { name }).first().click();
  }
  await page.getByRole('link', { name: 'Send minutes' }).click();
  await sendOtherWay(page, 'Copy summary');
  const [html, markdown] = [await clipboard('text/html'), await clipboard('text/plain')];
  expect(html).toContain('<li>D2 Public decision');
  expect(markdown).toContain('- A1 **Tobias Renn:** Public task');
  await page.getByLabel('Subject').fill('Our minutes');
  await page.getByLabel('To', { exact: true }).fill('ZZMAIL@example.org');
  await page.evaluate(() => navigator.clipboard.writeText('Research Desk <r&d@example.org>'));
  await page.keyboard.press('ControlOrMeta+v');
  await page.getByRole('textbox', { name: 'Summary' }).pressSequentially('Hello');
  const draft = await downloaded('Save email with PDF');
  expect(draft.toString()).toContain(' r&d@example.org\r\nSubject: Our minutes\r\n');
  expect(await READ_EVERYTHING.eml(draft)).toContain('Hello');
  expect(draft.toString()).toContain('To: ZZMAIL@example.org');
  expect(secretsIn(html + markdown + (await READ_EVERYTHING.eml(draft)))).toEqual([]);
  await page.keyboard.press('Escape');
  await page.waitForURL(/\/publish$/);
});

test('an edited summary is not sent unseen after the meeting has changed', async () => {
  await openView(page, 'Plan');
  await page.getByRole('table').getByRole('button', { name: 'Options for Budget' }).click();
  await page.getByRole('menuitem', { name: 'Mark as confidential' }).click();
  await openView(page, 'Run');
  await page.getByRole('link', { name: 'Send minutes' }).click();
  await page.getByText('The meeting has changed since you edited').waitFor();
  for (const name of ['Other ways', 'Save email with PDF'])
    await expect.poll(() => page.getByRole('button', { name }).isDisabled()).toBe(true);
  await press('Keep edits');
  await press('Other ways');
  // A menu gives the focus back with the next frame, and Escape may come sooner.
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5_000));
  await page.getByRole('menuitem', { name: 'Copy summary' }).press('Enter');
  await page.getByRole('menu').waitFor({ state: 'detached' });
  expect(await clipboard('text/plain')).toContain('Hello');
  await page.keyboard.press('Escape');
  await page.clock.resume();
  await page.waitForURL(/\/publish$/);
});

test('closing Send keeps a confidential mail and its edits, until a copy has been made', async () => {
  const isOn = () => page.getByRole('switch', { name: 'Confidential items' }).isChecked();
  await showOptions(page);
  await toggle('Confidential items');
  await page.getByText('Confidential items are included.').waitFor();
  await press('Send…');
  await page.getByLabel('Subject').fill('For the board');
  await page.keyboard.press('Escape');
  await expect.poll(() => page.getByRole('dialog').count()).toBe(0);
  await expect.poll(isOn).toBe(true);
  await press('Send…');
  await expect.poll(() => page.getByLabel('Subject').inputValue()).toBe('For the board');
  await sendOtherWay(page, 'Copy as Markdown');
  await page.getByText('Summary copied.').waitFor();
  await page.keyboard.press('Escape');
  await expect.poll(isOn).toBe(false);
});

test('on Windows, an email without the PDF to several people is a file that addresses each of them', async () => {
  await page.evaluate(() =>
    Object.defineProperty(navigator, 'userAgent', { value: 'Windows NT 10.0', configurable: true }),
  );
  await press('Send…');
  await page.getByRole('textbox', { name: 'To', exact: true }).fill('ana@example.org, bo@example.org');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    sendOtherWay(page, 'Email without PDF'),
  ]);
  const mail = readFileSync(await download.path(), 'utf8');
  expect(download.suggestedFilename()).toMatch(/\.eml$/);
  expect(mail).toContain('To: ana@example.org,\r\n bo@example.org\r\n');
  expect(mail).not.toContain('application/pdf');
  await page.getByText('Email saved, but not sent yet.').waitFor();
  await page.keyboard.press('Escape');
  await page.evaluate(() => Reflect.deleteProperty(navigator, 'userAgent'));
});

test('tables are named with the date, and confidential files alone make no archive', async () => {
  const { meta, days } = sample('secret.quorum').record;
  const saved = async (act: () => Promise<void>, content: string) => {
    const [download] = await Promise.all([page.waitForEvent('download'), act()]);
    expect(download.suggestedFilename()).toBe(`${meta.title}, ${days[0]?.date}, ${content}`);
  };
  const saveCsv = () =>
    press('Export').then(() => page.getByRole('menuitem', { name: 'Save as CSV' }).click());
  await openView(page, 'Actions');
  await saved(saveCsv, 'action items.csv');
  await openView(page, 'Run');
  await page.getByRole('link', { name: 'Planned vs. actual' }).click();
  await saved(saveCsv, 'times.csv');
  await page
    .getByRole('region', { name: 'Messages' })
    .getByText(/times.csv, without \d confidential rows/)
    .waitFor();
  await openView(page, 'Plan');
  await page.getByRole('button', { name: '1 file' }).first().click();
  await press('Save all as zip');
  await page
    .getByText(/^Nothing to save/)
    .first()
    .waitFor();
  await page.keyboard.press('Escape');
  await openView(page, 'Publish');
});

test('the preview can be cancelled, and a failed export says why and saves nothing', async () => {
  await openView(page, 'Plan');
  await page.reload();
  await app.context.route('**/*.wasm', () => {});
  await openView(page, 'Publish');
  await previewOf(page).getByRole('progressbar', { name: 'Loading PDF tools' }).waitFor();
  await press('Cancel');
  await shown('The preview was cancelled.');
  await app.context.route('**/*.wasm', (route) => route.fulfill({ body: 'damaged' }));
  const downloads: unknown[] = [];
  page.on('download', (download) => downloads.push(download));
  await press('Save PDF');
  await page.getByText('The export failed').waitFor();
  expect(downloads).toEqual([]);
  await app.context.unrouteAll({ behavior: 'ignoreErrors' });
  await press('Show preview');
  await shown('Board meeting');
});

test('the browser makes the same PDF as the command line', async () => {
  const now = Date.UTC(2026, 11, 22) as Instant;
  await app.close();
  app = await startApp();
  await app.context.clock.setFixedTime(now);
  page = await app.open();
  await importPage(page, samplePath('awkward.quorum'));
  const inBrowser = await exportAs(page, 'PDF');
  const { bytes } = await exported('pdf', sample('awkward.quorum'), { now });
  expect(inBrowser.equals(bytes)).toBe(true);
});

test('a web page with confidential items says so on each printed page', async () => {
  const paper = await app.context.newPage();
  await paper.setContent(await exportedText('html', sample('secret.quorum'), { confidential: true }));
  await paper.addStyleTag({ content: '@page { size: 148mm 100mm; }' });
  const pdf = await paper.pdf({ preferCSSPageSize: true });
  const pages = execFileSync(popplerTool('pdftotext'), ['-layout', '-', '-'], {
    input: pdf,
    encoding: 'utf8',
  })
    .split('\f')
    .slice(0, -1);
  expect(pages.length).toBeGreaterThan(2);
  expect(pages.map((text) => text.trim().split('\n')[0])).toEqual(pages.map(() => 'Confidential'));
  await paper.close();
});

test('the web page fits a phone', async () => {
  const phone = await app.context.newPage();
  await phone.setViewportSize({ width: 360, height: 700 });
  for (const what of ['minutes', 'agenda'] as const) {
    await phone.setContent(await exportedText('html', sample('awkward.quorum'), { what }));
    expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  }
});

test.each([
  ['en-US', 'Budget, 2027-03-09, agenda.html', ['March 9, 2027', '1:30–2:00pm']],
  ['de-DE', 'Budget, 2027-03-09, Tagesordnung.html', ['lang="de"', '9. März 2027', '13:30–14:00']],
] as const)('a meeting without a language exports as a user in %s expects', async (locale, name, parts) => {
  const t = (await loadTranslator(matchLanguage([locale]))).format;
  await app.close();
  app = await startApp({ locale });
  page = await app.open('#/import');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(t('import.chooseFiles'))]);
  const buffer = Buffer.from('# Budget\n\nDate: 2027-03-09\n\n## Agenda\n\n- 13:30–14:00 Marketing');
  await chooser.setFiles({ name: 'a.md', mimeType: 'text/markdown', buffer });
  await press(t('import.importMeeting'));
  await page
    .getByRole('navigation')
    .getByRole('link', { name: t('common.view.publish') })
    .click();
  await format(t('publish.format.html'));
  await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  const [download] = await Promise.all([page.waitForEvent('download'), press(t('publish.save.html'))]);
  expect(download.suggestedFilename()).toBe(name);
  for (const part of parts) expect(readFileSync(await download.path(), 'utf8')).toContain(part);
});
