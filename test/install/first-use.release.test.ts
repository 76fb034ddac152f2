// Builds and installs Quorum in a folder with a space and an accent, then does the main job with the result.
// QUORUM_INSTALLS=tarball,git,clone tries the other ways too; QUORUM_PAGE names another page to import.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type Command, ROOT } from '../../build/scripts/project.ts';
import { popplerTool } from '../../build/scripts/tools.ts';
import { startApp } from '../e2e/support/app.ts';
import { PEER_FLAGS } from '../e2e/support/bundled-page.ts';
import { freePort } from '../e2e/support/free-port.ts';
import { importPage } from '../e2e/support/import-page.ts';
import { appendToMinutes, exportAs, inviteLink, minutesOf, openView } from '../e2e/support/meeting.ts';
import { exec, INSTALLS, type Installed, USER_ENV } from './installs.ts';

const PAGE = process.env.QUORUM_PAGE ?? join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md');
const KINDS = (process.env.QUORUM_INSTALLS ?? 'tarball').split(',') as (keyof typeof INSTALLS)[];
const timeout = 600_000;

// Needs process groups and npm's POSIX layout.
describe.skipIf(process.platform === 'win32').each(KINDS)('installed from a %s', { timeout }, (kind) => {
  let folder: string;
  let quorum: Installed;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'My Projects José '));
    quorum = await INSTALLS[kind](folder);
  }, timeout);
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  test.skipIf(kind === 'clone')(
    'it takes at most 400 MiB, plus a Node where the system has an old one',
    async () => {
      const modules = join(folder, kind === 'tarball' ? 'lib' : '', 'node_modules');
      const size = async (path: string): Promise<number> =>
        Number.parseInt(await exec(modules, ['du', '-sm', path]), 10);
      const [fetched] = globSync('quorum/node_modules/.cache/node-*', { cwd: modules });
      const runsTypeScript = (await exec(folder, ['node', '-p', 'process.features.typescript'])) === 'strip';
      expect(fetched === undefined).toBe(runsTypeScript);
      const mebibytes = (await size('.')) - (fetched ? await size(fetched) : 0);
      console.info(`The ${kind} install takes ${mebibytes} MiB.`);
      expect(mebibytes).toBeLessThanOrEqual(400);
    },
  );

  test('the app imports, times an item, co-edits through a cut and exports the PDF', async () => {
    const url = await serve([...quorum.start, '--browser'], folder);
    const [host, guest] = [await openBrowser(url), await openBrowser(url)];
    await importPage(host, PAGE);
    await openView(host, 'Run');
    await host
      .getByRole('button', { name: /^Start/ })
      .first()
      .click();
    await host.getByRole('button', { name: 'Start today' }).click();
    await host.getByRole('button', { name: /^Next/ }).waitFor();
    const clock = host.getByRole('timer').first();
    const atStart = await clock.textContent();
    await expect.poll(() => clock.textContent()).not.toBe(atStart);

    await guest.goto(await inviteLink(host));
    await guest.getByLabel('Your name').fill('Ines Maur');
    await guest.getByRole('button', { name: 'Join', exact: true }).click();
    await openView(guest, 'Run');
    await minutesOf(guest).waitFor();
    await toggleOffline(guest);
    await appendToMinutes(host, ' Host wrote apart.');
    await appendToMinutes(guest, ' Guest wrote apart.');
    expect(await minutesOf(guest).textContent()).not.toContain('Host wrote');
    await toggleOffline(guest);
    await minutesOf(host).getByText('Guest wrote apart.').waitFor();
    await minutesOf(guest).getByText('Host wrote apart.').waitFor();

    const text = pdfText(await exportAs(host, 'PDF'));
    expect(text).toContain('Host wrote apart.');
    expect(text).toContain('Guest wrote apart.');
  });

  test('convert writes files relative to the current folder, and exits with 2 on bad input', async () => {
    const convert = (...args: string[]) => exec(folder, [...quorum.convert, ...args]);
    await convert(PAGE, 'my meeting.json', '--zone', 'America/Phoenix');
    await convert('my meeting.json', 'minutes.pdf');
    expect(pdfText(readFileSync(join(folder, 'minutes.pdf')))).toMatch(/Day 3/i);
    await expect(convert('missing.md', 'out.json')).rejects.toMatchObject({ code: 2 });
  });

  test('a page that was saved as .txt gives the same PDF', async () => {
    const texts: string[] = [];
    for (const name of ['page.md', 'page.txt']) {
      copyFileSync(PAGE, join(folder, name));
      await exec(folder, [...quorum.convert, name, `${name}.pdf`, '--zone', 'America/Phoenix']);
      texts.push(pdfText(readFileSync(join(folder, `${name}.pdf`))));
    }
    expect(texts[1]).toMatch(/Day 3/i);
    expect(texts[1]).toBe(texts[0]);
  });

  test('convert has the fonts for other scripts', async () => {
    const words = ['Привет', 'Ελλάδα', '会议', 'かな', '회의', 'ไทย', 'Հայ', '∰', '😀'];
    writeFileSync(
      join(folder, 'scripts.md'),
      `# Scripts\n\n## Greetings\n\n${words.join(' ')} مرحبا שלום नमस्ते\n`,
    );
    await exec(folder, [...quorum.convert, 'scripts.md', 'scripts.pdf']);
    const text = pdfText(readFileSync(join(folder, 'scripts.pdf')));
    expect(words.filter((word) => !text.includes(word))).toEqual([]);
    expect(text).not.toContain('□');
  });

  test('the relay serves the app', async () => {
    const url = await serve([...quorum.relay, '--port', '0'], folder);
    expect((await fetch(`${url}health`)).status).toBe(200);
    const page = await (await fetch(url)).text();
    expect(page).toContain('<title>Quorum</title>');
    const script = await fetch(url + /assets\/index-[\w-]+\.js/.exec(page)?.[0], {
      headers: { 'Accept-Encoding': 'br' },
    });
    expect(script.headers.get('content-encoding')).toBe('br');
    expect(await script.text()).toContain('Quorum');
  });
});

/** Runs a server until the test ends; resolves with the address that it prints. */
async function serve([program = '', ...args]: Command, cwd: string): Promise<string> {
  const env = { ...USER_ENV, QUORUM_PORT: String(await freePort()) };
  const child = spawn(program, args, { cwd, env, detached: true, stdio: ['ignore', 'ignore', 'pipe'] });
  const closed = once(child, 'close');
  onTestFinished(async () => {
    if (child.pid && child.exitCode === null) process.kill(-child.pid);
    await closed;
  });
  return new Promise((resolve, reject) => {
    let output = '';
    child.stderr.on('data', (chunk) => {
      output += chunk;
      const url = /(?:is at|listens on) (http:\/\/127\.0\.0\.1:\d+\/)/.exec(output)?.[1];
      if (url) resolve(url);
    });
    closed.then(() => reject(new Error(output)), reject);
  });
}

async function openBrowser(url: string): Promise<Page> {
  const app = await startApp({ served: { url, close: async () => {} }, flags: PEER_FLAGS });
  onTestFinished(() => app.close());
  return app.open();
}

async function toggleOffline(page: Page): Promise<void> {
  await page.locator('[data-connection-chip]').click();
  const panel = page.getByRole('dialog', { name: 'Connection' });
  await panel.getByRole('switch', { name: 'Work offline' }).locator('xpath=ancestor::label').click();
  await page.keyboard.press('Escape');
  await panel.waitFor({ state: 'detached' });
}

function pdfText(pdf: Buffer): string {
  return execFileSync(popplerTool('pdftotext'), ['-', '-'], { input: pdf, encoding: 'utf8' }).replace(
    /\s+/g,
    ' ',
  );
}
