import { Menu, nativeImage, Tray } from 'electron';
import { t } from '../../shared/i18n/translate.ts';
import {
  commandItem,
  escapeLabel,
  type MenuContext,
  recentMenu,
  role,
  SEPARATOR,
  updateItems,
} from '../menu/menu-items.ts';

/** Returns a function that shows the tray item in a given state, or removes it for `null`. */
export function createTray(icon: string): (context: MenuContext | null) => void {
  let tray: Tray | null = null;
  return (context) => {
    if (!context) {
      tray?.destroy();
      tray = null;
      return;
    }
    if (!tray) {
      const isMac = process.platform === 'darwin';
      const image = nativeImage.createFromPath(icon).resize({ width: 32 });
      // The menu bar does not scale images, and a click there opens the menu.
      tray = new Tray(isMac ? nativeImage.createFromBuffer(image.toPNG(), { scaleFactor: 2 }) : image);
      if (!isMac) tray.on('click', () => context.show());
    }
    const running = context.page?.running;
    const status = running
      ? t(running.paused ? 'desktop.tray.paused' : 'desktop.tray.running', { title: running.title })
      : t('desktop.tray.idle');
    tray.setToolTip(running ? status : 'Quorum');
    tray.setContextMenu(
      Menu.buildFromTemplate([
        { label: escapeLabel(status), enabled: Boolean(running), click: () => context.show(running?.route) },
        SEPARATOR,
        { label: t('desktop.tray.open'), click: () => context.show() },
        commandItem(context, 'quick-action', t('desktop.command.quick-action')),
        recentMenu(context),
        SEPARATOR,
        ...updateItems(context),
        role('quit'),
      ]),
    );
  };
}
