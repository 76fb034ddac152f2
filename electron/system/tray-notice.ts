import type { Dialog, Notification } from 'electron';
import { t } from '../../shared/i18n/translate.ts';

/**
 * Says that the app goes on running in the tray. macOS shows notifications only for a signed app, so a message box stands in
 * for one that fails.
 */
export function explainTray(
  SystemNotification: typeof Notification,
  dialog: Pick<Dialog, 'showMessageBox'>,
  icon: string,
): void {
  const [title, body] = [t('desktop.tray.notice'), t('desktop.tray.noticeText')];
  new SystemNotification({ title, body, icon })
    .once('failed', () => void dialog.showMessageBox({ type: 'info', message: title, detail: body }))
    .show();
}
