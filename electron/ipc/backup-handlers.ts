import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { BackupChannel, BackupSource } from '../../shared/ipc/backups.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { findBackups, listBackups, readBackup, removeBackups, writeBackup } from '../backups/backup-files.ts';
import type { DefaultFolders } from '../backups/default-folders.ts';
import { moveBackups } from '../backups/move-backups.ts';
import { fileProblem } from '../services/file-problems.ts';
import type { SettingsFile } from '../services/settings-file.ts';
import type { FileHost } from './file-handlers.ts';
import type { Handlers } from './handle.ts';

const DIALOG_TITLES = {
  backups: 'desktop.backup.folderTitle',
  restore: 'desktop.restore.title',
} as const;

/** The page never names a path: folders come from the system's dialog only. */
export function backupHandlers(
  host: Pick<FileHost, 'dialog' | 'windowOf' | 'saveFile'>,
  settings: SettingsFile,
  defaults: DefaultFolders,
): Pick<Handlers, BackupChannel> {
  let restoreFolder: string | null = null;
  const backupFolder = (): string => settings.current.backupFolder ?? defaults.current;
  const isDefault = (target: string): boolean => target === 'backups' && !settings.current.backupFolder;
  const earlierFolder = (): string | null =>
    !settings.current.backupFolder && defaults.earlier && existsSync(defaults.earlier)
      ? defaults.earlier
      : null;
  const rootOf = (source: BackupSource, act: 'read' | 'written'): string | null => {
    if (source !== 'backups') return source === 'restore' ? restoreFolder : earlierFolder();
    // A lost database is rebuilt before the backups have been moved.
    return (act === 'read' && !existsSync(backupFolder()) && earlierFolder()) || backupFolder();
  };

  async function inFolder<T>(
    target: BackupSource,
    act: 'read' | 'written',
    work: (root: string) => Promise<Result<T, IpcError>>,
  ): Promise<Result<T, IpcError>> {
    const root = rootOf(target, act);
    if (!root) return fail({ code: 'refused', message: t('desktop.backup.chooseFirst') });
    try {
      if (isDefault(target) && act === 'written') await mkdir(root, { recursive: true, mode: 0o700 });
      if (!existsSync(root))
        return fail({ code: 'folder-missing', message: t('desktop.backup.folderMissing', { folder: root }) });
      return await work(root);
    } catch (error) {
      return fail(fileProblem(error, (error as NodeJS.ErrnoException).path ?? root, act));
    }
  }

  return {
    'backup:settings': async (enabled) => {
      const saved = enabled === null ? ok(null) : await settings.change({ backupsOff: !enabled });
      return saved.ok ? ok({ folder: backupFolder(), enabled: !settings.current.backupsOff }) : saved;
    },
    'backup:choose': async (target, sender) => {
      const window = host.windowOf(sender);
      if (!window) return ok(false);
      const { canceled, filePaths } = await host.dialog.showOpenDialog(window, {
        title: t(DIALOG_TITLES[target]),
        properties: target === 'restore' ? ['openDirectory'] : ['openDirectory', 'createDirectory'],
      });
      const [folder] = filePaths;
      if (canceled || !folder) return ok(false);
      if (target === 'restore') restoreFolder = await findBackups(folder);
      const saved = target === 'backups' ? await settings.change({ backupFolder: folder }) : ok(null);
      return saved.ok ? ok(true) : saved;
    },
    'backup:list': async (target) =>
      !earlierFolder() && (target === 'earlier' || (isDefault(target) && !existsSync(backupFolder())))
        ? ok([])
        : inFolder(target, 'read', async (root) => ok(await listBackups(root))),
    'backup:move': async (device) => {
      const from = earlierFolder();
      if (!from) return ok(null);
      return inFolder('backups', 'written', async (to) => {
        if (settings.current.backupsMoved) return ok(null);
        const { count, isComplete } = await moveBackups(from, to, device, host.saveFile);
        if (isComplete) await settings.change({ backupsMoved: true });
        return ok(count > 0 ? to : null);
      });
    },
    'backup:read': (entry) => inFolder(entry.source, 'read', (root) => readBackup(root, entry)),
    'backup:write': async (entry) => {
      const written = await inFolder('backups', 'written', (root) => writeBackup(root, entry, host.saveFile));
      if (written.ok || !['no-permission', 'read-only'].includes(written.error.code)) return written;
      return fail({
        ...written.error,
        message: t('desktop.backup.chooseAnother', { reason: written.error.message }),
      });
    },
    'backup:remove': (meeting) =>
      inFolder('backups', 'written', (root) => removeBackups(root, meeting).then(() => ok(null))),
  };
}
