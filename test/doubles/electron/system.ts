// The parts of Electron that only reach into the operating system. Dialogs are cancelled and addresses go nowhere
// unless a test replaces the function, as it does with the real ones.

import { EventEmitter } from 'node:events';
import type * as Electron from 'electron';

export const dialog = {
  showOpenDialog: async () => ({ canceled: true, filePaths: [] }),
  showSaveDialog: async () => ({ canceled: true, filePath: '' }),
  showMessageBox: async () => ({ response: 0, checkboxChecked: false }),
  showErrorBox: () => {},
} satisfies Pick<Electron.Dialog, 'showOpenDialog' | 'showSaveDialog' | 'showMessageBox' | 'showErrorBox'>;

export const clipboard = { writeText: async () => {} } satisfies Pick<Electron.Clipboard, 'writeText'>;

export const shell = {
  openExternal: async () => {},
  openPath: async () => '',
  showItemInFolder: () => {},
} satisfies Pick<Electron.Shell, 'openExternal' | 'openPath' | 'showItemInFolder'>;

export const nativeTheme = {
  themeSource: 'system' as Electron.NativeTheme['themeSource'],
  get shouldUseDarkColors(): boolean {
    return this.themeSource === 'dark';
  },
} satisfies Pick<Electron.NativeTheme, 'themeSource' | 'shouldUseDarkColors'>;

const display = {
  id: 1,
  bounds: { x: 0, y: 0, width: 1920, height: 1080 },
  workArea: { x: 0, y: 0, width: 1920, height: 1080 },
} as Electron.Display;

export const screen = {
  getAllDisplays: () => [display],
  getPrimaryDisplay: () => display,
  getDisplayMatching: () => display,
} satisfies Pick<Electron.Screen, 'getAllDisplays' | 'getPrimaryDisplay' | 'getDisplayMatching'>;

const blockers = new Set<number>();
let blockersMade = 0;

export const powerSaveBlocker = {
  start: () => {
    blockersMade += 1;
    blockers.add(blockersMade);
    return blockersMade;
  },
  stop: (id: number) => blockers.delete(id),
  isStarted: (id: number) => blockers.has(id),
} satisfies Pick<Electron.PowerSaveBlocker, 'start' | 'stop' | 'isStarted'>;

export const powerMonitor = new EventEmitter();

export const autoUpdater = new EventEmitter();

async function noKeychain(): Promise<never> {
  throw new Error('Encryption is not available.');
}

export const safeStorage = {
  isAsyncEncryptionAvailable: async () => false,
  getSelectedStorageBackend: () => 'basic_text',
  encryptStringAsync: noKeychain,
  decryptStringAsync: noKeychain,
} satisfies Partial<Electron.SafeStorage>;

export const globalShortcut = {
  register: () => true,
  unregisterAll: () => {},
} satisfies Partial<Electron.GlobalShortcut>;

const image = { resize: () => image, toPNG: () => Buffer.alloc(0) };
export const nativeImage = { createFromPath: () => image, createFromBuffer: () => image };

export class Tray
  extends EventEmitter
  implements Pick<Electron.Tray, 'setToolTip' | 'setContextMenu' | 'destroy'>
{
  setToolTip(): void {}
  setContextMenu(): void {}
  destroy(): void {}
}

export class Notification extends EventEmitter implements Pick<Electron.Notification, 'show'> {
  show(): void {}
}
