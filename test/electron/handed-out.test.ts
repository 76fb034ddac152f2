// The copies that the desktop app makes for the mail app and for other apps.
import { globSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { appendToMinutes } from '../e2e/support/meeting.ts';
import { button, startDesktop } from './support/desktop.ts';

test('erasing deletes the emails without a restart, and the page can empty only the folders of copies', async () => {
  const { app, page } = await startDesktop();
  await app.evaluate(({ shell }) => void Object.assign(shell, { openPath: async () => '' }), null);
  const copies = () =>
    globSync('{mail,opened}/*/*', { cwd: app.userData })
      .map((path) => basename(path))
      .sort();
  await button(page, 'library.startNow').click();
  await appendToMinutes(page, 'hunter2');
  await page.evaluate(async () => {
    const bytes = new TextEncoder().encode('hunter2');
    await window.desktop?.openMail({ name: 'Minutes.eml', type: 'message/rfc822', bytes });
    await window.desktop?.showFile({ name: 'Slides.pdf', type: 'application/pdf', bytes });
  });
  expect(copies()).toEqual(['Minutes.eml', 'Slides.pdf']);

  await page.keyboard.press('Backspace');
  await page.getByRole('button', { name: 'Meeting options' }).click();
  await page.getByRole('menuitem', { name: 'Erase deleted text…' }).click();
  await button(page, 'history.erase.confirm').click();
  await page.getByText('Deleted text was erased on this device.').first().waitFor();
  expect(copies()).toEqual(['Slides.pdf']);

  const remove = (folder: string) =>
    page.evaluate((name) => window.desktop?.removeCopies(name as never), folder);
  expect(await remove('logs')).toMatchObject({ ok: false, error: { code: 'refused' } });
  expect(await remove('opened')).toMatchObject({ ok: true });
  expect(copies()).toEqual([]);
});
