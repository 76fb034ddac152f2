// The short case of blind-typing.test.ts: a note-taker in half a screen, who never clicks into the text.
import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';
import { minutesOf, openView } from './support/meeting.ts';
import { button } from './support/team.ts';

test('words go to the minutes after Start now, a timer button and a visit to Plan', async () => {
  const app = await startApp({ viewport: { width: 700, height: 800 } });
  onTestFinished(app.close);
  const page = await app.open();
  await button(page, /^Start now/).click();
  await page.keyboard.type('The roof');
  await button(page, /^Pause/).click();
  await page.keyboard.type(' leaks');
  await openView(page, 'Plan');
  await openView(page, 'Run');
  await page.keyboard.type(' again');
  await expect.poll(() => minutesOf(page).textContent()).toBe('The roof leaks again');
});
