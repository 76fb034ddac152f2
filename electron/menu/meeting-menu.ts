import { t } from '../../shared/i18n/translate.ts';
import type { MenuCommand } from '../../shared/ipc/menu-command.ts';
import { commandItem, type Item, type MenuContext, SEPARATOR } from './menu-items.ts';

type RunCommand = Extract<MenuCommand, `run-${string}`>;

export function meetingMenu(context: MenuContext, isMac: boolean): Item {
  // The page handles the keys. A Mac cannot show a key without binding it, which would also fire inside dialogs.
  const item = (id: RunCommand, keys?: string): Item => ({
    ...commandItem(context, id, t(`desktop.command.${id}`), isMac ? undefined : keys),
    registerAccelerator: false,
  });
  /** `variant` takes the place of `usual` while it applies. */
  const either = (usual: RunCommand, variant: RunCommand, keys?: string): Item[] => {
    const [shown, hidden] = context.page?.commands.includes(variant) ? [variant, usual] : [usual, variant];
    return [item(shown, keys), { ...item(hidden), visible: false }];
  };
  return {
    label: t('common.meeting'),
    submenu: [
      item('run-start'),
      item('run-next', 'Ctrl+Enter'),
      item('run-back', 'Ctrl+Shift+Enter'),
      ...either('run-pause', 'run-resume', 'Alt+Shift+G'),
      item('run-extend', 'Alt+Shift+Plus'),
      ...either('run-end', 'run-end-day'),
      SEPARATOR,
      commandItem(context, 'quick-action', t('desktop.command.quick-action')),
    ],
  };
}
