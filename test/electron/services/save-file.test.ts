import {
  chmod,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  realpath,
  rm,
  stat,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { diskWriter, type FileWriter, saveFile } from '../../../electron/services/save-file.ts';

const text = (value: string) => new TextEncoder().encode(value);
let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(await realpath(tmpdir()), 'Documents-'));
});
afterEach(() => rm(folder, { recursive: true }));

/** The file system's own error, as Node gives it. */
function failing(code: string) {
  return async () => {
    throw Object.assign(new Error(code), { code });
  };
}

describe('saving a file', () => {
  test('writes it whole and leaves nothing beside it', async () => {
    const path = join(folder, 'minutes.md');
    expect(await saveFile(path, text('new'))).toEqual({ ok: true, value: null });
    expect(await readFile(path, 'utf8')).toBe('new');
    expect(await readdir(folder)).toEqual(['minutes.md']);
  });

  test('takes the longest name that the disk does', async () => {
    const name = `${'会'.repeat(84)}.md`;
    expect(await saveFile(join(folder, name), text('new'))).toMatchObject({ ok: true });
    expect(await readdir(folder)).toEqual([name]);
  });

  test.skipIf(process.platform === 'win32')('over an old one keeps its permissions', async () => {
    const path = join(folder, 'minutes.md');
    await writeFile(path, 'old');
    await chmod(path, 0o640);
    await saveFile(path, text('new'));
    expect(await readFile(path, 'utf8')).toBe('new');
    expect((await stat(path)).mode & 0o777).toBe(0o640);
  });

  test.skipIf(process.platform === 'win32')('through a link changes what it points to', async () => {
    await mkdir(join(folder, 'real'));
    await writeFile(join(folder, 'real', 'a.md'), 'old');
    await symlink(join(folder, 'real', 'a.md'), join(folder, 'link.md'));
    await saveFile(join(folder, 'link.md'), text('new'));
    expect(await readFile(join(folder, 'real', 'a.md'), 'utf8')).toBe('new');
    expect((await readdir(folder)).sort()).toEqual(['link.md', 'real']);
  });

  test('with a name as long as the disk takes', async () => {
    const path = join(folder, `${'a'.repeat(251)}.pdf`);
    expect((await saveFile(path, text('new'))).ok).toBe(true);
  });

  test.each([
    ['ENOSPC', 'disk-full', 'The disk is full'],
    ['EACCES', 'no-permission', 'You don’t have permission'],
    ['EROFS', 'read-only', 'The location is read-only'],
    ['EBUSY', 'file-in-use', 'The file is in use'],
    ['EIO', 'failed', 'System error: EIO'],
  ])('that ends in %s says so in words and leaves the old one', async (cause, code, words) => {
    const path = join(folder, 'minutes.pdf');
    await writeFile(path, 'old');
    const writer = {
      ...diskWriter,
      writeNew: async (temporary: string, bytes: Uint8Array) => {
        await writeFile(temporary, bytes.subarray(0, 1));
        await failing(cause)();
      },
    };
    const saved = await saveFile(path, text('new'), writer);
    expect(saved).toMatchObject({ ok: false, error: { code } });
    if (!saved.ok)
      expect(saved.error.message).toMatch(new RegExp(`^Couldn’t save minutes.pdf to .* ${words}`));
    expect(await readFile(path, 'utf8')).toBe('old');
    expect(await readdir(folder)).toEqual(['minutes.pdf']);
  });

  test('whose last step fails takes the half-made file away again', async () => {
    const path = join(folder, 'minutes.pdf');
    const saved = await saveFile(path, text('new'), {
      ...diskWriter,
      platform: 'linux',
      rename: failing('EPERM'),
    });
    expect(saved).toMatchObject({ ok: false, error: { code: 'no-permission' } });
    expect(await readdir(folder)).toEqual([]);
  });

  test('into a folder that is gone', async () => {
    expect(await saveFile(join(folder, 'gone', 'a.md'), text('new'))).toMatchObject({
      ok: false,
      error: {
        code: 'folder-missing',
        message: 'Couldn’t save a.md. The folder no longer exists.',
      },
    });
  });

  test('where a folder has that name', async () => {
    await mkdir(join(folder, 'a.md'));
    expect(await saveFile(join(folder, 'a.md'), text('new'))).toMatchObject({
      ok: false,
      error: { code: 'failed' },
    });
    expect(await readdir(folder)).toEqual(['a.md']);
  });

  test('lets a bug be a bug', async () => {
    const bug = async () => {
      throw new TypeError('not of the file system');
    };
    await expect(saveFile(join(folder, 'a.md'), text('new'), { ...diskWriter, rename: bug })).rejects.toThrow(
      TypeError,
    );
  });
});

describe('on Windows, a file that another program has open', () => {
  /** Refuses so many renames, as Windows does. */
  function lockedFor(refusals: number, code = 'EPERM'): FileWriter {
    let left = refusals;
    const rename = (from: string, to: string) => (left-- > 0 ? failing(code)() : diskWriter.rename(from, to));
    return { ...diskWriter, platform: 'win32', rename };
  }

  test.each(['EPERM', 'EACCES', 'EBUSY'])('is replaced when %s lasts only a moment', async (code) => {
    const path = join(folder, 'minutes.pdf');
    await writeFile(path, 'old');
    expect(await saveFile(path, text('new'), lockedFor(2, code))).toMatchObject({ ok: true });
    expect(await readFile(path, 'utf8')).toBe('new');
  });

  test('is said to be in use, and stays as it was', async () => {
    const path = join(folder, 'minutes.pdf');
    await writeFile(path, 'old');
    expect(await saveFile(path, text('new'), lockedFor(Infinity))).toMatchObject({
      error: { code: 'file-in-use', message: expect.stringContaining('The file is in use.') },
    });
    expect([await readFile(path, 'utf8'), await readdir(folder)]).toEqual(['old', ['minutes.pdf']]);
  });

  test('is not mistaken for a folder of that name', async () => {
    await mkdir(join(folder, 'a.md'));
    expect(await saveFile(join(folder, 'a.md'), text('new'), lockedFor(Infinity))).toMatchObject({
      error: { message: expect.stringContaining('A folder has the same name.') },
    });
  });

  // Root may write anything.
  test.skipIf(process.getuid?.() === 0)('is not mistaken for a read-only file', async () => {
    const path = join(folder, 'minutes.pdf');
    await writeFile(path, 'old', { mode: 0o444 });
    expect(await saveFile(path, text('new'), lockedFor(Infinity))).toMatchObject({
      error: { code: 'no-permission' },
    });
  });
});
