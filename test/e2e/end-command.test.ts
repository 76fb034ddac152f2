import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';
import { button } from './support/team.ts';

test('the command palette ends a meeting during its last item', async () => {
  const app = await startApp({ makesPdf: false });
  onTestFinished(() => app.close());
  const page = await app.open();
  await button(page, /^Start now/)
    .first()
    .click();
  await button(page, /^End meeting/).waitFor();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').locator('input').fill('End meeting');
  await page.getByRole('menuitem', { name: /^End meeting/ }).click();
  await expect.poll(() => page.locator('[data-toasts]').textContent()).toContain('Meeting ended');
});
