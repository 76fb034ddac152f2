// Where a walk begins: two editors and a viewer in a meeting of a shared series, in a browser that reaches only their relay.

import { join as joinPath } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import { ROOT } from '../../../build/scripts/project.ts';
import { CHROMIUM_FLAGS, findChromium } from '../../../build/scripts/tools.ts';
import { startRelay } from '../../../electron/relay/server.ts';
import { watchContext } from '../../support/page-evidence.ts';
import { isFailedProbe } from '../support/app.ts';
import { blockTransport } from '../support/block-transport.ts';
import { showPlan } from '../support/import-page.ts';
import { minutesOf, openDetails, openView } from '../support/meeting.ts';
import { withoutOfflineDownloads } from '../support/no-offline-downloads.ts';
import { startNow } from '../support/offline.ts';
import { button, join, write } from '../support/team.ts';
import { installComputer } from './computer.ts';
import { installControls } from './controls.ts';

export type Person = 'Ana' | 'Ben' | 'Vi';

export interface Room {
  readonly url: string;
  readonly pages: Readonly<Record<Person, Page>>;
  /** What the pages threw or logged as errors. */
  readonly problems: string[];
  skip(minutes: number): Promise<void>;
  close(): Promise<void>;
}

const BEGIN = Date.parse('2027-03-23T09:00Z');
/** Chromium logs connections that the walk dropped or blocked, and init scripts that a sandboxed preview refused. */
const EXPECTED =
  /^WebSocket connection to|net::ERR_NAME_NOT_RESOLVED|^Blocked script execution in 'about:srcdoc'/;
/** Every file chooser gets this. */
const AGENDA = `# Garden club

Date: 23 March 2027
Time zone: Europe/Berlin
Attendees: Ana, Ben, Cleo

## Agenda

- 10:00 News (5 min)
- Budget (10 min)
- Roof (5 min)
`;

export async function openRoom(): Promise<Room> {
  let offset = BEGIN - Date.now();
  const app = process.env.QUORUM_WALK_BUILD ?? joinPath(ROOT, 'dist', 'renderer');
  const relay = await startRelay({ host: '127.0.0.1', port: 0, app, now: () => Date.now() + offset });
  const host = `127.0.0.1:${relay.port}`;
  const browser = await chromium.launch({
    executablePath: findChromium() ?? '',
    args: [
      ...CHROMIUM_FLAGS,
      // Optimising the typesetter is wasted on a few short PDFs.
      '--js-flags=--max-lazy --no-wasm-tier-up --no-wasm-dynamic-tiering --no-flush-bytecode',
      '--no-proxy-server',
      // These rules cover numeric addresses, other ports, workers and WebSockets too.
      `--host-resolver-rules=MAP ${host} ${host}, MAP * ~NOTFOUND`,
    ],
  });
  const problems: string[] = [];

  async function open(who: Person, width: number, timezoneId: string): Promise<Page> {
    const context = await browser.newContext({
      ...{ viewport: { width, height: 700 }, timezoneId, locale: 'en-GB' },
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    await withoutOfflineDownloads(watchContext(context));
    // WebRTC would use the machine's other interfaces. This leaves it no candidates and no STUN server.
    await context.addInitScript(blockTransport, 'webrtc' as const);
    await context.addInitScript(installComputer, offset);
    await context.addInitScript(installControls);
    context.on('weberror', (error) =>
      problems.push(`Uncaught error for ${who}: ${error.error().stack || error.error()}`),
    );
    context.on('console', (message) => {
      if (message.type() === 'error' && !EXPECTED.test(message.text()) && !isFailedProbe(message))
        problems.push(`Logged error for ${who}: ${message.text()}`);
    });
    const page = await context.newPage();
    const file = { name: 'agenda.md', mimeType: 'text/markdown', buffer: Buffer.from(AGENDA) };
    // The next step may have taken the input away, and a chooser of folders refuses a file.
    page.on('filechooser', (chooser) => chooser.setFiles(file).catch(() => {}));
    return page;
  }

  const pages = {
    Ana: await open('Ana', 1200, 'Europe/Berlin'),
    Ben: await open('Ben', 900, 'America/New_York'),
    Vi: await open('Vi', 420, 'Europe/Berlin'),
  };
  return {
    ...{ url: `http://${host}/`, pages, problems },
    skip: async (minutes) => {
      offset += minutes * 60_000;
      await Promise.all(
        Object.values(pages).map((page) => page.evaluate((to) => walkComputer.setClock(to), offset)),
      );
    },
    close: () => browser.close().finally(relay.close),
  };
}

/** Shares a weekly series, whose first meeting has an agenda or comes from Start now. Returns the address of its minutes. */
export async function shareSeries({ url, pages }: Room, hasAgenda: boolean): Promise<string> {
  const { Ana: ana } = pages;
  await ana.goto(url);
  if (hasAgenda) {
    await button(ana, /^Import/)
      .first()
      .click();
    await button(ana, /^Import this meeting/).click();
    await showPlan(ana);
    await button(ana, /^Start meeting/).click();
  } else await startNow(ana);
  await write(ana, 'TODO: renew the lease\n');
  const minutes = new URL(ana.url()).hash.replace(/\/run.*/, '/run');
  await openView(ana, 'Plan');
  await button(ana, 'Repeat: Does not repeat').click();
  await button(ana, 'Save').click();
  await ana.locator('a[href^="#/series/"]').first().waitFor();
  await button(ana, 'Share').click();
  await ana.getByRole('textbox', { name: 'Your name' }).fill('Ana');
  for (const who of ['Ben', 'Vi'] as const) {
    if (who === 'Vi') {
      await button(ana, /Anyone with this link/).click();
      await ana.getByRole('option', { name: /^Can view/ }).click();
    }
    await button(ana, 'Copy team link').click();
    await pages[who].goto(await ana.getByRole('textbox', { name: 'Invite link' }).inputValue());
    await join(pages[who], who);
  }
  await ana.keyboard.press('Escape');
  await ana.goto(url + minutes);
  await minutesOf(pages.Ben).waitFor();
  await pages.Vi.getByText('You can view this meeting.').waitFor();
  return minutes;
}

/** Ends a meeting from Start now, and takes everybody to next week's, which reviews it. Returns the address of its minutes. */
export async function meetNextWeek({ url, pages, skip }: Room, first: string): Promise<string> {
  const { Ana: ana } = pages;
  await button(ana, /^End meeting/).click();
  await openView(ana, 'Plan');
  await openDetails(ana);
  const link = ana.locator(`a[href^="#/m/"]:not([href*="${first.split('/')[2]}"])`).first();
  const meeting = `#/m/${(await link.getAttribute('href'))?.split('/')[2]}`;
  await skip(7 * 24 * 60);
  await ana.goto(`${url}${meeting}/plan`);
  await button(ana, /^Start meeting/).click();
  for (const page of Object.values(pages)) await page.goto(`${url}${meeting}/run`);
  return `${meeting}/run`;
}
