// What `import ... from 'electron'` gives under the stand-in. A name that the app imports and that is not here fails at
// once, as a missing export.

import { app } from './app.ts';
import { BrowserWindow } from './browser-window.ts';
import { ipcMain } from './ipc-main.ts';
import { Menu } from './menu.ts';
import { net } from './net.ts';
import { answerRemoteCalls } from './remote.ts';
import { defaultSession, session } from './session.ts';
import {
  autoUpdater,
  clipboard,
  dialog,
  globalShortcut,
  Notification,
  nativeImage,
  nativeTheme,
  powerMonitor,
  powerSaveBlocker,
  safeStorage,
  screen,
  shell,
  Tray,
} from './system.ts';
import { utilityProcess } from './utility-process.ts';

const { protocol } = defaultSession;

const electron = {
  app,
  BrowserWindow,
  autoUpdater,
  clipboard,
  globalShortcut,
  Notification,
  nativeImage,
  safeStorage,
  Tray,
  dialog,
  ipcMain,
  Menu,
  nativeTheme,
  net,
  powerMonitor,
  powerSaveBlocker,
  protocol,
  screen,
  session,
  shell,
  utilityProcess,
};

answerRemoteCalls(electron);

export {
  app,
  autoUpdater,
  BrowserWindow,
  clipboard,
  dialog,
  globalShortcut,
  ipcMain,
  Menu,
  Notification,
  nativeImage,
  nativeTheme,
  net,
  powerMonitor,
  powerSaveBlocker,
  protocol,
  safeStorage,
  screen,
  session,
  shell,
  Tray,
  utilityProcess,
};
