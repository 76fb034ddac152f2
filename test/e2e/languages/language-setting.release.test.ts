import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { LANGUAGES, type Language } from '../../../shared/domain/language.ts';
import { loadTranslator } from '../../../shared/i18n/load-translator.ts';
import { type App, startApp } from '../support/app.ts';
import { minutesOf } from '../support/meeting.ts';

const HEADINGS = { en: 'Settings', de: 'Einstellungen', fr: 'Paramètres', es: 'Ajustes' };

async function start(locale: string): Promise<App> {
  const app = await startApp({ locale });
  onTestFinished(app.close);
  return app;
}

const field = (page: Page): Locator =>
  page.getByRole('button', { name: / (Language|Sprache|Langue|Idioma)$/ });

async function choose(page: Page, name: string): Promise<void> {
  await field(page).click();
  await page.getByRole('option', { name }).click();
}

async function expectSettingsIn(page: Page, language: Language): Promise<void> {
  await page.getByRole('heading', { level: 1, name: HEADINGS[language] }).waitFor();
  await expect.poll(() => page.locator('html').getAttribute('lang')).toBe(language);
  await expect.poll(() => page.title()).toBe(`${HEADINGS[language]} - Quorum`);
}

test('follows the browser until a language is chosen, which applies at once and is remembered', async () => {
  const app = await start('de-AT');
  const page = await app.open('#/settings');
  await expectSettingsIn(page, 'de');
  const loadedAt = await page.evaluate(() => performance.timeOrigin);

  await choose(page, 'Français');
  await expectSettingsIn(page, 'fr');
  await field(page).and(page.locator(':focus')).waitFor();

  await page.keyboard.press('Enter');
  await page.getByRole('option', { name: 'Español' }).press('Enter');
  await expectSettingsIn(page, 'es');
  await field(page).and(page.locator(':focus')).waitFor();
  expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt);

  // A new window sees the choice only once it is stored.
  await expectSettingsIn(await app.open('#/settings'), 'es');
  await page.reload();
  await expectSettingsIn(page, 'es');
  await choose(page, 'Automático');
  await expectSettingsIn(page, 'de');
});

test('reaches a second window, which keeps its minutes', async () => {
  const app = await start('en-US');
  const meeting = await app.open();
  await meeting.getByRole('button', { name: 'Start now' }).click();
  await minutesOf(meeting).pressSequentially('Before.');

  await choose(await app.open('#/settings'), 'Deutsch');
  const minutes = meeting.getByRole('textbox', { name: /^Protokoll/ });
  await minutes.getByText('Before.').click();
  await meeting.keyboard.press('End');
  await meeting.keyboard.type(' Danach.');
  const third = await app.open(new URL(meeting.url()).hash);
  await third.getByText('Before. Danach.').waitFor();
});

test('an English page loads another catalog only when it is chosen', async () => {
  const app = await start('en-US');
  const scripts: string[] = [];
  await app.context.route('**/*.js', async (route) => {
    const response = await route.fetch();
    scripts.push(await response.text());
    await route.fulfill({ response });
  });
  const translators = await Promise.all(LANGUAGES.map((language) => loadTranslator(language)));
  const loaded = (): string[] =>
    translators
      .filter(({ format }) => scripts.some((script) => script.includes(format('library.first.title'))))
      .map(({ locale }) => locale);

  const page = await app.open('#/settings');
  await expectSettingsIn(page, 'en');
  await page.waitForLoadState('networkidle');
  expect(loaded()).toEqual(['en']);
  await choose(page, 'Français');
  await expectSettingsIn(page, 'fr');
  expect(loaded()).toEqual(['en', 'fr']);
  await app.context.unrouteAll({ behavior: 'wait' });
});

test('falls back to English, and reports a catalog that fails to load', async () => {
  const app = await start('ja-JP');
  await app.context.route('**/assets/de-*.js', (route) => route.abort());
  const page = await app.open('#/settings');
  await expectSettingsIn(page, 'en');
  const alert = (within: Page): Locator =>
    within.getByRole('alert').filter({ hasText: 'This language could not be loaded.' });

  await choose(page, 'Deutsch');
  await alert(page).waitFor();
  await expectSettingsIn(page, 'en');
  // The app also starts without the catalog.
  await alert(await app.open('#/settings')).waitFor();

  await app.context.unrouteAll();
  await page.reload();
  await expectSettingsIn(page, 'de');
  expect(await page.getByRole('main').getByRole('alert').count()).toBe(0);
  expect(new Set(app.problems.splice(0))).toEqual(new Set(['Failed to load resource: net::ERR_FAILED']));
});
