// Runs inside a computer of the laboratory and works the desktop app, or a browser, there. See person.ts.
import { cpSync, existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { JSHandle, Page } from 'playwright-core';
import { ROOT } from '../../../build/scripts/project.ts';
import { type LaunchedApp, launchApp } from '../../doubles/launch-app.ts';
import {
  answerOpenDialog,
  answerQuestions,
  answerSaveDialog,
  questionsAsked,
} from '../../doubles/shell-answers.ts';
import { startApp } from '../../e2e/support/app.ts';
import { blockTransport } from '../../e2e/support/block-transport.ts';
import { showPlan } from '../../e2e/support/import-page.ts';
import { appendToMinutes, minutesOf, openView } from '../../e2e/support/meeting.ts';
import { chooseFormat } from '../../e2e/support/publish.ts';
import { untilShown, wordsIn } from '../../e2e/support/retype-day.ts';
import { until } from '../app/until.ts';

const PATIENCE_MS = 60_000;
/** "Connect", and "Quit anyway". */
const AGREE = 1;
let app: LaunchedApp;
let page: Page;
let checkout = ROOT;
let letterTimes: JSHandle<{ pressed: number[]; shown: number[] }>;

const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const go = (hash: string): Promise<string> => page.evaluate((to) => (location.hash = to), hash);

const steps = {
  /** Later launches start the app that is built in this folder. */
  async runRelease(folder: string): Promise<void> {
    checkout = folder;
  },
  profile: async (): Promise<string> => app.userData,
  goHome: (): Promise<string> => go('#/'),
  /** Notes from now on when this letter is pressed, and when one more of it stands in the minutes. */
  async timeLetter(letter: string): Promise<void> {
    letterTimes = await minutesOf(page).evaluateHandle((minutes, wanted) => {
      const times = { pressed: [] as number[], shown: [] as number[] };
      const count = (): number => minutes.textContent.split(wanted).length;
      const before = count();
      addEventListener('keydown', ({ key }) => key === wanted && times.pressed.push(Date.now()), true);
      new MutationObserver(() => {
        while (times.shown.length < count() - before) times.shown.push(Date.now());
      }).observe(minutes, { subtree: true, childList: true, characterData: true });
      return times;
    }, letter);
  },
  letterTimes: () => letterTimes.jsonValue(),
  async launch(bootstrap: string, userData?: string): Promise<void> {
    process.env.QUORUM_DHT_BOOTSTRAP = bootstrap;
    app = await launchApp({
      renderer: join(checkout, 'dist/renderer'),
      prepare: (folder) =>
        cpSync(join(checkout, 'dist/electron'), join(folder, 'dist/electron'), { recursive: true }),
      ...(userData && { userData }),
    });
    page = await app.page();
    page.setDefaultTimeout(PATIENCE_MS);
    await answerQuestions(app, AGREE);
  },
  /** The laboratory has no multicast, so `.local` names are mapped to a given address. */
  async browse(link: string, localNames: string): Promise<void> {
    const served = { url: link.replace(/#.*/, ''), close: async () => {} };
    const browser = await startApp({
      served,
      flags: [`--host-resolver-rules=MAP *.local ${localNames}`, '--no-proxy-server'],
    });
    await browser.context.addInitScript(blockTransport, 'webrtc' as const);
    page = await browser.open();
    page.setDefaultTimeout(PATIENCE_MS);
  },
  /** Comes back to the same meeting. */
  async restart(bootstrap: string): Promise<void> {
    const { hash } = new URL(page.url());
    await app.quit();
    await steps.launch(bootstrap, app.userData);
    await go(hash);
  },
  /** Quits, and starts with a new profile and the old one's backups. */
  async loseProfile(): Promise<void> {
    await app.quit();
    const userData = mkdtempSync(join(tmpdir(), 'quorum-user-'));
    cpSync(join(app.userData, 'Quorum Backups'), join(userData, 'Quorum Backups'), { recursive: true });
    await steps.launch('off', userData);
    await page.getByText('Found backups of 1 meeting.').waitFor();
  },
  async restoreAll(from: string, meeting: string): Promise<void> {
    await go(from);
    await click('Restore…');
    await click('Restore all missing (1)');
    await page.getByText('Restored 1 of 1. This device will share 1 meeting').waitFor();
    await Promise.all([page.waitForEvent('load'), click('Done')]);
    await go(meeting);
  },
  async setName(name: string): Promise<void> {
    await go('#/settings');
    await page.getByRole('textbox', { name: 'Name', exact: true }).fill(name);
    await page.keyboard.press('Enter');
    await go('#/');
  },
  /** Only an owner can remove somebody. */
  async seeAsOwner(name: string, member: string): Promise<void> {
    await click('Share');
    await page.getByRole('button', { name: `Remove ${member}` }).waitFor();
    await page.getByRole('listitem').filter({ hasText: name }).filter({ hasText: 'Owner' }).waitFor();
    await page.keyboard.press('Escape');
  },
  place: async (): Promise<string> => new URL(page.url()).hash,
  /** Quits, and cancels at the warning. Returns that warning. */
  async cancelQuit(): Promise<string[]> {
    await answerQuestions(app, 0);
    await app.evaluate(({ app: running }) => running.quit(), null);
    await until('the app warns', PATIENCE_MS, async () => (await questionsAsked(app)).length > 0);
    const asked = await questionsAsked(app);
    await answerQuestions(app, AGREE);
    return asked;
  },
  async openSample(): Promise<void> {
    await page.getByText('sample meeting').last().click();
    await openView(page, 'Run');
  },
  /** Returns the invite link. `choices` are the buttons to press the first time. */
  async share(...choices: string[]): Promise<string> {
    await click('Share');
    for (const choice of choices) await click(choice);
    const link = await page.getByRole('textbox', { name: 'Invite link' }).inputValue();
    await page.keyboard.press('Escape');
    return link;
  },
  async join(link: string, name = 'Ben'): Promise<void> {
    await steps.askToJoin(link, name);
    await openView(page, 'Run');
  },
  async askToJoin(link: string, name = 'Ben'): Promise<void> {
    await go(link.slice(link.indexOf('#')));
    await page.getByRole('textbox', { name: 'Your name' }).fill(name);
    await click('Join');
  },
  async move(server: string): Promise<string | null> {
    await click('Share');
    await page.getByText('Network details').click();
    await page.getByRole('textbox', { name: 'Move to another sync server' }).fill(server);
    await click('Move');
    const outcome = await page.getByText(/^(Moved to|Can’t reach that server)/).textContent();
    await page.keyboard.press('Escape');
    return outcome;
  },
  async importAndStart(file: string): Promise<void> {
    await answerOpenDialog(app, file);
    await steps.press('^Import');
    await steps.press('^Import this meeting');
    await showPlan(page);
    await openView(page, 'Run');
    await steps.press('^Start');
    await click('Start today');
  },
  async openItem(id: string, title: string): Promise<void> {
    await go(new URL(page.url()).hash.replace(/\/run.*/, `/run/${id}`));
    await page.getByRole('textbox', { name: title }).and(minutesOf(page)).focus();
  },
  /** Types at the end of the open minutes, as fast as a very quick person. */
  async type(text: string): Promise<void> {
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type(text, { delay: 40 });
  },
  /** Waits until the open minutes have exactly these words, in any order. */
  seeWords: (text: string): Promise<void> => untilShown(page, wordsIn(text).sort()),
  timer: (): Promise<string | null> => page.getByRole('timer').first().textContent(),
  async savePdf(file: string): Promise<void> {
    await answerSaveDialog(app, file);
    await openView(page, 'Publish');
    await chooseFormat(page, 'PDF');
    await click('Save PDF');
    await until('the PDF is saved', PATIENCE_MS, async () => existsSync(file));
  },
  /** Presses the first button or link whose name matches a regular expression. */
  press(pattern: string): Promise<void> {
    const name = new RegExp(pattern);
    return page.getByRole('button', { name }).or(page.getByRole('link', { name })).first().click();
  },
  key: (key: string): Promise<void> => page.keyboard.press(key),
  read: (text: string): Promise<void> => page.getByText(text).filter({ visible: true }).first().waitFor(),
  /** Saves a screenshot, and returns the accessibility tree. */
  async look(path: string): Promise<string> {
    await page.screenshot({ path });
    return page.locator('body').ariaSnapshot();
  },
  quit: (): Promise<void> => app.quit(),
  write: (text: string): Promise<void> => appendToMinutes(page, text),
  see: (text: string): Promise<void> => minutesOf(page).filter({ hasText: text }).waitFor(),
  questions: (): Promise<string[]> => questionsAsked(app),
};
export type Person = typeof steps;

process.on('message', ([name, ...args]: [keyof Person, ...string[]]) => {
  (steps[name] as (...given: string[]) => Promise<unknown>)(...args).then(
    (value) => process.send?.({ value }),
    async (error: unknown) =>
      process.send?.({
        error: `${name}: ${error}\n${await page?.textContent('body').catch(String)}`.slice(0, 2_000),
      }),
  );
});
