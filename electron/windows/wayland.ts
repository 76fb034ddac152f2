// On Wayland the desktop alone places windows, stacks them and gives them the keyboard.

import type { BrowserWindow, CommandLine, Dialog, Display, Screen } from 'electron';
import { messageBox } from './questions.ts';

export type Displays = Pick<Screen, 'getAllDisplays' | 'getPrimaryDisplay' | 'getDisplayMatching'>;

/** Electron sets the switch itself when it chooses Wayland; a user sets it to `x11` to go through XWayland. */
export function isOnWayland(commandLine: Pick<CommandLine, 'getSwitchValue'>): boolean {
  return commandLine.getSwitchValue('ozone-platform') === 'wayland';
}

/** The mini timer would take the keyboard unannounced, and then go behind the minutes. Asks until the user has agreed once. */
export function warnOfMiniTimer(
  dialog: Pick<Dialog, 'showMessageBox'>,
): (asker: BrowserWindow) => Promise<boolean> {
  let hasAgreed = false;
  return async (asker) => {
    hasAgreed ||= (await dialog.showMessageBox(asker, messageBox('miniTimer'))).response === 1;
    return hasAgreed && !asker.isDestroyed();
  };
}

/** On each side: room for a panel or a dock, and for the window's shadow. */
const MARGIN = 48;

/** Wayland reports the whole display as the work area, so a window of that size would reach past the screen. */
export function withoutPanels(screen: Displays): Displays {
  return {
    getAllDisplays: () => screen.getAllDisplays().map(shrink),
    getPrimaryDisplay: () => shrink(screen.getPrimaryDisplay()),
    getDisplayMatching: (bounds) => shrink(screen.getDisplayMatching(bounds)),
  };
}

function shrink(display: Display): Display {
  const { x, y, width, height } = display.workArea;
  const workArea = { x: x + MARGIN, y: y + MARGIN, width: width - 2 * MARGIN, height: height - 2 * MARGIN };
  return { ...display, workArea };
}
