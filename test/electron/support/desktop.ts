// Steps in the desktop app that several tests share.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';
import { ENGLISH, type MessageKey } from '../../../shared/i18n/message.ts';
import type { MenuCommand } from '../../../shared/ipc/menu-command.ts';
import { type LaunchedApp, type LaunchOptions, launchApp } from '../../doubles/launch-app.ts';
import { answerQuestions } from '../../doubles/shell-answers.ts';
import type { Started } from '../../doubles/started-app.ts';

export const RENDERER = join(ROOT, 'dist', 'renderer');

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum desktop '));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  return folder;
}

/** Ends with the test. */
export async function startDesktop(
  options?: Partial<LaunchOptions>,
): Promise<{ app: LaunchedApp; page: Page }> {
  const app = await launchApp({ renderer: RENDERER, ...options });
  onTestFinished(app.dispose);
  // "Close anyway", or a question at quit would keep it running.
  await answerQuestions(app, 1);
  return { app, page: await app.page() };
}

export function button(page: Page, key: MessageKey): Locator {
  return page.getByRole('button', { name: ENGLISH.format(key) });
}

export function isEnabled(app: Started, command: MenuCommand): Promise<boolean | undefined> {
  return app.evaluate(({ Menu }, id) => Menu.getApplicationMenu()?.getMenuItemById(id)?.enabled, command);
}

export async function chooseInMenu(app: Started, command: MenuCommand): Promise<void> {
  await expect.poll(() => isEnabled(app, command), { message: command }).toBe(true);
  await app.evaluate(({ Menu }, id) => Menu.getApplicationMenu()?.getMenuItemById(id)?.click(), command);
}

/** Gives the app a keychain with this password, and starts its page again. */
export async function switchKeychain(app: Started, password: number): Promise<void> {
  await app.evaluate(({ safeStorage }, mask) => {
    safeStorage.isEncryptionAvailable = () => true;
    safeStorage.getSelectedStorageBackend = () => 'gnome_libsecret';
    safeStorage.encryptString = (text) => Buffer.from(Buffer.from(text).map((byte) => byte ^ mask));
    safeStorage.decryptString = (bytes) => Buffer.from(bytes.map((byte) => byte ^ mask)).toString();
    if (!('encryptStringAsync' in safeStorage)) return;
    safeStorage.isAsyncEncryptionAvailable = async () => true;
    safeStorage.encryptStringAsync = async (text) => safeStorage.encryptString(text);
    safeStorage.decryptStringAsync = async (bytes) => ({
      result: safeStorage.decryptString(bytes),
      shouldReEncrypt: false,
    });
  }, password);
  await (await app.page()).reload();
}
