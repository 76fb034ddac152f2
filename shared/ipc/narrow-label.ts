import type { WindowStatus } from './shell.ts';

/** The message that says what the command `narrow-window` would do now, for the menu and the palette. */
export function narrowLabel({
  isNarrow,
  canStayOnTop,
}: WindowStatus): 'desktop.narrow.leave' | 'desktop.narrow.enterOnTop' | 'desktop.narrow.enter' {
  if (isNarrow) return 'desktop.narrow.leave';
  return canStayOnTop ? 'desktop.narrow.enterOnTop' : 'desktop.narrow.enter';
}
