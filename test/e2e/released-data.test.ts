// What a release stored opens whole in every later one. The fixtures are frozen: never regenerate them.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { parseWithKnownTimes } from '../support/known-times.ts';
import { type AppOptions, startApp } from './support/app.ts';
import { expectHarbourMinutes, expectHarbourTranscriptAndDispute } from './support/harbour.ts';
import { exportAs, minutesOf, openView, saveExport } from './support/meeting.ts';
import { expectOrchardDispute, expectOrchardMinutes } from './support/orchard.ts';
import { chooseFormat, pdfText } from './support/publish.ts';
import { pickVersion } from './support/versions.ts';

const FROZEN = join(ROOT, 'test', 'fixtures', 'released-4f8ff74');
const SECOND = join(ROOT, 'test', 'fixtures', 'released-c126677e');
const THIRD = join(ROOT, 'test', 'fixtures', 'released-881e2861');
const FOURTH = join(ROOT, 'test', 'fixtures', 'released-d6bd50ea');
/** The fourth set is opened the day after its meeting, so that its series always has the same coming dates. */
const DAY_AFTER = '2026-12-30T09:00:00Z';
const MINUTES = 'Frozen minutes: Ærøskøbing, Größe, 予算.';

test('meeting JSON 1 opens whole', async () => {
  await expectContent(await importFile('meeting.json'));
});

test('the bundle opens whole, with its attachment', async () => {
  const page = await importFile('meeting.quorum');
  await expectContent(page);
  await expectAttachment(page);
});

test('database 6 with document schema 1 opens whole, with its attachment and history', async () => {
  const page = await openProfile(await unpackDatabase());
  await page.getByRole('link', { name: 'Platform leads, spring review' }).first().click();
  await expectContent(page);
  await expectAttachment(page);
  await page.goto(page.url().replace(/publish.*$/, 'history'));
  await page.getByRole('option').filter({ hasText: 'Before the freeze' }).click();
  const version = page.getByRole('main', { name: 'Version' });
  await version.getByRole('heading', { name: /^Before the freeze/ }).waitFor();
  await version.getByText(MINUTES).waitFor();
  expect(await version.textContent()).not.toContain('Written after the named version.');
});

test.each(['meeting.json', 'meeting.quorum', 'indexeddb.tar.gz'])(
  '%s of c126677e opens whole',
  async (name) => {
    const isStored = name.startsWith('indexeddb');
    const page = isStored
      ? await openProfile(await unpackDatabase(SECOND, 5190))
      : await importFile(name, SECOND);
    if (isStored) await page.evaluate(() => location.assign('#/m/BvMZLfIRb4VQfVl6ZAL1Lw/publish'));
    await openView(page, 'Publish');
    await page.getByText('Version 1', { exact: true }).and(page.locator('b')).waitFor();
    await expectFields(page, join(SECOND, 'meeting.json'));
  },
);

test('the database of 881e2861 opens whole, and its dispute can be settled', async () => {
  const page = await openProfile(await unpackDatabase(THIRD, 5191));
  await page.evaluate(() => location.assign('#/m/0f40221e0b6519eb71433d7412f6e34d/publish'));
  await expectFields(page, join(THIRD, 'next-meeting.json'));
  await page.evaluate(() => location.assign('#/meetings'));
  await page.getByRole('main').locator('a[href*="eau5mh8fosoE-1FV50xrfA"]').first().click();
  await expectFields(page, join(THIRD, 'meeting.json'));
  await expectAttachment(page, 'Empty crates: 23.\n');
  await expectOrchardMinutes(page);
  await expectOrchardDispute(page);
});

test('the bundle of 881e2861 opens whole, and its dispute can be settled', async () => {
  const page = await importFile('meeting.quorum', THIRD);
  await expectFields(page, join(THIRD, 'meeting.json'), ['schedule', 'meta.repeat']);
  await expectAttachment(page, 'Empty crates: 23.\n');
  await expectOrchardMinutes(page);
  await expectOrchardDispute(page);
});

test('meeting JSON 2 opens whole', async () => {
  const page = await importFile('meeting.json', THIRD);
  const disputedLine = 'days.0.blocks.0.items.1.minutes.content.1.content';
  await expectFields(page, join(THIRD, 'meeting.json'), ['schedule.meetings', disputedLine]);
  await expectOrchardMinutes(page);
});

test('meeting Markdown 2 opens with its minutes and its vote', async () => {
  await expectOrchardMinutes(await importFile('meeting.md', THIRD));
});

test('the database of d6bd50ea opens whole, with its choices in Publish', async () => {
  const page = await openProfile(await unpackDatabase(FOURTH, 5192), DAY_AFTER, true);
  await page.evaluate(() => location.assign('#/m/9rk58CAzdff3rEWe9i4o_g/publish'));
  await expectFields(page, join(FOURTH, 'meeting.json'));
  await chooseFormat(page, 'PDF');
  await pickVersion(page, 'Draft');
  expect(pdfText(await exportAs(page, 'PDF'))).toContain('Registered cooperative 4471');
  await expectHarbourMinutes(page);
  await expectHarbourTranscriptAndDispute(page);
});

test('the bundle of d6bd50ea opens whole', async () => {
  const page = await importFile('meeting.quorum', FOURTH);
  await expectFields(page, join(FOURTH, 'meeting.json'), ['schedule.days', 'schedule.meetings']);
  await expectHarbourTranscriptAndDispute(page);
});

test('meeting JSON 3 opens whole', async () => {
  const page = await importFile('meeting.json', FOURTH);
  const disputedLine = 'days.0.blocks.0.items.0.minutes.content.2.content';
  await expectFields(page, join(FOURTH, 'meeting.json'), [
    'schedule.days',
    'schedule.meetings',
    disputedLine,
  ]);
});

test('meeting Markdown 3 opens with its minutes and its vote', async () => {
  await expectHarbourMinutes(await importFile('meeting.md', FOURTH));
});

test.each([
  ['d4c33b5c', 5193],
  ['2e3fbcd7', 5194],
])('the database of %s opens whole, and prints each note in its own week', async (release, port) => {
  const folder = join(ROOT, 'test', 'fixtures', `released-${release}`);
  const { weeks, notes, never } = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'));
  const page = await openProfile(await unpackDatabase(folder, port), '2026-12-17T09:00:00Z');
  // Only the first three weeks were published.
  for (const [index, { id, inOrder, lines = inOrder }] of weeks.slice(0, 3).entries()) {
    await page.evaluate((hash) => location.assign(hash), `#/m/${id}/publish`);
    await page.locator(`nav a[href$="${id}/publish"]`).waitFor();
    if (index === 0) await leaveReadersUnanswered(page);
    await chooseFormat(page, 'Web page');
    await pickVersion(page, 'Version 1');
    const minutes = String(await exportAs(page, 'Web page')).replace(/<[^>]*>/g, '');
    for (const line of lines) expect(minutes).toContain(line);
    const isPublished = (note: Record<string, unknown>) =>
      note.week === index + 1 && !note.isLate && !note.isBetween && !note.isConfidential;
    expect(notes.filter(({ text }: { text: string }) => minutes.includes(text))).toEqual(
      notes.filter(isPublished),
    );
    expect(minutes).not.toContain(never[0]);
  }
});

test('the database of b22b09d0 opens whole, with its days’ ends and its unsent entries', async () => {
  const folder = join(ROOT, 'test', 'fixtures', 'released-b22b09d0');
  const expected = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'));
  const page = await openProfile(await unpackDatabase(folder, 5193), '2027-01-04T09:00:00Z');
  const fields = () =>
    page.getByRole('textbox').evaluateAll((all) => all.map((field) => Reflect.get(field, 'value')));
  await page.evaluate((hash) => location.assign(hash), `#/m/${expected.id}/run`);
  await leaveReadersUnanswered(page);
  await page.getByRole('radio', { name: /Wed 30/ }).click();
  await page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name: 'Outlook' }).click();
  await expect.poll(fields).toContain(expected.unsentComment);
  await openView(page, 'Plan');
  await page
    .getByText(/^Day 3 ·/)
    .first()
    .click();
  await expect.poll(fields).toContain(expected.halfTypedItem);
  await openView(page, 'Publish');
  await chooseFormat(page, 'Markdown');
  for (const copy of ['Draft', 'Version 1']) {
    await pickVersion(page, copy);
    const minutes = String(await saveExport(page, 'readable'))
      .replace(/[*_#]/g, '')
      .replace(/\s+/g, ' ');
    for (const pattern of Object.values<string>(expected.prints))
      expect(minutes).toMatch(new RegExp(pattern));
    for (const pattern of Object.values<string>(expected.never))
      expect(minutes).not.toMatch(new RegExp(pattern));
  }
});

test('the database of e2220fb7 opens whole, and its version reads as it did', async () => {
  const folder = join(ROOT, 'test', 'fixtures', 'released-e2220fb7');
  const page = await openProfile(await unpackDatabase(folder, 5194), '2027-01-05T09:00:00Z');
  await page.evaluate(() => location.assign('#/m/iJyPLCMNNkmkW_DIirZMqw/publish'));
  await expectFields(page, join(folder, 'meeting.json'));
  await chooseFormat(page, 'Markdown');
  await pickVersion(page, 'Version 1');
  expect(String(await saveExport(page, 'readable'))).toBe(readFileSync(join(folder, 'version-1.md'), 'utf8'));
});

test.each([
  ['during the backup', 'keptBytes'],
  ['between the backup and the upgrade', 'updates'],
])(
  'a kill %s loses nothing',
  async (_, table) => {
    const stored = await unpackDatabase();
    await killWhileWriting(await openProfile(stored), table);
    const page = await openProfile(stored);
    await page.getByRole('link', { name: 'Platform leads, spring review' }).first().click();
    await expectContent(page);
    await page.goto(page.url().replace(/publish.*$/, 'history'));
    const backup = page.getByRole('option').filter({ hasText: 'Before the format upgrade' });
    await backup.click();
    await expect.poll(() => backup.count()).toBe(1);
    await page.getByRole('radio', { name: 'Full text' }).click();
    await page.getByRole('main', { name: 'Version' }).getByText('Written after the named version.').waitFor();
  },
  180_000,
);

/** Opens the meeting, freezes the page inside its first write to `table`, and ends the browser with SIGKILL. */
async function killWhileWriting(page: Page, table: string): Promise<void> {
  const link = page.getByRole('link', { name: 'Platform leads, spring review' }).first();
  const address = await link.evaluate((element: HTMLAnchorElement) => element.href);
  const context = page.context();
  const system = await context.browser()?.newBrowserCDPSession();
  const processes = (await system?.send('SystemInfo.getProcessInfo'))?.processInfo ?? [];
  const browser = processes.find(({ type }) => type === 'browser');
  if (!browser) throw new Error('The browser process was not found');
  const session = await context.newCDPSession(page);
  await session.send('Debugger.enable');
  const paused = new Promise((resolve) => session.once('Debugger.paused', resolve));
  await page.evaluate(`{
    const add = IDBObjectStore.prototype.add;
    IDBObjectStore.prototype.add = function (...args) {
      const request = add.apply(this, args);
      if (this.name === '${table}') debugger;
      return request;
    };
    location.href = ${JSON.stringify(address)};
  }`);
  await paused;
  const closed = context.waitForEvent('close');
  // Playwright starts each browser in a process group of its own.
  process.kill(-browser.id, 'SIGKILL');
  await closed;
}

async function importFile(name: string, folder = FROZEN): Promise<Page> {
  const page = await openProfile({}, folder === FOURTH ? DAY_AFTER : undefined);
  const chooser = page.waitForEvent('filechooser');
  await page
    .getByRole('button', { name: /^Import/ })
    .first()
    .click();
  await (await chooser).setFiles(join(folder, name));
  await page.getByRole('button', { name: 'Import this meeting' }).click();
  return page;
}

async function unpackDatabase(folder = FROZEN, port = 4799): Promise<AppOptions> {
  const profile = mkdtempSync(join(tmpdir(), 'quorum-released-'));
  onTestFinished(() => rmSync(profile, { recursive: true, force: true }));
  const cwd = join(profile, 'Default');
  mkdirSync(cwd);
  execFileSync('tar', ['-xzf', '-'], { cwd, input: readFileSync(join(folder, 'indexeddb.tar.gz')) });
  // The port is part of the origin that the stored database belongs to.
  const served = await serveApp(port);
  onTestFinished(() => served.close());
  return { served, profile };
}

async function openProfile(options: AppOptions, today?: string, makesPdf = false): Promise<Page> {
  const app = await startApp({ ...options, makesPdf });
  onTestFinished(() => app.close());
  if (today) await app.context.clock.setSystemTime(today);
  return app.open('#/meetings');
}

/** The owner of a shared meeting is asked once who may read the items that an earlier release marked as confidential. */
async function leaveReadersUnanswered(page: Page): Promise<void> {
  const question = page.getByRole('alertdialog', { name: /^Who can read/ });
  await question.getByRole('button', { name: 'Cancel' }).click();
  await question.waitFor({ state: 'detached' });
}

async function expectContent(page: Page): Promise<void> {
  await openView(page, 'Run');
  const agenda = page.getByRole('navigation', { name: 'Agenda' });
  await agenda.getByRole('radio', { name: 'Phoenix time' }).click();
  await agenda.getByRole('radio', { name: /\d/ }).first().click();
  await agenda.getByRole('link', { name: /Welcome and code of conduct/ }).click();
  const minutes = minutesOf(page);
  for (const shown of [
    minutes.getByText(MINUTES),
    minutes.getByRole('group', { name: /^Decision/ }).getByText('Keep the harbour archive'),
    minutes.getByRole('group', { name: /Jonas Lindqvist.*16 Mar/ }).getByText('label the archive boxes'),
    minutes.getByRole('row', { name: 'North 42 Oda' }),
    page.getByRole('article').getByText('shelves.txt'),
    page.getByRole('article').getByText(/16:24/),
  ]) {
    await shown.first().waitFor();
  }
  await openView(page, 'Publish');
  await page.getByText('Version 1', { exact: true }).and(page.locator('b')).waitFor();
  await page.getByText(/^Published by Ines Maur/).waitFor();
  await expectFields(page, join(FROZEN, 'meeting.json'));
}

async function expectAttachment(page: Page, content = 'North shelf: 42 boxes.\n'): Promise<void> {
  const files = Object.values(unzipSync(await exportAs(page, 'Quorum file')));
  expect(files.map((bytes) => strFromU8(bytes))).toContain(content);
}

/** Later releases may add fields, but never drop or change one. `without`: paths that the release itself did not import. */
async function expectFields(page: Page, file: string, without: readonly string[] = []): Promise<void> {
  const frozen = parseWithKnownTimes(readFileSync(file, 'utf8'));
  for (const path of ['version', ...without]) {
    const keys = path.split('.');
    const last = keys.pop() ?? '';
    delete keys.reduce((value, key) => value[key], frozen)[last];
  }
  expect(JSON.parse(String(await exportAs(page, 'JSON')))).toMatchObject(frozen);
}
