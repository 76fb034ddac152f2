// A computer without a browser downloads one. The mirror is on loopback, and its "Chromium" is a script that starts the installed one.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { strToU8, zipSync } from 'fflate';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { findChromium } from '../../build/scripts/tools.ts';
import { removeFolder } from '../support/remove-folder.ts';

const SCRIPT = `
  import { ensureBrowser } from './build/scripts/test-browser.ts';
  import { findChromium } from './build/scripts/tools.ts';
  console.log(await ensureBrowser().then(findChromium, (error) => error.message));`;

// Other systems find their browsers outside PATH.
test.runIf(process.platform === 'linux')(
  'a failed download says what to install, and a good one is kept',
  async () => {
    const home = mkdtempSync(join(tmpdir(), 'quorum browser '));
    onTestFinished(() => removeFolder(home));
    const program = strToU8(`#!/bin/sh\nPATH='${process.env.PATH}' exec '${findChromium()}' "$@"\n`);
    let isUp = false;
    const mirror = createServer(({ url = '' }, response) => {
      response.statusCode = isUp ? 200 : 503;
      const name = url.includes('ffmpeg') ? 'ffmpeg-linux' : `${basename(url, '.zip')}/chrome`;
      response.end(zipSync({ [name]: program }));
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void mirror.close());
    await once(mirror, 'listening');
    const { port } = mirror.address() as AddressInfo;
    const env = { HOME: home, PATH: '', PLAYWRIGHT_DOWNLOAD_HOST: `http://127.0.0.1:${port}` };
    const ensure = () =>
      promisify(execFile)(process.execPath, ['--input-type=module', '-e', SCRIPT], { cwd: ROOT, env });

    expect((await ensure()).stdout).toMatch(/^.*none could be downloaded: install Chrome.*\n$/);
    isUp = true;
    const { stdout } = await ensure();
    expect(stdout.slice(0, home.length)).toBe(home);
    isUp = false;
    expect(await ensure()).toEqual({ stdout, stderr: '' });
  },
);
