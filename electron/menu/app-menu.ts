// The application menu: what the system does itself is a role, what the page does is a command it is told of.

import type { MenuItemConstructorOptions } from 'electron';
import type { MenuCommand } from '../../shared/ipc/menu-command.ts';

export interface MenuOptions {
  readonly isMac: boolean;
  /** A developer's build also offers the developer tools. */
  readonly isPackaged: boolean;
  choose(command: MenuCommand): void;
  /** Has the page get its key for it, as if that was pressed there. */
  pressUndo(way: 'undo' | 'redo'): void;
}

type Item = MenuItemConstructorOptions;

export function appMenu(options: MenuOptions): Item[] {
  const command = (id: MenuCommand, label: string, accelerator?: string): Item => ({
    id,
    label,
    ...(accelerator && { accelerator }),
    click: () => options.choose(id),
  });
  const settings = command('settings', 'Settings...', 'CmdOrCtrl+,');
  const line: Item = { type: 'separator' };
  const appMenuOfMac: Item = {
    role: 'appMenu',
    submenu: [
      { role: 'about' },
      line,
      settings,
      line,
      { role: 'services' },
      line,
      { role: 'hide' },
      { role: 'hideOthers' },
      { role: 'unhide' },
      line,
      { role: 'quit' },
    ],
  };
  const file: Item = {
    label: 'File',
    submenu: [
      command('new-meeting', 'New meeting', 'CmdOrCtrl+N'),
      command('import', 'Import...', 'CmdOrCtrl+O'),
      command('join', 'Join with an invite...'),
      line,
      command('share', 'Share this meeting...'),
      command('save-pdf', 'Save as PDF...', 'CmdOrCtrl+P'),
      line,
      ...(options.isMac ? [] : [settings, line]),
      { role: options.isMac ? 'close' : 'quit' },
    ],
  };
  // Undo by the keys of the page: a text that others write in has one of its own, and so has the meeting. A Mac gives the menu
  // every key that a window leaves alone, also those of the timer and of the system's dialogs.
  const pressed = (way: 'undo' | 'redo', label: string, accelerator: string): Item => ({
    id: way,
    label,
    accelerator,
    registerAccelerator: false,
    click: () => options.pressUndo(way),
  });
  const undo: Item[] = options.isMac
    ? [{ role: 'undo' }, { role: 'redo' }]
    : [pressed('undo', 'Undo', 'Ctrl+Z'), pressed('redo', 'Redo', 'Ctrl+Shift+Z')];
  const edit: Item = {
    label: 'Edit',
    submenu: [
      ...undo,
      line,
      { role: 'cut' },
      { role: 'copy' },
      { role: 'paste' },
      { role: 'pasteAndMatchStyle' },
      { role: 'selectAll' },
    ],
  };
  const view: Item = {
    label: 'View',
    submenu: [
      command('home', 'Home', 'CmdOrCtrl+Shift+L'),
      command('plan', 'Plan', 'CmdOrCtrl+1'),
      command('run', 'Run', 'CmdOrCtrl+2'),
      command('actions', 'Actions', 'CmdOrCtrl+3'),
      command('publish', 'Publish', 'CmdOrCtrl+4'),
      line,
      command('history', 'History', 'CmdOrCtrl+Shift+H'),
      command('connection', 'Connection', 'CmdOrCtrl+Shift+C'),
      line,
      command('timer', 'Timer on a second screen', 'CmdOrCtrl+Shift+T'),
      command('mini-timer', 'Small timer over all windows'),
      line,
      { role: 'resetZoom', label: 'Actual size' },
      { role: 'zoomIn', label: 'Larger text' },
      { role: 'zoomOut', label: 'Smaller text' },
      // The role's own key needs Shift on a US keyboard and ignores the number pad.
      { role: 'zoomIn', accelerator: 'CmdOrCtrl+=', visible: false },
      { role: 'zoomIn', accelerator: 'CmdOrCtrl+numadd', visible: false },
      { role: 'zoomOut', accelerator: 'CmdOrCtrl+numsub', visible: false },
      line,
      { role: 'togglefullscreen' },
      ...(options.isPackaged ? [] : [line, { role: 'reload' } as Item, { role: 'toggleDevTools' } as Item]),
    ],
  };
  const help: Item = {
    role: 'help',
    submenu: [
      command('shortcuts', 'Keyboard shortcuts', 'CmdOrCtrl+/'),
      ...(options.isMac ? [] : [line, { role: 'about' } as Item]),
    ],
  };
  return [...(options.isMac ? [appMenuOfMac] : []), file, edit, view, { role: 'windowMenu' }, help];
}
