import { basename, dirname } from 'node:path';
import type { MessageKey } from '../../shared/i18n/message.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { ErrorCode, IpcError } from '../../shared/ipc/errors.ts';

type Act = 'written' | 'read' | 'removed';

/** What the system's error codes mean to a person: our code for it, and the reason in words. */
const PROBLEMS: ReadonlyMap<string, readonly [ErrorCode, MessageKey]> = new Map([
  ['EACCES', ['no-permission', 'desktop.file.noPermission']],
  ['EPERM', ['no-permission', 'desktop.file.noPermission']],
  ['ENOSPC', ['disk-full', 'desktop.file.diskFull']],
  ['EDQUOT', ['disk-full', 'desktop.file.diskFull']],
  ['EROFS', ['read-only', 'desktop.file.readOnly']],
  ['EBUSY', ['file-in-use', 'desktop.file.inUse']],
  ['ETXTBSY', ['file-in-use', 'desktop.file.inUse']],
  ['ENAMETOOLONG', ['failed', 'desktop.file.nameTooLong']],
  ['EISDIR', ['failed', 'desktop.file.isFolder']],
]);

/** An error of the file system in the words of the screen; anything else is a bug and is thrown on. */
export function fileProblem(error: unknown, path: string, act: Act): IpcError {
  const cause = systemCode(error);
  if (cause === null) throw error;
  const name = basename(path);
  const folder = basename(dirname(path)) || dirname(path);
  if (cause === 'ENOENT' || cause === 'ENOTDIR') {
    return act === 'written'
      ? { code: 'folder-missing', message: t('desktop.file.folderGone', { name }) }
      : { code: 'file-missing', message: t('desktop.file.gone', { name }) };
  }
  const [code, reason] = PROBLEMS.get(cause) ?? ['failed', 'desktop.file.systemError'];
  return { code, message: t(`desktop.file.not.${act}`, { name, folder, reason: t(reason, { cause }) }) };
}

export function systemCode(error: unknown): string | null {
  if (!(error instanceof Error) || !('code' in error) || typeof error.code !== 'string') return null;
  // Node has no code for many of Windows' errors, such as those of a cloud drive.
  return /^(?:E[A-Z0-9]+|UNKNOWN)$/.test(error.code) ? error.code : null;
}
