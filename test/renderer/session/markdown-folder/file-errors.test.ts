import { writeFileSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { para } from '../../../shared/publish/sample-record.ts';
import { NEWS, weekly } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { startFolder } from './test-folder.ts';

const fault = vi.hoisted(() => ({ call: '', file: '', code: '' }));

vi.mock('node:fs/promises', async (original) => {
  const real = await original<Record<string, (...args: unknown[]) => unknown>>();
  const failing = ['lstat', 'readFile', 'realpath', 'rename', 'rm'].map((call) => [
    call,
    async (...args: unknown[]) => {
      if (call === fault.call && args.some((arg) => String(arg).endsWith(fault.file)))
        throw Object.assign(new Error(fault.code), { code: fault.code });
      return real[call]?.(...args);
    },
  ]);
  return { ...real, ...Object.fromEntries(failing) };
});

const [OLD, NEW] = ['2026-10-20-weekly.md', '2026-10-27-weekly.md'];

beforeEach(() => {
  testPage();
  fault.call = '';
});

/** Two meetings have their files, and have then become confidential. */
async function start() {
  const folder = await startFolder();
  const add = (day: string) => folder.add(day, weekly(day, { title: 'Weekly' }, [para('The merger is on.')]));
  const ids = [await add('2026-10-20'), await add('2026-10-27')] as const;
  await folder.update();
  for (const id of ids) await folder.edit(id, (doc) => editItem(doc, NEWS, { confidential: true }));
  return { ...folder, latest: ids[1] };
}

test.each([
  ['readFile', 'EBUSY'],
  ['readFile', 'UNKNOWN'],
  ['lstat', 'EIO'],
  ['rename', 'EACCES'],
  ['rm', 'EBUSY'],
])(
  'after %s fails with %s for one file, the other is redacted at once, and that one next',
  async (call, code) => {
    const f = await start();
    if (call === 'rm') await f.library.remove(f.latest);
    Object.assign(fault, { call, code, file: NEW });
    await (code === 'EBUSY' ? f.update() : expect(f.update()).rejects.toThrow());
    expect(f.read(OLD)).not.toContain('merger');
    expect(await f.held()).toMatchObject([{ path: NEW }]);
    fault.call = '';
    await f.update();
    expect([f.everything().includes('merger'), await f.held()]).toEqual([false, []]);
  },
);

test('files are replaced on a drive that cannot resolve paths', async () => {
  const f = await start();
  Object.assign(fault, { call: 'realpath', code: 'EISDIR', file: '' });
  await f.update();
  expect(f.everything()).not.toContain('merger');
});

test('a locked temporary file holds back nothing, and is removed once it is free', async () => {
  const f = await start();
  Object.assign(fault, { call: 'rename', code: 'EBUSY', file: NEW });
  await f.update();
  writeFileSync(f.path('.quorum-0123456789ab.tmp'), 'merger');
  Object.assign(fault, { call: 'rm', file: '.tmp' });
  await f.update();
  expect(f.read(NEW)).not.toContain('merger');
  fault.call = '';
  await f.update();
  expect(f.everything()).not.toContain('merger');
});

test('a file that cannot be removed is not reported as a failed save', async () => {
  const f = await start();
  await f.library.remove(f.latest);
  Object.assign(fault, { call: 'rm', code: 'EACCES', file: NEW });
  await expect(f.update()).rejects.toThrow(`Couldn’t remove ${NEW}`);
});
