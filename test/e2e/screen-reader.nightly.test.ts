// What Orca says while somebody who cannot see takes part in a meeting. The listener's keys are real ones, sent by xdotool.
// `QUORUM_SPOKEN=1` prints all that was said.
import { chromium, type Locator, type Page } from 'playwright-core';
import { expect, onTestFinished, test, vi } from 'vitest';
import { CHROMIUM_FLAGS, findChromium } from '../../build/scripts/tools.ts';
import { MINUTE } from '../../shared/domain/time.ts';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { startDesktop } from '../electron/support/desktop.ts';
import { startApp } from './support/app.ts';
import { importPage } from './support/import-page.ts';
import { appendToMinutes, inviteLink, minutesOf, openView } from './support/meeting.ts';
import { hasOrca, type Orca, startOrca } from './support/orca.ts';
import { button } from './support/team.ts';

const HAS_ORCA = hasOrca();
const ACCESSIBLE = ['--force-renderer-accessibility', '--ozone-platform=x11'];
const PAGE = process.env.QUORUM_PAGE ?? 'test/fixtures/pages/spring-review.md';
const LONG = { timeout: 6 * MINUTE };

async function listen(): Promise<Orca> {
  const orca = await startOrca();
  if (process.env.QUORUM_SPOKEN) onTestFinished(() => console.warn(orca.spoken.join('\n')));
  return orca;
}

async function openBrowser({ env }: Orca, url: string): Promise<Page> {
  const browser = await chromium.launch({
    executablePath: findChromium() ?? '',
    headless: false,
    env,
    args: [
      ...CHROMIUM_FLAGS,
      ...ACCESSIBLE,
      '--window-size=1440,1000',
      '--no-proxy-server',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    ],
  });
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: null, locale: 'en-GB', serviceWorkers: 'block' });
  // Takes the focus from the address bar.
  await page.bringToFront();
  await page.goto(url);
  await page.bringToFront();
  return page;
}

/** The chair's browser has no window, so Orca does not hear it. */
async function startChair(): Promise<Page> {
  const app = await startApp();
  onTestFinished(() => app.close());
  const chair = await app.open('#/settings');
  await chair.getByRole('textbox', { name: 'Name' }).fill('Ada');
  await chair.getByRole('link', { name: 'Home' }).click();
  await button(chair, /New meeting/)
    .first()
    .click();
  for (const line of ['News 20m', 'Budget 30m']) {
    await chair.getByRole('textbox', { name: 'Add an item' }).last().fill(line);
    await chair.keyboard.press('Enter');
  }
  await button(chair, /Start meeting/)
    .first()
    .click();
  await minutesOf(chair).waitFor();
  return chair;
}

const hasFocus = (target: Locator): Promise<boolean> => target.evaluate((each) => each.matches(':focus'));

/** Presses `key` until Orca has said `words`. Returns all that it said on the way. */
async function seek(orca: Orca, key: string, words: RegExp): Promise<string> {
  let said = '';
  for (let press = 0; press < 80 && !words.test(said); press++) said += `${await orca.move(key)}\n`;
  expect(said).toMatch(words);
  return said;
}

async function join(orca: Orca, invite: string, name: string): Promise<Page> {
  const opening = openBrowser(orca, invite);
  await orca.hear(/Your name/, () => opening);
  const page = await opening;
  await button(page, 'Join').waitFor();
  await orca.type(name);
  expect(await orca.hear(/Current item: News/, () => orca.press('Return'))).toMatch(/Untitled meeting, Run/);
  await expect.poll(() => page.evaluate(() => document.activeElement?.tagName)).not.toBe('BODY');
  return page;
}

test.runIf(HAS_ORCA)(
  'a guest joins, follows the timer, writes an action item and publishes',
  LONG,
  async () => {
    const [orca, chair] = [await listen(), await startChair()];
    const page = await join(orca, await inviteLink(chair), 'Ben');

    await orca.hear(/Timer paused/, () => button(chair, /^Pause/).click());
    await orca.hear(/Timer resumed/, () => button(chair, /^Resume/).click());
    await appendToMinutes(chair, 'Nobody hears this');
    await minutesOf(page).getByText('Nobody hears this').waitFor();
    await orca.hear(/Current item: Budget\. 30 minutes left/, () => button(chair, /^Next/).click());
    expect(orca.spoken.filter((phrase) => /Nobody hears/.test(phrase))).toEqual([]);

    await seek(orca, 'Tab', /^Minutes of Budget/m);
    await expect.poll(() => hasFocus(minutesOf(page))).toBe(true);
    // If Tab rested on the heading, the item is named too, but none that she only passed.
    await orca.hear(/^(Showing Budget\. )?Decision\./m, () => orca.type('d: we meet in May\n'));
    await orca.hear(/Action item, unassigned, due Fri/, () => orca.type('a: book the room by Friday\n'));
    await orca.hear(/^Decision\./m, () => orca.press('Up', 'Up'));

    await orca.hear(/Search commands/, () => orca.press('ctrl+k'));
    await orca.hear(/Meeting ended/, () =>
      button(chair, /^End meeting/)
        .first()
        .click(),
    );
    await orca.type('Publish');
    await orca.hear(/Untitled meeting, Publish/, () => orca.press('Return'));
    await seek(orca, 'Tab', /Save PDF/);
    await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      orca.hear(/saved|published/i, () => orca.press('space')),
    ]);
    expect(download.suggestedFilename()).toMatch(/\.pdf$/);
    for (const once of ['Current item: Budget', 'Timer paused', 'Meeting ended'])
      expect(orca.spoken.filter((phrase) => phrase.includes(once))).toHaveLength(1);
  },
);

test.runIf(HAS_ORCA)('a viewer hears each line of the minutes once, with its date', LONG, async () => {
  const [orca, chair] = [await listen(), await startChair()];
  const lines = ['First words', 'a: book the room by Friday', 'd: meet in May', 'Motion: buy a van 5-2-1'];
  await appendToMinutes(chair, `${lines.join('\n')}\nLast words`);
  await button(chair, 'Share').click();
  await button(chair, /Anyone with this link/).click();
  await chair.getByRole('option', { name: /^Can view/ }).click();
  await button(chair, 'Copy link').click();
  await join(orca, await chair.getByRole('textbox', { name: 'Invite link' }).inputValue(), 'Cy');
  await seek(orca, 'Down', /First words/);
  const said = await seek(orca, 'Down', /Last words/);
  expect(said).toMatch(/Action item.*book the room.*\d{4}.*Decision.*in May.*Motion.*Carried.*Last words/s);
  expect(said).not.toMatch(/First words/);
});

test.runIf(HAS_ORCA)(
  'a follower hears every move, and stays where browsing has taken her',
  LONG,
  async () => {
    const [orca, chair] = [await listen(), await startChair()];
    const move = (keys: string) => async () => {
      // A quicker press would count as the second half of a double click.
      await chair.waitForTimeout(700);
      await chair.keyboard.press(keys);
    };
    const [next, back] = [move('ControlOrMeta+Enter'), move('ControlOrMeta+Shift+Enter')];
    await appendToMinutes(chair, 'a: book the room by Friday');
    const page = await join(orca, await inviteLink(chair), 'Di');
    await seek(orca, 'Tab', /^Minutes of News/m);
    for (let round = 0; round < 5; round++) {
      await orca.hear(/Current item: Budget/, next);
      await orca.hear(/^(?=.*Current item: News)(?=.*Action item, unassigned)/s, back);
    }
    await orca.hear(/Browse mode/, () => orca.press('Insert+a'));
    await seek(orca, 'h', /Clock and people/);
    await orca.hear(/Current item: Budget/, next);
    await page.getByRole('textbox', { name: 'Minutes of Budget' }).waitFor();
    expect(await hasFocus(minutesOf(page))).toBe(false);
    await seek(orca, 'b', /button/);
    expect(await minutesOf(chair).textContent()).toBe('');
  },
);

test.runIf(HAS_ORCA)('news is heard among long minutes, and by somebody who is typing', LONG, async () => {
  const [orca, app] = [await listen(), await startApp()];
  onTestFinished(() => app.close());
  const page = await openBrowser(orca, app.url);
  await importPage(page, PAGE);
  await inviteLink(page);
  await openView(page, 'Run');
  await orca.hear(/Start today/, () =>
    button(page, /^Start/)
      .first()
      .click(),
  );
  await orca.hear(/Current item/, () => button(page, 'Start today').click());
  for (let move = 0; move < 4; move++) await orca.hear(/Current item/, () => orca.press('ctrl+Return'));
  await orca.hear(/Current item/, () => orca.press('ctrl+z'));
  await orca.hear(/Decision\./, () => orca.type('\n\nd: we meet in May\nand go on typing'));
});

async function chairByEar(orca: Orca, page: Page): Promise<void> {
  const command = async (name: string): Promise<void> => {
    await orca.hear(/Search commands/, () => orca.press('ctrl+k'));
    await orca.type(name);
    await orca.press('Return');
  };
  await orca.hear(/Action item entry/, () => command('Add an action item'));
  await orca.hear(/Action item added/, () => orca.type('call the bank\n'));
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await seek(orca, 'Tab', /notes.*call the bank/i);
  await orca.hear(/entry/, () => orca.press('space'));
  await seek(orca, 'Tab', /Delete action item/);
  await orca.hear(/Action item deleted/, () => orca.press('space'));
  await button(page, /notes.*call the bank/i).waitFor({ state: 'detached' });
  await orca.hear(/Undone/, () => orca.press('ctrl+z'));
  await button(page, /notes.*call the bank/i).waitFor();

  await orca.hear(/, Plan\./, () => command('Open a three-day sample meeting'));
  await orca.hear(/, Run\./, () => command('Run'));
  // At a weekend, the sample is planned for Monday.
  if (/today\?/.test(await orca.hear(/Current item|today\?/, () => orca.press('ctrl+Return'))))
    await orca.hear(/Current item/, () => button(page, 'Start today').click());
  await orca.hear(/Current item/, () => orca.press('ctrl+Return'));
  await expect.poll(() => hasFocus(minutesOf(page))).toBe(true);
  const minutes = await minutesOf(page).textContent();
  await orca.hear(/Browse mode/, () => orca.press('Insert+a'));
  // The buttons of all later items lie between the caret and the timer, so she goes by landmark.
  await seek(orca, 'm', /Clock and people/);
  await seek(orca, 'b', /Pause/);
  await orca.hear(/Timer paused/, () => orca.press('space'));
  expect(await hasFocus(button(page, /^Resume/))).toBe(true);
  expect(await minutesOf(page).textContent()).toBe(minutes);

  await orca.move('ctrl+Home');
  await seek(orca, 'b', /Share/);
  await orca.hear(/Share this meeting dialog/, () => orca.press('space'));
}

test.runIf(HAS_ORCA)('a chair runs a meeting in a browser', LONG, async () => {
  const [orca, app] = [await listen(), await startApp()];
  onTestFinished(() => app.close());
  const page = await openBrowser(orca, app.url);
  await button(page, /New meeting/)
    .first()
    .waitFor();
  await chairByEar(orca, page);
  await seek(orca, 'Tab', /Copy link/);
  await orca.hear(/copied/i, () => orca.press('space'));
});

test.runIf(HAS_ORCA && SHELL_RUNS_ON === 'electron')(
  'a chair runs a meeting in the desktop app',
  LONG,
  async () => {
    const orca = await listen();
    for (const [name, value] of Object.entries(orca.env)) vi.stubEnv(name, value);
    onTestFinished(() => void vi.unstubAllEnvs());
    const { page } = await startDesktop({ args: ACCESSIBLE });
    await button(page, /New meeting/)
      .first()
      .waitFor();
    await chairByEar(orca, page);
    // The desktop app has no link to copy until it is told how to share.
    await seek(orca, 'Tab', /Share on this network/);
  },
);
