// A guest in another engine joins a meeting hosted in Chromium, types, exchanges files and reloads.
// WebKit's automated sessions are ephemeral, like Safari's private windows: their IndexedDB refuses a Blob.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { optionalTool } from '../../build/scripts/tools.ts';
import { startApp } from './support/app.ts';
import { PEER_FLAGS } from './support/bundled-page.ts';
import { startFirefox, startWebKit } from './support/guest-browsers.ts';
import { importPage } from './support/import-page.ts';
import { appendToMinutes, inviteLink, minutesOf, openView } from './support/meeting.ts';
import { HIDE_UNTIL_WORKER_ANSWERS } from './support/timer-worker.ts';

const BROWSERS = [
  {
    name: 'Firefox',
    program: optionalTool(['firefox-esr', 'firefox'], ['firefox-esr']),
    start: startFirefox,
  },
  {
    name: 'WebKitGTK',
    program:
      optionalTool(['xvfb-run'], ['xvfb', 'xauth']) &&
      optionalTool(['WebKitWebDriver'], ['webkit2gtk-driver']),
    start: startWebKit,
  },
];

/** A script that pastes a picture of this width into the focused text. */
const pastePicture = (width: number): string =>
  `Object.assign(document.createElement('canvas'), { width: ${width}, height: 9 }).getContext('2d').canvas.toBlob((blob) => {
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([blob], '${width}.png', { type: blob.type }));
    const paste = new Event('paste', { bubbles: true, cancelable: true });
    document.activeElement.dispatchEvent(Object.assign(paste, { clipboardData }));
  })`;
const PICTURE_WIDTHS = `[...document.querySelectorAll('[role=textbox] img[src]')].map((image) => image.naturalWidth).sort()`;

test.for(BROWSERS)(
  'a guest joins, types, exchanges files, keeps time in a worker, reloads and copies the minutes in $name',
  { timeout: 180_000 },
  async (browser, { skip }) => {
    if (!browser.program) return skip(`${browser.name} is not installed`);
    const app = await startApp({ flags: PEER_FLAGS });
    onTestFinished(() => app.close());
    const host = await app.open();
    await importPage(host, join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md'));
    await openView(host, 'Run');
    await appendToMinutes(host, ' written by the host');
    await host.evaluate(pastePicture(20));
    await expect.poll(() => host.evaluate(PICTURE_WIDTHS)).toEqual([20]);

    const guest = await browser.start(browser.program);
    const expectShown = (text: string) =>
      expect.poll(() => guest.evaluate('document.body.innerText')).toContain(text);
    await guest.goto(await inviteLink(host));
    // The field has the focus, whether the app has replaced it yet or not.
    await expectShown('Your name');
    await guest.type('ines');
    await expectShown('Show invite');
    expect(await guest.evaluate('document.querySelector("input").value')).toBe('ines');
    await guest.click('//button[normalize-space() = "Join"]');
    await guest.click('//nav//a[contains(., "Run")]');
    await expectShown('written by the host');
    await expect.poll(() => guest.evaluate(PICTURE_WIDTHS)).toEqual([20]);
    await guest.click('//*[@role = "textbox"]//*[text()[contains(., "written by the host")]]');
    await guest.type('typed by a guest');
    await minutesOf(host).getByText('typed by a guest').waitFor();
    // Run passes a paste outside any field on to the minutes.
    await guest.evaluate(`document.activeElement.blur(), document.body.dispatchEvent(Object.assign(
      new Event('paste', { bubbles: true, cancelable: true }),
      { clipboardData: ((data) => (data.setData('text/plain', 'plain'), data.setData('text/html', '<b>passed on</b>'), data))(new DataTransfer()) },
    ))`);
    await minutesOf(host).getByText('passed on').waitFor();
    await guest.evaluate(pastePicture(30));
    await expect.poll(() => host.evaluate(PICTURE_WIDTHS)).toEqual([20, 30]);
    await expectShown('Saved on this device');

    for (const page of [host, guest]) await page.evaluate(HIDE_UNTIL_WORKER_ANSWERS);
    for (const page of [host, guest])
      await expect.poll(() => page.evaluate('window.hasWorkerAnswered')).toBe(true);

    await host.close();
    await guest.reload();
    await expectShown('typed by a guest');
    await expect.poll(() => guest.evaluate(PICTURE_WIDTHS)).toEqual([20, 30]);

    await guest.click('//nav//a[contains(., "Publish")]');
    // A page over plain HTTP has no `navigator.clipboard`.
    await guest.evaluate('delete Navigator.prototype.clipboard');
    await guest.click('//button[normalize-space() = "Copy minutes"]');
    await expectShown('Copied to the clipboard');
    await guest.evaluate(`document.body.appendChild(Object.assign(document.createElement('div'), {
      contentEditable: true,
      onpaste: (event) => { window.pasted = ['html', 'plain'].map((type) => event.clipboardData.getData('text/' + type)); },
    })).focus()`);
    await guest.paste();
    await expect
      .poll(() => guest.evaluate('window.pasted'))
      .toEqual([
        expect.stringMatching(/<h1.*typed by a guest/s),
        expect.stringMatching(/^# .*typed by a guest/s),
      ]);
  },
);
