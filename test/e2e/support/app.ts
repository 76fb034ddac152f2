// The built app in a real Chromium, as its user sees it: `startApp()` serves dist/renderer and opens windows on it.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BrowserContext, type ConsoleMessage, chromium, type Page } from 'playwright-core';
import { type ServedApp, serveApp } from '../../../build/scripts/serve.ts';
import { CHROMIUM_FLAGS, findChromium } from '../../../build/scripts/tools.ts';
import { watchContext } from '../../support/page-evidence.ts';
import { removeFolder } from '../../support/remove-folder.ts';
import { forceBeat } from './hasty-typist.ts';
import { withoutOfflineDownloads } from './no-offline-downloads.ts';
import { withoutTypesetter } from './no-typesetter.ts';

/** Playwright injects its init scripts into every frame, and sandboxed previews rightly refuse them. */
const BLOCKED_INIT_SCRIPT = /^Blocked script execution in 'about:srcdoc'/;

/** After a WebSocket has failed, which is reported by itself, the page asks the server why. Chromium logs that failure too. */
export const isFailedProbe = (message: ConsoleMessage): boolean =>
  message.text().startsWith('Failed to load resource') && message.location().url.endsWith('/health');

/** Set for most slow tests: each frame of an animation is drawn in software, and each click waits for its end. */
export const REDUCED_MOTION = process.env.QUORUM_LEAN_BROWSER ? 'reduce' : 'no-preference';

export interface App {
  readonly url: string;
  readonly context: BrowserContext;
  /** What the pages threw, refused or logged as errors; `close` rejects if any is left in here. */
  readonly problems: string[];
  /** A window on `hash` ("#/m/...") of the app; the first one is the library. */
  open(hash?: string): Promise<Page>;
  close(): Promise<void>;
}

export interface AppOptions {
  readonly colorScheme?: 'light' | 'dark';
  readonly viewport?: { width: number; height: number };
  readonly deviceScaleFactor?: number;
  readonly timezoneId?: string;
  readonly locale?: string;
  /** A profile folder that outlives the app, for tests that open it again. */
  readonly profile?: string;
  /** Further flags of Chromium. */
  readonly flags?: readonly string[];
  /** True: the browser keeps the app itself, as browsers do. It takes some seconds, so only tests of just that have it. */
  readonly keepsApp?: boolean;
  /** Lets the page read its list of offline files, which it needs to typeset ahead in a reopened meeting. */
  readonly listsOfflineFiles?: boolean;
  /** False: no PDF is ever made, which saves seconds in a test that opens Publish or ends a meeting. Word files wait behind it. */
  readonly makesPdf?: boolean;
  /** A server that is already there (its port is the origin of the stored data). */
  readonly served?: ServedApp;
}

export async function startApp(options: AppOptions = {}): Promise<App> {
  const executablePath = findChromium();
  if (!executablePath) throw new Error('No Chromium found; `npm test` installs one or says what to install.');
  const served = options.served ?? (await serveApp(0));
  const profile = options.profile ?? mkdtempSync(join(tmpdir(), 'quorum-profile-'));
  const context = await chromium.launchPersistentContext(profile, {
    executablePath,
    args: [...CHROMIUM_FLAGS, ...(options.flags ?? [])],
    headless: true,
    colorScheme: options.colorScheme ?? 'light',
    viewport: options.viewport ?? { width: 1440, height: 900 },
    deviceScaleFactor: options.deviceScaleFactor ?? 1,
    timezoneId: options.timezoneId ?? 'Europe/Berlin',
    locale: options.locale ?? 'en-GB',
    reducedMotion: REDUCED_MOTION,
    serviceWorkers: options.keepsApp ? 'allow' : 'block',
  });
  watchContext(context);
  if (process.env.QUORUM_BEAT) await context.addInitScript(forceBeat);
  if (!options.keepsApp && !options.listsOfflineFiles) await withoutOfflineDownloads(context);
  if (options.makesPdf === false) await withoutTypesetter(context);
  const problems: string[] = [];
  context.on('weberror', (error) => problems.push(String(error.error())));
  context.on('console', (message) => {
    if (message.type() === 'error' && !BLOCKED_INIT_SCRIPT.test(message.text()) && !isFailedProbe(message))
      problems.push(message.text());
  });
  return {
    url: served.url,
    context,
    problems,
    open: async (hash = '#/') => {
      const blank = context.pages().find((page) => page.url() === 'about:blank');
      const page = blank ?? (await context.newPage());
      await page.goto(served.url + hash);
      return page;
    },
    close: async () => {
      await context.close();
      if (!options.served) await served.close();
      if (!options.profile) await removeFolder(profile);
      if (problems.length > 0) throw new Error(`The page reported errors:\n${problems.join('\n')}`);
    },
  };
}
