// File dialogs that start in the folder last used. From Electron 43 on, the system no longer remembers it.
import { stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type {
  BrowserWindow,
  Dialog,
  OpenDialogOptions,
  OpenDialogReturnValue,
  SaveDialogOptions,
  SaveDialogReturnValue,
} from 'electron';
import type { SettingsFile } from './settings-file.ts';

export interface FileDialogs {
  showOpenDialog(window: BrowserWindow, options: OpenDialogOptions): Promise<OpenDialogReturnValue>;
  /** `defaultPath` is a file name. */
  showSaveDialog(window: BrowserWindow, options: SaveDialogOptions): Promise<SaveDialogReturnValue>;
}

/** Files and folders are remembered apart, so that choosing a backup folder does not send the next export there. */
type Kind = 'file' | 'folder';

export function createFileDialogs(
  dialog: Pick<Dialog, keyof FileDialogs>,
  settings: SettingsFile,
  defaultFolder: () => string,
): FileDialogs {
  async function startOf(kind: Kind): Promise<string> {
    const last = settings.current.dialogFolders?.[kind];
    return last && (await stat(last).catch(() => null))?.isDirectory() ? last : defaultFolder();
  }

  function remember(kind: Kind, path: string): void {
    const { dialogFolders } = settings.current;
    const folder = kind === 'file' ? dirname(path) : path;
    if (folder !== dialogFolders?.[kind])
      void settings.change({ dialogFolders: { ...dialogFolders, [kind]: folder } });
  }

  return {
    async showOpenDialog(window, options) {
      const kind = options.properties?.includes('openDirectory') ? 'folder' : 'file';
      const chosen = await dialog.showOpenDialog(window, { ...options, defaultPath: await startOf(kind) });
      if (!chosen.canceled && chosen.filePaths[0]) remember(kind, chosen.filePaths[0]);
      return chosen;
    },
    async showSaveDialog(window, options) {
      const defaultPath = join(await startOf('file'), options.defaultPath ?? '');
      const chosen = await dialog.showSaveDialog(window, { ...options, defaultPath });
      if (!chosen.canceled && chosen.filePath) remember('file', chosen.filePath);
      return chosen;
    },
  };
}
