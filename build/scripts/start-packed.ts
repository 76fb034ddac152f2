// Starts a packed app as a user would, in an empty profile. Its fuses shut out Node's inspector, so only its page is driven.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { NO_SETTINGS } from '../../electron/services/settings-file.ts';
import { MESSAGES } from '../../shared/i18n/messages/en.ts';

const LIMIT_MS = 120_000;
const SETTINGS = { ...NO_SETTINGS, preferences: { tray: false, autoUpdate: false, shortcut: 'off' } };

/** Where electron-builder leaves the program for this machine. */
export function packedProgram(output: string): string {
  const arch = process.arch === 'x64' ? '' : `-${process.arch}`;
  if (process.platform === 'darwin') return join(output, `mac${arch}`, 'Quorum.app/Contents/MacOS/Quorum');
  if (process.platform === 'win32') return join(output, `win${arch}-unpacked`, 'Quorum.exe');
  return join(output, `linux${arch}-unpacked`, 'quorum');
}

/** Rejects unless the app shows this version in Settings, and saves a new meeting. */
export async function startPacked(program: string, version: string): Promise<void> {
  const profile = mkdtempSync(join(tmpdir(), 'quorum-packed-'));
  writeFileSync(join(profile, 'settings.json'), JSON.stringify(SETTINGS));
  // macOS would ask for the keychain's password.
  const flags = [
    `--user-data-dir=${profile}`,
    '--remote-debugging-port=0',
    '--use-mock-keychain',
    '--lang=en',
  ];
  const app = spawn(program, flags, {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, QUORUM_DHT_BOOTSTRAP: 'off', LANGUAGE: 'en' },
    timeout: LIMIT_MS,
    killSignal: 'SIGKILL',
  });
  const ended = once(app, 'exit').catch(() => null);
  try {
    const [context] = (await chromium.connectOverCDP(await debuggingAddress(app))).contexts();
    if (!context) throw new Error('The app has no session.');
    const page = context.pages()[0] ?? (await context.waitForEvent('page'));
    await page.getByRole('button', { name: MESSAGES['library.startNow'] }).click();
    await page.getByText('Saved on this device').first().waitFor();
    await page.goto('app://quorum/#/settings');
    await page
      .getByText(MESSAGES['settings.about.version'].replace('{version}', version), { exact: true })
      .waitFor();
  } finally {
    app.kill('SIGKILL');
    await ended;
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}

function debuggingAddress(app: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = '';
    app.stderr?.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      const address = /DevTools listening on (\S+)\s/.exec(output)?.[1];
      if (address) resolve(address);
    });
    app.on('error', reject);
    app.on('close', (code, signal) => reject(new Error(`The app ended with ${code ?? signal}. ${output}`)));
  });
}
