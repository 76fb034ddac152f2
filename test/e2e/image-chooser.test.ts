import { expect, test } from 'vitest';
import { startApp } from './support/app.ts';
import { minutesOf, openView } from './support/meeting.ts';
import { startNow } from './support/offline.ts';
import { button } from './support/team.ts';

test('an image that is chosen after its text has closed gives a message, and no error', async ({
  onTestFinished,
}) => {
  const app = await startApp();
  onTestFinished(app.close);
  const page = await app.open();
  await startNow(page);
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Insert').click();
  await page.getByRole('menuitem', { name: 'Image…' }).click();
  await chooser;
  await openView(page, 'Plan');
  await minutesOf(page).waitFor({ state: 'detached' });
  await (await chooser).setFiles({ name: 'roof.png', mimeType: 'image/png', buffer: Buffer.of(0) });
  await page.getByText('The text was closed before the image was inserted.').first().waitFor();
  expect(app.problems).toEqual([]);
});
