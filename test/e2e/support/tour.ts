// A tour visits screens in the pseudo-locale and checks each for untranslated text, clipped text and accessibility.
// QUORUM_LOCALE=de-DE takes it in another language, and QUORUM_SHOTS=folder saves a picture of each screen.
// QUORUM_TOUR lists conditions, separated by commas, that replace those three checks. The tour then fails if:
//   translated        A view breaks while its texts are replaced, as by Chrome's page translation.
//   hasty             A key pressed right after a click, Enter or shortcut misses the field that this opens.
//   slow              A step fails with the CPU slowed six times.
//   zoom              At 320 × 256 CSS pixels, text overprints or cannot be scrolled into sight, the page scrolls sideways,
//                     or a scrolling part is too low to read in.
//   font-24, font-32  The same happens at 1280 × 800 with that default font size.
//   forced-colours    Something floats without an edge, or a mark that was only a fill vanishes.
// The last four apply to each screen in turn.
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { loadTranslator, matchLanguage } from '../../../shared/i18n/load-translator.ts';
import type { MessageKey, MessageValues } from '../../../shared/i18n/message.ts';
import { type App, type AppOptions, startApp } from './app.ts';
import { axeViolations } from './axe.ts';
import { DISPLAYS, type Display, problemsUnder } from './displays.ts';
import { slowDown, typeAfterEveryAct } from './hasty-typist.ts';
import { clippedText, plainWords } from './screen-text.ts';
import { simulateTranslation } from './translation.ts';

export const LOCALE = process.env.QUORUM_LOCALE ?? 'en-XA';
const CONDITIONS = process.env.QUORUM_TOUR?.split(',') ?? [];
const IS_PSEUDO = LOCALE === 'en-XA';

export const t = (await loadTranslator(matchLanguage([LOCALE]))).format;

/** The same in every language, or translated by React Aria, which has no pseudo-locale. */
const UNTRANSLATED = 'Quorum Markdown min am pm Berlin Phoenix Dismiss'.split(' ');

/** Two lines of the sample's notes end in dates, which are written out when it is opened. */
const SAMPLE_DATES = /^(Rìvèrsìdè|Vìrtùàl,) \d/;

/** Marks text as the user's own, so that it does not count as untranslated. */
export function own(text: string): string {
  return IS_PSEUDO ? text.replace(/[aeiou]/g, (vowel) => `${vowel}\u0300`.normalize()) : text;
}

export function byRole(
  within: Page | Locator,
  role: Parameters<Page['getByRole']>[0],
  key: MessageKey,
  values?: MessageValues,
): Locator {
  return within.getByRole(role, { name: t(key, values) }).first();
}

const SAMPLE_TEXTS =
  /("(?:title|series|label|value|details|name|organisation|remark|apology|presenterNote|text|carriedFrom|deferredTo|cancelled|requestNote|reason|author|mode|note)": ")(.*)/g;

/** The app on Home, closed when the test ends. The sample meeting's text is marked with `own`. */
export async function startTour(options: AppOptions = {}): Promise<{ app: App; page: Page }> {
  const app = await startApp({ locale: LOCALE, viewport: { width: 1280, height: 800 }, ...options });
  onTestFinished(app.close);
  await app.context.route(/(sample-meeting|create-sample)-[^/]*\.js$/, async (route) => {
    const response = await route.fetch();
    const body = (await response.text())
      .replace(SAMPLE_TEXTS, (_, key, text) => key + own(text))
      .replace(/Library managers(, spring review)?/g, own);
    await route.fulfill({ response, body });
  });
  if (CONDITIONS.includes('translated')) await app.context.addInitScript(simulateTranslation, '');
  if (CONDITIONS.includes('hasty')) await app.context.addInitScript(typeAfterEveryAct);
  const page = await app.open();
  if (CONDITIONS.includes('slow')) await slowDown(page);
  return { app, page };
}

/** From an empty Home to the sample meeting's Plan view. */
export async function tourSample(page: Page): Promise<void> {
  await byRole(page, 'button', 'library.openSample').click();
  await page.getByRole('heading', { level: 1, name: own('spring review') }).waitFor();
}

export async function tourView(page: Page, view: 'plan' | 'run' | 'actions' | 'publish'): Promise<void> {
  await byRole(page.getByRole('navigation'), 'link', `common.view.${view}`).click();
}

/** Wait for the screen's content first. `names` are words on it that no language translates. */
export async function checkScreen(page: Page, screen: string, names: readonly string[] = []): Promise<void> {
  const folder = process.env.QUORUM_SHOTS;
  if (folder) await page.screenshot({ path: join(folder, `${screen}.png`), animations: 'disabled' });
  for (const display of CONDITIONS.filter((name): name is Display => name in DISPLAYS)) {
    const picture = folder && join(folder, `${screen}.${display}.png`);
    expect.soft(await problemsUnder(page, display, picture), `${screen}, ${display}`).toEqual([]);
  }
  if (!IS_PSEUDO || CONDITIONS.length > 0) return;
  const problems = [
    ...(await axeViolations(page)),
    ...(await page.evaluate(plainWords, [...UNTRANSLATED, ...names]))
      .filter((text) => !SAMPLE_DATES.test(text))
      .map((text) => `untranslated: ${text}`),
    ...(await page.evaluate(clippedText)).map((text) => `clipped: ${text}`),
  ];
  expect.soft(problems, screen).toEqual([]);
}
