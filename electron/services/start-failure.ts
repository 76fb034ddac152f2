import type { App, Dialog } from 'electron';
import { t } from '../../shared/i18n/translate.ts';

/** A start that failed shows no window: it says why and ends, instead of holding the only instance without a sign. */
export function tellStartFailure(
  error: unknown,
  { dialog, app }: { readonly dialog: Pick<Dialog, 'showErrorBox'>; readonly app: Pick<App, 'exit'> },
): void {
  console.error(error);
  const reason = error instanceof Error ? error.message : String(error);
  dialog.showErrorBox(t('desktop.start.failed'), `${t('desktop.start.advice')}\n\n${reason}`);
  app.exit(1);
}
