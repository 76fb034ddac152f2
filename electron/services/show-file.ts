// Hands a file of a meeting to the program that the system has for its kind. What could run when it is opened is refused:
// the file may come from anybody in the meeting.

import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { opensSafely } from '../../shared/domain/files/file-kinds.ts';
import { fileName } from '../../shared/domain/files/file-name.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { FileToSave } from '../../shared/ipc/contract.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { fileProblem } from './file-problems.ts';
import type { MarkOrigin } from './mark-origin.ts';

export type ShowFile = (file: FileToSave) => Promise<Result<null, IpcError>>;

/** Nobody writes into the copy by mistake: what is changed has to be saved somewhere, and attached again. */
const READ_ONLY = 0o400;

/** Gives '' or says what was wrong, as Electron's does. */
type OpenPath = (path: string) => Promise<string>;

export function createShowFile(folder: string, markOrigin: MarkOrigin, openPath: OpenPath): ShowFile {
  return createOpener(folder, opensSafely, markOrigin, openPath);
}

/** Only for the emails that Send writes, never for an attachment. */
export function createOpenMail(folder: string, openPath: OpenPath): ShowFile {
  return createOpener(
    folder,
    (name) => name.endsWith('.eml'),
    async () => {},
    openPath,
  );
}

/** Fails on Windows while another program holds one of the copies open. */
export function removeCopies(folder: string): Promise<Result<null, IpcError>> {
  return rm(folder, { recursive: true, force: true, maxRetries: 2 }).then(
    () => ok(null),
    (error: unknown) => fail(fileProblem(error, folder, 'removed')),
  );
}

/** `folder` is for copies only: it is emptied here. */
function createOpener(
  folder: string,
  mayOpen: (name: string) => boolean,
  markOrigin: MarkOrigin,
  openPath: OpenPath,
): ShowFile {
  // A copy that a program still holds open goes at the next start.
  const emptied = removeCopies(folder);
  return async ({ name, bytes }) => {
    // The system goes by the name that it gets: of ".pdf" no ending is left.
    const given = fileName(name, 'file');
    if (!mayOpen(given)) {
      const message = t('desktop.file.unsafe', { name });
      return fail({ code: 'refused', message });
    }
    await emptied;
    let path = join(folder, given);
    try {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      // Each in a folder of its own: two files of one name are both open at times.
      path = join(await mkdtemp(join(folder, 'copy-')), given);
      await writeFile(path, bytes, { flag: 'wx', mode: 0o600 });
      await markOrigin(path);
      await chmod(path, READ_ONLY);
    } catch (error) {
      return fail(fileProblem(error, path, 'written'));
    }
    const problem = await openPath(path);
    if (problem === '') return ok(null);
    const message = t('desktop.file.noApp', { name });
    return fail({ code: 'failed', message });
  };
}
