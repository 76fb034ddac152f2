// Records what the pages of a test log, so that a failure can save it with a screenshot of each.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, BrowserContext } from 'playwright-core';

/** Playwright's own 30 s is too short for a PDF on a busy machine. */
const STEP_TIMEOUT_MS = 90_000;
const MAX_LOG_LINES = 2_000;
/** A crashed or suspended page never answers. */
const SCREENSHOT_TIMEOUT_MS = 15_000;

declare global {
  var pageEvidence:
    | { readonly contexts: Set<BrowserContext>; readonly log: string[]; opened: number }
    | undefined;
}
// Global, because Vitest loads this module once for its runner and again for the tests.
globalThis.pageEvidence ??= { contexts: new Set(), log: [], opened: 0 };
const state = globalThis.pageEvidence;
const { contexts, log } = state;

export function watchContext(context: BrowserContext): BrowserContext {
  state.opened += 1;
  const name = `browser ${state.opened}`;
  const note = (text: string): void => {
    if (log.push(`${new Date().toISOString()} ${name} ${text}`) > MAX_LOG_LINES) log.shift();
  };
  context.setDefaultTimeout(STEP_TIMEOUT_MS);
  contexts.add(context);
  context.on('close', () => contexts.delete(context));
  context.on('console', (message) => note(`${message.type()}: ${message.text()}`));
  context.on('weberror', (error) => note(`uncaught: ${error.error().stack}`));
  return context;
}

export function watchBrowser(browser: Browser): Browser {
  for (const context of browser.contexts()) watchContext(context);
  return browser.on('context', watchContext);
}

/** Writes `page-N.png` for each open page, and `pages.log`. Returns false if this test file has opened no browser. */
export async function saveEvidence(folder: string): Promise<boolean> {
  if (state.opened === 0) return false;
  mkdirSync(folder, { recursive: true });
  const pages = [...contexts].flatMap((context) => context.pages());
  const captions = await Promise.all(
    pages.map((page, index) => {
      const name = `page-${index + 1}.png`;
      return page.screenshot({ path: join(folder, name), timeout: SCREENSHOT_TIMEOUT_MS }).then(
        () => `${name}: ${page.url()}`,
        (error: unknown) => `No screenshot of ${page.url()}: ${error}`,
      );
    }),
  );
  writeFileSync(join(folder, 'pages.log'), [...captions, ...log, ''].join('\n'));
  return true;
}
