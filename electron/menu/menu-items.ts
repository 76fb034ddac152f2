import type { MenuItemConstructorOptions } from 'electron';
import type { MessageKey } from '../../shared/i18n/message.ts';
import { t } from '../../shared/i18n/translate.ts';

export type Item = MenuItemConstructorOptions;
type RoleOf<Key> = Key extends `desktop.role.${infer Role}` ? Role : never;

export const SEPARATOR: Item = { type: 'separator' };

/** Electron's own labels for roles are always English. */
export function role(name: RoleOf<MessageKey>, options?: Item): Item {
  return { role: name, label: t(`desktop.role.${name}`), ...options };
}
