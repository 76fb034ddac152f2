// One letterhead for a series: from the settings of release 0.4 to a colleague's Publish.

import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { startApp } from './support/app.ts';
import { minutesOf, openView } from './support/meeting.ts';
import { previewOf, showOptions } from './support/publish.ts';
import { button, join } from './support/team.ts';

/** Stores a footer and a logo that is too large to share, as release 0.4 did. */
function storeOldChoices(): Promise<unknown> {
  const canvas = Object.assign(document.createElement('canvas'), { width: 400, height: 300 });
  const noise = new ImageData(400, 300);
  noise.data.set(noise.data.map((_, index) => Math.abs(Math.sin(index) * 1e6) % 256));
  canvas.getContext('2d')?.putImageData(noise, 0, 0);
  const value = { logo: canvas.toDataURL(), footer: 'Charity 123', minutes: { dialIn: true } };
  const opening = indexedDB.open('quorum');
  return new Promise((resolve) => {
    opening.onsuccess = () => {
      const transaction = opening.result.transaction('settings', 'readwrite');
      transaction
        .objectStore('settings')
        .put({ key: `publish.single.${location.hash.split('/')[2]}`, value });
      transaction.oncomplete = () => resolve(opening.result.close());
    };
  });
}

test('a colleague gets the letterhead and changes it, but gets no switch that reveals something', async () => {
  const served = await serveApp(0);
  const apps = await Promise.all([startApp({ served }), startApp({ served, locale: 'en-US' })]);
  onTestFinished(async () => void (await Promise.all(apps.map((app) => app.close())).finally(served.close)));
  const host = await apps[0].open();
  await button(host, /^Start now/).click();
  await minutesOf(host).and(host.locator(':focus')).waitFor();
  await host.evaluate(storeOldChoices);
  await openView(host, 'Plan');
  await button(host, 'Repeat: Does not repeat').click();
  await button(host, 'Save').click();
  await button(host, /^Repeat: Weekly/).waitFor();
  await button(host, 'Share').click();
  await button(host, 'Copy team link').click();
  const link = await host.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await host.keyboard.press('Escape');
  const guest = await apps[1].open(new URL(link).hash);
  await join(guest, 'Ben');
  for (const page of [host, guest]) {
    await openView(page, 'Publish');
    await showOptions(page);
    await page.getByText(/^Everyone in the series gets/).waitFor();
    await page.getByRole('img', { name: 'Logo' }).waitFor();
    expect(await page.getByRole('switch', { name: /^Dial-in/ }).isChecked()).toBe(page === host);
  }
  const footer = (page: typeof host) => page.getByRole('textbox', { name: 'Footer' });
  expect(await footer(guest).inputValue()).toBe('Charity 123');
  await footer(guest).fill('Charity 456');
  await footer(guest).blur();
  await previewOf(host).getByText('Charity 456').first().waitFor();
  // Nobody has chosen a paper size, and their regions differ.
  for (const page of [host, guest]) await page.getByRole('radio', { name: 'A4', checked: true }).waitFor();
  await button(host, 'Restore my earlier layout').click();
  await previewOf(guest).getByText('Charity 123').first().waitFor();
});
