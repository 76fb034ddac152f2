// electron-updater against a feed on loopback. The "AppImage" that it installs and starts is a shell script.
import { once } from 'node:events';
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { updateFeed, writeLinuxFeed } from '../../build/scripts/update-feed.ts';
import { NO_SETTINGS } from '../../electron/services/settings-file.ts';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { button, chooseInMenu, startDesktop, temporaryFolder } from './support/desktop.ts';

const NEW_VERSION = '#!/bin/sh\ntouch "$0.started"\n';

async function serveFeed(folder: string): Promise<{ url: string; requests: IncomingMessage[] }> {
  const requests: IncomingMessage[] = [];
  const server = createServer((request, response) => {
    requests.push(request);
    response.end(readFileSync(join(folder, basename(request.url?.split('?')[0] ?? ''))));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

test.runIf(SHELL_RUNS_ON === 'electron' && process.platform === 'linux')(
  'an update is verified, waits for the meeting and a backup, and then replaces the app',
  { timeout: 120_000 },
  async () => {
    const folder = temporaryFolder();
    const installed = join(folder, 'Quorum.AppImage');
    const offered = join(folder, 'new.AppImage');
    const backupFolder = join(folder, 'backups');
    writeFileSync(installed, 'old');
    writeFileSync(offered, NEW_VERSION);
    writeLinuxFeed([offered], folder);
    writeFileSync(offered, 'damaged');
    writeFileSync(
      join(folder, 'settings.json'),
      JSON.stringify({ ...NO_SETTINGS, backupFolder, backupsOff: true }),
    );
    const { url, requests } = await serveFeed(folder);
    vi.stubEnv('APPIMAGE', installed).stubEnv('XDG_CACHE_HOME', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const { app, page } = await startDesktop({
      userData: folder,
      prepare: (staged) => {
        writeFileSync(join(staged, 'dev-app-update.yml'), JSON.stringify(updateFeed(url)));
        const manifest = join(staged, 'package.json');
        writeFileSync(
          manifest,
          JSON.stringify({ ...JSON.parse(readFileSync(manifest, 'utf8')), version: '0.0.1' }),
        );
      },
    });
    await button(page, 'library.startNow').waitFor();
    await chooseInMenu(app, 'settings');
    await page.getByText('Couldn’t update.').waitFor();
    writeFileSync(offered, NEW_VERSION);
    await button(page, 'desktop.update.check').click();
    await button(page, 'desktop.update.install').waitFor();
    expect(requests.map(({ headers }) => headers['x-user-staging-id'])).toEqual(Array(4).fill('none'));

    await chooseInMenu(app, 'home');
    await button(page, 'library.startNow').click();
    const mayUpdate = () => page.evaluate(async () => (await window.desktop?.checkForUpdate())?.ok);
    await expect.poll(mayUpdate).toBe(false);
    await chooseInMenu(app, 'settings');
    mkdirSync(backupFolder);
    await button(page, 'desktop.update.install').click();
    await page.getByText('A meeting is running.').waitFor();
    await page.goBack();
    await chooseInMenu(app, 'run-end');
    await expect.poll(mayUpdate).toBe(true);

    await chooseInMenu(app, 'settings');
    rmSync(backupFolder, { recursive: true });
    await button(page, 'desktop.update.install').click();
    await page.getByText('Not updated, because the backup failed.').waitFor();
    expect(readFileSync(installed, 'utf8')).toBe('old');
    mkdirSync(backupFolder);
    // A full click would wait for a page that is gone by then.
    await button(page, 'desktop.update.install').dispatchEvent('click');
    await app.ended;
    expect(globSync('*/*.backup', { cwd: backupFolder })).toHaveLength(1);
    await expect.poll(() => existsSync(`${installed}.started`)).toBe(true);
  },
);
