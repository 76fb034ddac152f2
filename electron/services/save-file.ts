// Writes a file whole or not at all: into a temporary file beside it, flushed to the disk, then renamed over the old.
// A crash, a full disk or a pulled plug leaves what was there before.

import { randomBytes } from 'node:crypto';
import { lstat, open, realpath, rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { fileProblem, systemCode } from './file-problems.ts';

/** Whole, or part by part; when a part does not come (its source throws), there is no file. */
export type FileContent = Uint8Array | AsyncIterable<Uint8Array>;

export type SaveFile = (path: string, content: FileContent) => Promise<Result<null, IpcError>>;

export interface FileWriter {
  /** Creates `path` (it must not exist) with this content, and returns only when it is on the disk. */
  writeNew(path: string, content: FileContent, mode: number): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  readonly platform: NodeJS.Platform;
}

/** What a save leaves behind when the process is killed. */
export const TEMPORARY_NAME = /^\.quorum-[0-9a-f]{12}\.tmp$/;

const NEW_FILE_MODE = 0o666;
/** Backoff for a locked file: a virus scanner or a sync client lets go within this time, a PDF viewer does not. */
const RETRY_DELAYS_MS = [50, 100, 200, 400, 800];

export const diskWriter: FileWriter = {
  async writeNew(path, content, mode) {
    const file = await open(path, 'wx', mode);
    try {
      await file.writeFile(content);
      await file.sync();
    } finally {
      await file.close();
    }
  },
  rename,
  remove: (path) => rm(path, { force: true }),
  platform: process.platform,
};

export async function saveFile(
  path: string,
  content: FileContent,
  writer: FileWriter = diskWriter,
): Promise<Result<null, IpcError>> {
  try {
    const target = await targetOf(path);
    // Not by its name, which may be as long as a name can be.
    const temporary = join(dirname(target.path), `.quorum-${randomBytes(6).toString('hex')}.tmp`);
    try {
      await writer.writeNew(temporary, content, target.mode);
      await replace(temporary, target.path, writer);
    } catch (error) {
      // Whatever locks the file may lock this one too; the first error is the one to report.
      await writer.remove(temporary).catch(() => {});
      throw error;
    }
    return ok(null);
  } catch (error) {
    return fail(fileProblem(error, path, 'written'));
  }
}

/** Windows refuses to replace a file that another program has open, with the same codes as for a missing permission. */
async function replace(from: string, to: string, writer: FileWriter): Promise<void> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await writer.rename(from, to);
    } catch (error) {
      if (writer.platform !== 'win32' || !(isDenied(error) || systemCode(error) === 'EBUSY')) throw error;
      const delay = RETRY_DELAYS_MS[attempt];
      if (delay === undefined) throw Object.assign(error as Error, { code: await whyRefused(to) });
      await sleep(delay);
    }
  }
}

/** Opening the file tells the two apart: a lock gives EBUSY or no error at all. */
async function whyRefused(path: string): Promise<string> {
  try {
    if ((await stat(path)).isDirectory()) return 'EISDIR';
    await (await open(path, 'r+')).close();
  } catch (error) {
    if (isDenied(error)) return 'EPERM';
  }
  return 'EBUSY';
}

function isDenied(error: unknown): boolean {
  return systemCode(error) === 'EPERM' || systemCode(error) === 'EACCES';
}

/** A link is followed and stays a link; a file that is replaced keeps its permissions. */
async function targetOf(path: string): Promise<{ path: string; mode: number }> {
  try {
    // Some virtual drives on Windows cannot resolve a path, so only a link is resolved.
    const real = (await lstat(path)).isSymbolicLink() ? await realpath(path) : path;
    return { path: real, mode: (await stat(real)).mode & 0o777 };
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') {
      return { path, mode: NEW_FILE_MODE };
    }
    throw error;
  }
}
