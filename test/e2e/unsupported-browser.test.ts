import { afterEach, beforeEach, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { openSample } from './support/sample-meeting.ts';

let app: App;
beforeEach(async () => {
  app = await startApp();
});
afterEach(() => app.close());

test('a browser without a required API is told what it lacks', async () => {
  await app.context.addInitScript(() => Reflect.deleteProperty(CSS, 'highlights'));
  const page = await app.open();
  await expect
    .poll(() => page.getByRole('alert').textContent())
    .toMatch(/not supported.*Missing: CSS highlights$/);
});

test.each([
  ['parsed', 200, 'syntax from the future'],
  ['fetched', 404, ''],
])('a bundle that cannot be %s gives a message', async (_, status, body) => {
  await app.context.route('**/assets/*.js', (route) =>
    route.fulfill({ status, body, contentType: 'text/javascript' }),
  );
  const page = await app.open();
  await expect.poll(() => page.getByRole('alert').textContent()).toContain('Quorum could not start');
  await page.close();
  expect(app.problems.splice(0)).not.toEqual([]);
});

test('the app opens a meeting without the APIs that Safari and plain HTTP lack', async () => {
  await app.context.addInitScript(() => {
    for (const name of ['requestIdleCallback', 'cancelIdleCallback', 'showSaveFilePicker', 'Notification'])
      Reflect.deleteProperty(window, name);
    for (const name of ['clipboard', 'locks', 'storage', 'wakeLock'])
      Reflect.deleteProperty(Navigator.prototype, name);
    for (const name of ['subtle', 'randomUUID']) Reflect.deleteProperty(Crypto.prototype, name);
    Reflect.deleteProperty(Element.prototype, 'moveBefore');
  });
  const page = await app.open();
  await page
    .getByRole('button', { name: /^Import/ })
    .first()
    .waitFor();
  await openSample(page);
  await expect.poll(() => page.getByRole('radio', { name: /^Day \d/ }).count()).toBe(3);
});
