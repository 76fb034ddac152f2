// The application menu: what the system does itself is a role, what the page does is a command it is told of.

import { t } from '../../shared/i18n/translate.ts';
import type { MenuCommand } from '../../shared/ipc/menu-command.ts';
import { narrowLabel } from '../../shared/ipc/narrow-label.ts';
import type { WindowStatus } from '../../shared/ipc/shell.ts';
import { meetingMenu } from './meeting-menu.ts';
import {
  commandItem,
  type Item,
  type MenuContext,
  recentMenu,
  role,
  SEPARATOR,
  updateItems,
} from './menu-items.ts';

export interface MenuOptions extends MenuContext {
  readonly isMac: boolean;
  /** A developer's build also offers the developer tools. */
  readonly isPackaged: boolean;
  readonly window: WindowStatus;
  /** Has the page get its key for it, as if that was pressed there. */
  pressUndo(way: 'undo' | 'redo'): void;
}

export function appMenu(options: MenuOptions): Item[] {
  const command = (id: MenuCommand, label: string, accelerator?: string): Item =>
    commandItem(options, id, label, accelerator);
  const settings = command('settings', t('desktop.command.settings'), 'CmdOrCtrl+,');

  const appMenuOfMac: Item = {
    role: 'appMenu',
    submenu: [
      role('about'),
      SEPARATOR,
      settings,
      SEPARATOR,
      role('services'),
      SEPARATOR,
      role('hide'),
      role('hideOthers'),
      role('unhide'),
      SEPARATOR,
      role('quit'),
    ],
  };
  const file: Item = {
    label: t('desktop.menu.file'),
    submenu: [
      command('new-meeting', t('desktop.command.new-meeting'), 'CmdOrCtrl+N'),
      recentMenu(options),
      command('import', t('desktop.command.import'), 'CmdOrCtrl+O'),
      command('join', t('desktop.command.join')),
      SEPARATOR,
      command('share', t('desktop.command.share')),
      command('save-pdf', t('desktop.command.save-pdf'), 'CmdOrCtrl+P'),
      SEPARATOR,
      ...(options.isMac ? [] : [settings, SEPARATOR]),
      role(options.isMac ? 'close' : 'quit'),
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
    ? [role('undo'), role('redo')]
    : [
        pressed('undo', t('desktop.role.undo'), 'Ctrl+Z'),
        pressed('redo', t('desktop.role.redo'), 'Ctrl+Shift+Z'),
      ];
  const edit: Item = {
    label: t('desktop.menu.edit'),
    submenu: [
      ...undo,
      SEPARATOR,
      role('cut'),
      role('copy'),
      role('paste'),
      role('pasteAndMatchStyle'),
      role('selectAll'),
    ],
  };
  const view: Item = {
    label: t('desktop.menu.view'),
    submenu: [
      command('home', t('common.home'), 'CmdOrCtrl+Shift+L'),
      command('plan', t('common.view.plan'), 'CmdOrCtrl+1'),
      command('run', t('common.view.run'), 'CmdOrCtrl+2'),
      command('actions', t('common.view.actions'), 'CmdOrCtrl+3'),
      command('publish', t('common.view.publish'), 'CmdOrCtrl+4'),
      SEPARATOR,
      command('history', t('common.view.history'), 'CmdOrCtrl+Shift+H'),
      command('connection', t('desktop.command.connection'), 'CmdOrCtrl+Shift+C'),
      SEPARATOR,
      command('timer', t('desktop.command.timer'), 'CmdOrCtrl+Shift+T'),
      command('mini-timer', t('app.command.miniTimer')),
      command('narrow-window', t(narrowLabel(options.window)), 'CmdOrCtrl+Shift+N'),
      SEPARATOR,
      role('resetZoom'),
      role('zoomIn'),
      role('zoomOut'),
      // The role's own key needs Shift on a US keyboard and ignores the number pad.
      role('zoomIn', { accelerator: 'CmdOrCtrl+=', visible: false }),
      role('zoomIn', { accelerator: 'CmdOrCtrl+numadd', visible: false }),
      role('zoomOut', { accelerator: 'CmdOrCtrl+numsub', visible: false }),
      SEPARATOR,
      role('togglefullscreen'),
      ...(options.isPackaged ? [] : [SEPARATOR, role('reload'), role('toggleDevTools')]),
    ],
  };
  const window = role('windowMenu', {
    submenu: [
      role('minimize'),
      ...(options.isMac ? [role('zoom'), SEPARATOR, role('front')] : [role('close')]),
    ],
  });
  const help: Item = {
    ...role('help'),
    submenu: [
      ...updateItems(options),
      command('help', t('desktop.command.help'), 'F1'),
      command('shortcuts', t('desktop.command.shortcuts'), 'CmdOrCtrl+/'),
      ...(options.isMac ? [] : [SEPARATOR, role('about')]),
    ],
  };
  return [
    ...(options.isMac ? [appMenuOfMac] : []),
    file,
    edit,
    view,
    meetingMenu(options, options.isMac),
    window,
    help,
  ];
}
