// `npm run shots`: a picture of every screen, light and dark, in two window sizes, into dist/shots, so that somebody can
// look at all of them. It first makes the manual's pictures; `npm run shots -- manual` stops after those.

import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import type { MeetingId } from '../../shared/domain/ids.ts';
import { inviteLink } from '../../shared/invite/find-invite.ts';
import { type App, startApp } from '../../test/e2e/support/app.ts';
import { importPage } from '../../test/e2e/support/import-page.ts';
import { shortcut } from '../../test/e2e/support/keys.ts';
import { openSample } from '../../test/e2e/support/sample-meeting.ts';
import { ensureBuild } from './build-app.ts';
import { makeManualPictures } from './manual-pictures.ts';
import { ROOT } from './project.ts';
import { ensureBrowser } from './test-browser.ts';

const PAGE = join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md');
const OUT = join(ROOT, 'dist', 'shots');
/** One minute into the sample meeting's first day, which is the day it is made on; the same in every run. */
const START = '2026-03-10T16:01:00Z';
/** Time given to its first two items, and to the third so far: it runs a little late, with minutes and actions in it. */
const SPENT = ['08:20', '23:10', '31:24'];
const SIZES = [
  { width: 1440, height: 900 },
  { width: 1024, height: 700 },
];

await ensureBrowser();
await ensureBuild();
await makeManualPictures();
if (process.argv.includes('manual')) process.exit();
rmSync(OUT, { recursive: true, force: true });
mkdirSync(OUT, { recursive: true });
for (const colorScheme of ['light', 'dark'] as const) {
  for (const viewport of SIZES) {
    const app = await startApp({ colorScheme, viewport });
    try {
      await app.context.clock.install({ time: START });
      await shootAll(app, await app.open(), `${colorScheme}-${viewport.width}`);
    } finally {
      await app.close();
    }
  }
}
console.error(`Pictures are in ${OUT}`);

async function shootAll(app: App, page: Page, kind: string): Promise<void> {
  const shoot = async (name: string, of = page): Promise<void> => {
    await of.evaluate(() => document.fonts.ready);
    await of.screenshot({ path: join(OUT, `${name}-${kind}.png`), animations: 'disabled' });
  };
  const heading = () => page.getByRole('heading', { level: 1 }).first().waitFor();
  const place = async (hash: string): Promise<void> => {
    await page.goto(page.url().replace(/#.*/, hash));
    await heading();
  };
  const view = (name: string) =>
    page.getByRole('navigation', { name: 'Meeting views' }).getByRole('link', { name }).click();
  const minutes = () => page.locator('[data-current-minutes]').getByRole('textbox').waitFor();

  await heading();
  await shoot('library-empty');
  await page.keyboard.press('F1');
  await page.getByRole('heading', { name: 'Getting started' }).waitFor();
  await shoot('help');
  await page.keyboard.press('Escape');
  await importPage(page, PAGE, { review: () => shoot('import-review') });
  await shoot('plan');
  await view('Run');
  await minutes();
  await shoot('run-before');
  await view('Actions');
  await page.getByRole('table').waitFor();
  await shoot('actions');
  await view('Publish');
  await page.locator('[data-page] span').first().waitFor();
  await shoot('publish');

  await place('#/');
  await page.getByRole('button', { name: 'New meeting' }).click();
  await page.getByPlaceholder('Type the first item').waitFor();
  await shoot('plan-empty');
  await place('#/settings');
  await shoot('settings');
  await page.getByRole('textbox', { name: 'Name' }).fill('Ines Maur');
  await place('#/');
  await openSample(page);
  await shoot('sample-plan');
  await page.getByRole('button', { name: /^\d+ files$/ }).click();
  await page.getByRole('dialog', { name: 'Files' }).waitFor();
  await shoot('files');
  await page.keyboard.press('Escape');
  await view('Run');
  await preview(page, shoot);
  await page
    .getByRole('button', { name: /^Start/ })
    .first()
    .click();
  for (const [index, time] of SPENT.entries()) {
    if (index > 0) await page.getByRole('button', { name: /^Next: / }).click();
    await minutes();
    await page.clock.fastForward(time);
  }
  // Until the offer to undo has gone.
  await page.clock.runFor(12_000);
  await shoot('run-live');
  const timer = page.waitForEvent('popup');
  await page.keyboard.press(shortcut('timer'));
  const wall = await timer;
  await wall.getByRole('timer').waitFor();
  await shoot('timer', wall);
  await wall.close();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').waitFor();
  await shoot('palette');
  await page.keyboard.press('Escape');
  await together(app, page, shoot);
  await view('Actions');
  await page.getByRole('table').waitFor();
  await shoot('sample-actions');
  await page.getByRole('button', { name: /^A\d+ ?book a two-day staff training/ }).click();
  await page.getByRole('complementary', { name: /^Action item/ }).waitFor();
  await shoot('sample-action');
  await page.getByRole('button', { name: /^Decisions/ }).click();
  await page.getByRole('table').waitFor();
  await shoot('sample-decisions');
  await page.keyboard.press(shortcut('history'));
  await page.getByRole('main', { name: 'Version' }).getByRole('listitem').first().waitFor();
  await shoot('history');
  await place('#/actions');
  await page.getByRole('table').waitFor();
  await shoot('report');
  await place('#/');
  await page.getByText('Live now').waitFor();
  await shoot('library');
  await place('#/search/q=branhces');
  await page
    .getByRole('link', { name: /^Minutes/ })
    .first()
    .waitFor();
  await shoot('search');
  await place('#/join');
  await page.getByRole('textbox', { name: 'Invite' }).fill(inviteTo(app));
  await page.getByText('You can edit').waitFor();
  await shoot('join');
  await page.getByRole('button', { name: 'Join' }).click();
  await page.getByRole('heading', { name: 'Waiting for the meeting' }).waitFor();
  await shoot('join-waiting');
}

/** An invite to a meeting that nobody has. */
function inviteTo(app: App): string {
  const relays = [`${app.url.replace('http', 'ws')}signal`];
  const secret = new Uint8Array(32).fill(7);
  return inviteLink(
    { secret, meeting: 'nowhere' as MeetingId, title: 'Library managers, spring review', relays },
    app.url,
  );
}

/** A picture among the files of the first item, and seen large. */
async function preview(page: Page, shoot: (name: string) => Promise<void>): Promise<void> {
  const chosen = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Attach files' }).click();
  await (await chosen).setFiles(join(ROOT, 'docs', 'pictures', 'run.png'));
  await page.getByRole('button', { name: 'run.png', exact: true }).click();
  await page.getByRole('img', { name: 'run.png' }).waitFor();
  await shoot('file-preview');
  await page.keyboard.press('Escape');
}

/** Somebody joins with a browser of their own: the invite, the connection, and two in one text. */
async function together(app: App, page: Page, shoot: (name: string) => Promise<void>): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const link = await page.getByRole('textbox', { name: 'Invite link' }).inputValue();
  const guest = await startApp({ served: { url: app.url, close: async () => {} } });
  try {
    await guest.context.clock.install({ time: await page.evaluate(() => Date.now()) });
    const other = await guest.open(new URL(link).hash);
    await other.getByRole('textbox', { name: 'Your name' }).fill('Tomo Kimura');
    await other.getByRole('button', { name: 'Join' }).click();
    await other.getByRole('navigation', { name: 'Meeting views' }).getByRole('link', { name: 'Run' }).click();
    await other.locator('[data-current-minutes]').getByRole('textbox').click();
    await other.keyboard.press('ControlOrMeta+End');
    await other.keyboard.type(' Tomo adds a line.');
    await page.getByText('Tomo adds a line.').first().waitFor();
    await page.getByRole('dialog').getByText('Tomo Kimura').waitFor();
    await shoot('share');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /^2 online/ }).waitFor();
    await shoot('run-together');
    await page.keyboard.press(shortcut('connection'));
    await page.getByRole('dialog', { name: 'Connection' }).waitFor();
    await shoot('connection');
    await page.keyboard.press('Escape');
  } finally {
    await guest.close();
  }
}
