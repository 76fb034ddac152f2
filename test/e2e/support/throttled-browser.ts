// A headed Chromium that treats hidden tabs as a user's does, until the current test ends. Puppeteer drives it, because
// Playwright makes every page believe that it is visible and focused.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type Browser, launch } from 'puppeteer-core';
import { onTestFinished } from 'vitest';
import { CHROMIUM_FLAGS, findChromium } from '../../../build/scripts/tools.ts';

export async function startThrottledBrowser(xvfb: string): Promise<Browser> {
  const display = spawn(xvfb, ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1440x900x24'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  onTestFinished(() => void display.kill());
  const [number] = await once(display.stdout, 'data');
  const browser = await launch({
    executablePath: findChromium() ?? '',
    headless: false,
    defaultViewport: null,
    env: { ...process.env, DISPLAY: `:${String(number).trim()}` },
    args: [
      ...CHROMIUM_FLAGS,
      '--ozone-platform=x11',
      '--window-size=1440,900',
      '--no-proxy-server',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    ],
    ignoreDefaultArgs: [
      '--disable-background-timer-throttling',
      '--disable-backgrounding-occluded-windows',
      '--disable-renderer-backgrounding',
    ],
  });
  onTestFinished(() => browser.close());
  return browser;
}
