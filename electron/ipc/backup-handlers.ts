import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { BackupChannel, BackupSource, BackupTarget } from '../../shared/ipc/backups.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { findBackups, listBackups, readBackup, removeBackups, writeBackup } from '../backups/backup-files.ts';
import { fileProblem } from '../services/file-problems.ts';
import type { SettingsFile } from '../services/settings-file.ts';
import type { FileHost } from './file-handlers.ts';
import type { Handlers } from './handle.ts';

const DIALOG_TITLES = {
  backups: 'desktop.backup.folderTitle',
  export: 'desktop.backup.exportTo',
  restore: 'desktop.restore.title',
} as const;

/** The page never names a path: folders come from the system's dialog only. */
export function backupHandlers(
  host: Pick<FileHost, 'dialog' | 'windowOf' | 'saveFile'>,
  settings: SettingsFile,
  defaultFolder: () => string,
): Pick<Handlers, BackupChannel> {
  const chosen: { export?: string; restore?: string } = {};
  const backupFolder = (): string => settings.current.backupFolder ?? defaultFolder();
  const isDefault = (target: string): boolean => target === 'backups' && !settings.current.backupFolder;

  async function inFolder<T>(
    target: BackupTarget | BackupSource,
    act: 'read' | 'written',
    work: (root: string) => Promise<Result<T, IpcError>>,
  ): Promise<Result<T, IpcError>> {
    const root = target === 'backups' ? backupFolder() : chosen[target];
    if (!root) return fail({ code: 'refused', message: t('desktop.backup.chooseFirst') });
    try {
      if (isDefault(target) && act === 'written') await mkdir(root, { recursive: true });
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
      if (target !== 'backups') chosen[target] = target === 'restore' ? await findBackups(folder) : folder;
      const saved = target === 'backups' ? await settings.change({ backupFolder: folder }) : ok(null);
      return saved.ok ? ok(true) : saved;
    },
    'backup:list': async (target) =>
      isDefault(target) && !existsSync(backupFolder())
        ? ok([])
        : inFolder(target, 'read', async (root) => ok(await listBackups(root))),
    'backup:read': (entry) => inFolder(entry.source, 'read', (root) => readBackup(root, entry)),
    'backup:write': async (entry) => {
      const written = await inFolder(entry.target, 'written', (root) =>
        writeBackup(root, entry, host.saveFile),
      );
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
