// A team in different places and at different hours, each with a browser of their own, on networks that pass only HTTPS.

import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { ServedApp } from '../../build/scripts/serve.ts';
import { attach, keptChecksum, makeFile } from '../net/app/files.ts';
import type { App } from './support/app.ts';
import { blockTransport } from './support/block-transport.ts';
import { exportAs, minutesOf, openDetails, openView } from './support/meeting.ts';
import {
  button,
  go,
  join,
  openMinutes,
  serveOverHttps,
  startMember,
  toggleOffline,
  write,
} from './support/team.ts';

let served: ServedApp;
const apps = new Map<string, App>();

beforeAll(async () => {
  served = await serveOverHttps();
});
afterAll(async () => {
  await Promise.all([...apps.values()].map((app) => app.close())).finally(served.close);
});

async function openAs(name: string, hash = '#/'): Promise<Page> {
  const known = apps.get(name);
  if (known) return known.open(hash);
  const app = await startMember(served);
  apps.set(name, app);
  await app.context.addInitScript(blockTransport, 'webrtc' as const);
  return app.open(hash);
}

/** Leaves the app; the browser and its storage stay. */
const closeLaptop = (page: Page) => page.goto('about:blank');

async function linkFor(page: Page, role: RegExp, copy: string): Promise<string> {
  await button(page, /Anyone with this link/).click();
  await page.getByRole('option', { name: role }).click();
  await button(page, copy).click();
  const link = await page.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await page.keyboard.press('Escape');
  return new URL(link).hash;
}

/** Leaves the words hidden in the document: only a correction of the last few keys is erased at once. */
async function writeAndDelete(page: Page, words: string): Promise<void> {
  await write(page, `\n${words}\nA line that stays, and is longer than a correction.`);
  await minutesOf(page).getByText(words).selectText();
  await page.keyboard.press('Delete');
  await minutesOf(page).getByText(words).waitFor({ state: 'detached' });
}

/** Everything in the updates that this browser has stored, hidden text included. */
function storedText(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const db = await result(indexedDB.open('quorum'));
    const rows = await result(db.transaction('updates').objectStore('updates').getAll());
    db.close();
    return rows.map(({ bytes }) => new TextDecoder().decode(bytes)).join();
  });
}

// One story: each step builds on the one before.
describe('a distributed team', () => {
  let ana: Page;
  let ben: Page;
  let item: string;

  test('the host shares and closes the laptop; a colleague gets the meeting and its file, but only after Join', async () => {
    const file = makeFile('Figures.pdf', 600_000);
    onTestFinished(file.remove);
    ana = await openAs('Ana');
    item = await openMinutes(ana);
    await writeAndDelete(ana, 'A private remark.');
    await write(ana, '\nWritten before sharing.');
    await attach({ page: ana }, file);
    await button(ana, 'Share').click();
    await ana.getByRole('textbox', { name: 'Your name' }).fill('Ana');
    await button(ana, 'Also share later meetings…').click();
    const link = await linkFor(ana, /^Can edit/, 'Copy team link');
    await button(ana, 'Nobody else here · Synced').waitFor();
    await closeLaptop(ana);

    ben = await openAs('Ben');
    const sockets: string[] = [];
    ben.on('websocket', (socket) => sockets.push(socket.url()));
    await go(ben, link);
    await ben.getByText('This invite is for the series').waitFor();
    await ben.waitForLoadState('networkidle');
    expect(sockets).toEqual([]);
    await join(ben, 'Ben');
    await go(ben, item);
    await minutesOf(ben).getByText('Written before sharing.').waitFor();
    await expect.poll(() => keptChecksum({ page: ben }, file)).toBe(file.checksum);
    await expect.poll(() => storedText(ben)).toContain('Written before sharing.');
    expect(await storedText(ben)).not.toContain('private remark');
  });

  test('what one writes in the morning shows as new on the other’s Home in the evening', async () => {
    await write(ben, '\na: order the sandwiches\nWritten in the morning.');
    await button(ben, 'Nobody else here · Synced').waitFor();
    await closeLaptop(ben);
    ana = await openAs('Ana');
    await ana.getByText('New changes').waitFor();
    await go(ana, item);
    await minutesOf(ana).getByText('Written in the morning.').waitFor();
  });

  test('both type live; whoever opens the task report stays in the running meeting, and their tick arrives', async () => {
    ben = await openAs('Ben', item);
    await button(ana, /^2 online/).waitFor();
    await ben.getByRole('list', { name: 'People here' }).getByRole('button', { name: /^Ana/ }).waitFor();
    await write(ben, ' Typed live.');
    await minutesOf(ana).getByText('Typed live.').waitFor();
    await button(ana, /^Start/)
      .first()
      .click();
    await button(ana, 'Start today').click();
    await ben.getByText(/^Run by Ana/).waitFor();
    await go(ben, '#/actions');
    await ben.getByRole('radio', { name: 'Everyone' }).click();
    await ben.getByPlaceholder('Find').fill('sandwiches');
    await ben.getByRole('checkbox', { name: /^Done: order the sandwiches/ }).press('Space');
    await minutesOf(ana).getByRole('checkbox', { checked: true }).waitFor();
    await button(ana, /^2 online/).waitFor();
    await go(ben, item);
  });

  test('a viewer is removed and told; an editor who was offline carries on with their edits', async () => {
    await button(ana, 'Share').click();
    const cy = await openAs('Cy', await linkFor(ana, /^Can view/, 'Copy guest link'));
    await join(cy, 'Cy');
    await go(cy, item);
    await cy.getByText('Typed live.').waitFor();
    expect(await cy.locator('[contenteditable="true"]').count()).toBe(0);
    await writeAndDelete(ana, 'The door code is 73915.');
    await write(ana, ' Sorry.');
    await cy.getByText('Sorry.').waitFor();
    const saved = Object.entries(unzipSync(await exportAs(cy, 'Quorum file')));
    const history = Buffer.from(saved.find(([name]) => name.startsWith('history/'))?.[1] ?? []).toString();
    // A sentence's first letter is stored apart from its word.
    expect([history.includes('orry.'), history.includes('3915')]).toEqual([true, false]);
    await go(cy, item);

    await toggleOffline(ben);
    await write(ben, ' Written on the train.');
    await go(ben, '#/');
    await ben.getByText('Not synced', { exact: true }).waitFor();
    await ben
      .locator('[data-unsent-status]')
      .getByText(/changes? not synced/)
      .waitFor();
    const warning = ben.waitForEvent('dialog');
    await ben.close({ runBeforeUnload: true });
    expect((await warning).type()).toBe('beforeunload');
    await (await warning).dismiss();

    await button(ana, 'Share').click();
    await button(ana, 'Remove Cy').click();
    await button(ana, 'Remove').click();
    await cy.getByText('You no longer have access to this meeting.').waitFor();
    await ana.getByRole('alertdialog').waitFor({ state: 'detached' });
    await button(ana, 'Remove Ben').press('Escape');
    await write(ana, '\nAfter the removal.');
    await go(ben, item);
    await toggleOffline(ben);
    await minutesOf(ben).getByText('After the removal.').waitFor();
    await minutesOf(ana).getByText('Written on the train.').waitFor();
    expect(await cy.getByText(/After the removal|on the train/).count()).toBe(0);
  });

  test('next week’s meeting arrives without a new invite, with its open tasks and no deleted text', async () => {
    await go(ana, '#/');
    await write(ben, '\na: book the larger room\n');
    await toggleOffline(ben);
    await go(ben, item.replace(/run.*/, 'plan'));
    await openDetails(ben);
    await button(ben, 'Plan the next one…').click();
    const dialog = ben.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Title' }).fill('Summer review');
    await dialog.getByRole('button', { name: /^(Plan it|Create meeting)$/ }).click();
    await ben.getByRole('heading', { level: 1, name: 'Summer review' }).waitFor();
    await openView(ben, 'Run');
    await writeAndDelete(ben, 'A second thought.');
    await write(ben, '\nPlanned on the train.');
    const next = new URL(ben.url()).hash;
    // It is closed by the time that it is shared.
    await go(ben, item);
    await toggleOffline(ben);

    await ana.getByRole('link', { name: 'Summer review', exact: true }).click();
    await openView(ana, 'Actions');
    await ana.getByText('book the larger room').first().waitFor();
    // The tick was made on Home, so this meeting's review reports it: folded, unless it arrived after the row was shown.
    const ticked = ana.getByRole('checkbox', { name: /^Done: order the sandwiches/, checked: true });
    const folded = ana.getByRole('button', { name: /^\d+ done$/ });
    await ticked.or(folded).first().waitFor();
    if (await folded.isVisible()) await folded.click();
    await ticked.waitFor();
    await expect.poll(() => storedText(ana)).toContain('Planned on the train.');
    expect(await storedText(ana)).not.toContain('second thought');
    await go(ben, next);
    await button(ana, '2 online · Synced').waitFor();
  });
});
