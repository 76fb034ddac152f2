import type { MenuItemConstructorOptions } from 'electron';
import type { MessageKey } from '../../shared/i18n/message.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { MenuCommand } from '../../shared/ipc/menu-command.ts';
import type { PageState } from '../../shared/ipc/shell.ts';

export type Item = MenuItemConstructorOptions;
type RoleOf<Key> = Key extends `desktop.role.${infer Role}` ? Role : never;

export const SEPARATOR: Item = { type: 'separator' };

/** Electron's own labels for roles are always English. */
export function role(name: RoleOf<MessageKey>, options?: Item): Item {
  return { role: name, label: t(`desktop.role.${name}`), ...options };
}

export interface MenuContext {
  /** `null` until the page has reported. */
  readonly page: PageState | null;
  readonly hasUpdate: boolean;
  choose(command: MenuCommand): void;
  /** Brings up the window, at `route` if one is given. */
  show(route?: string): void;
}

export function commandItem(
  context: MenuContext,
  id: MenuCommand,
  label: string,
  accelerator?: string,
): Item {
  return {
    id,
    label,
    ...(accelerator && { accelerator }),
    enabled: context.page?.commands.includes(id) ?? true,
    click: () => context.choose(id),
  };
}

/** A single `&` would mark an access key, and a tab would start the shortcut column. */
export function escapeLabel(text: string): string {
  return text.replace(/\p{Cc}/gu, ' ').replaceAll('&', '&&');
}

export function recentMenu({ page, show }: MenuContext): Item {
  const submenu = (page?.recent ?? []).map(({ title, route }) => ({
    label: escapeLabel(title),
    click: () => show(route),
  }));
  return { id: 'recent', label: t('desktop.menu.recent'), enabled: submenu.length > 0, submenu };
}

export function updateItems({ hasUpdate, page, choose }: MenuContext): Item[] {
  return hasUpdate && !page?.running
    ? [{ label: t('desktop.update.menu'), click: () => choose('settings') }]
    : [];
}
