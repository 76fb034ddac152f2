import { appendFile, mkdtemp, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createOpenMail, createShowFile } from '../../../electron/services/show-file.ts';

let folder: string;
let opened: string[];
let answer = '';
/** As the systems do it: with a file that can be written, before anybody opens it. */
const marking = (path: string) => appendFile(path, ', from others');
const bytes = new TextEncoder().encode('%PDF');

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorum-show-'));
  opened = [];
  answer = '';
});
afterEach(() => rm(folder, { recursive: true, force: true }));

const showFile = () =>
  createShowFile(join(folder, 'opened'), marking, async (path) => {
    opened.push(path);
    return answer;
  });

test('Another app gets a copy that nobody writes into by mistake', async () => {
  const show = showFile();
  const file = { name: 'Slides.pdf', type: 'application/pdf', bytes };
  expect(await show(file)).toMatchObject({ ok: true });
  expect(await show(file)).toMatchObject({ ok: true });
  const [first = '', second] = opened;
  expect(basename(first)).toBe('Slides.pdf');
  expect(second).not.toBe(first);
  expect(await readFile(first, 'utf8')).toBe('%PDF, from others');
  expect((await stat(first)).mode & 0o222).toBe(0);
});

test('the mail app gets only emails, and no attachment opens as one', async () => {
  const openMail = createOpenMail(join(folder, 'mail'), async (path) => {
    opened.push(basename(path));
    return '';
  });
  const type = 'message/rfc822';
  for (const name of ['Minutes.eml', 'Minutes.eml.exe', 'Minutes.pdf', '.eml'])
    await openMail({ name, type, bytes });
  await showFile()({ name: 'Attached.eml', type, bytes });
  expect(opened).toEqual(['Minutes.eml']);
});

test('what could run is never opened, whatever the page says of it', async () => {
  for (const name of ['Slides.pdf.exe', 'run.sh', 'page.html', 'Slides.desktop', 'noending', '.pdf']) {
    const shown = await showFile()({ name, type: 'application/pdf', bytes });
    expect(shown).toMatchObject({ ok: false, error: { code: 'refused' } });
  }
  expect(opened).toEqual([]);
});

test('a system without a program for it says so', async () => {
  answer = 'No application';
  const shown = await showFile()({ name: 'talk.odp', type: 'application/octet-stream', bytes });
  expect(shown).toMatchObject({ ok: false, error: { message: expect.stringContaining('No app') } });
});
