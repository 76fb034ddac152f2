import { type KEYS, shortcutsFor, toBinding } from '../../../renderer/ui/keyboard/shortcuts.ts';

const IN_BROWSER = shortcutsFor({ isMac: process.platform === 'darwin', isDesktop: false });

/** A shortcut of the app in a browser on this system, for `keyboard.press`. */
export function shortcut(name: keyof typeof KEYS): string {
  return toBinding(IN_BROWSER[name].replace('Ctrl', 'ControlOrMeta'))
    .replace('[Shift]+', '')
    .replace('++', '+Equal');
}
