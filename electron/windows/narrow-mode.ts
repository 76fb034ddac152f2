// Makes the main window narrow and keeps it on top, for taking notes beside a video call; and brings it back.

import type { BrowserWindow, Rectangle } from 'electron';
import type { WindowBounds } from '../services/settings-file.ts';
import type { Displays } from './wayland.ts';
import { fitInto, narrowBounds, SMALLEST } from './window-state.ts';

export interface NarrowMode {
  isOn(): boolean;
  set(isOn: boolean): void;
  /** Where the window is, or was before it became narrow: the next start opens it there. */
  wideBounds(): WindowBounds;
}

export function createNarrowMode(window: BrowserWindow, screen: Displays, onChange: () => void): NarrowMode {
  let before: (WindowBounds & { readonly fullScreen: boolean }) | null = null;
  /** The size to take as soon as the window is neither maximised nor in full screen, which the system ends in its own time. */
  let wanted: Rectangle | null = null;
  /** A Wayland compositor may give back the earlier width only after the window has become narrow. */
  let restored: { readonly width: number; readonly narrow: Rectangle } | null = null;
  const areaAt = (bounds: Rectangle): Rectangle => screen.getDisplayMatching(bounds).workArea;
  const current = (): WindowBounds => ({ ...window.getNormalBounds(), maximized: window.isMaximized() });

  function resize(): void {
    if (!wanted || window.isDestroyed()) return;
    if (window.isFullScreen()) window.setFullScreen(false);
    else if (window.isMaximized()) window.unmaximize();
    else {
      const narrow = wanted;
      wanted = null;
      if (before?.maximized || before?.fullScreen) restored = { width: before.width, narrow };
      window.setBounds(narrow);
    }
  }

  function stayNarrow(): void {
    if (!restored || window.isDestroyed() || window.isMaximized() || window.isFullScreen()) return;
    const { width } = window.getBounds();
    if (width === restored.narrow.width) return;
    const { narrow, width: earlier } = restored;
    restored = null;
    // A user's drag begins with a small step.
    if (width > (narrow.width + earlier) / 2) window.setBounds(narrow);
  }

  function enter(): void {
    before = { ...current(), fullScreen: window.isFullScreen() };
    wanted = narrowBounds(window.getBounds(), areaAt(window.getBounds()));
    window.setAlwaysOnTop(true);
    resize();
    onChange();
  }

  function end(): void {
    if (!before) return;
    before = null;
    restored = null;
    wanted = null;
    window.setAlwaysOnTop(false);
    onChange();
  }

  function leave({ maximized, fullScreen, ...bounds }: NonNullable<typeof before>): void {
    end();
    // Its display may be gone by now.
    window.setBounds(fitInto(bounds, areaAt(bounds), SMALLEST));
    if (maximized) window.maximize();
    if (fullScreen) window.setFullScreen(true);
  }

  // After the event, because the system applies the window's earlier size along with it.
  const resizeSoon = (): void => void setImmediate(resize);
  window.on('unmaximize', resizeSoon).on('leave-full-screen', resizeSoon);
  window.on('resize', () => setImmediate(stayNarrow));
  // A window that fills the screen must not stay over the call.
  const onFilled = (): void => {
    if (!wanted) end();
  };
  window.on('maximize', onFilled).on('enter-full-screen', onFilled);

  return {
    isOn: () => before !== null,
    set: (isOn) => {
      if (isOn && !before) enter();
      else if (!isOn && before) leave(before);
    },
    wideBounds: () => {
      if (!before) return current();
      const { fullScreen: _, ...bounds } = before;
      return bounds;
    },
  };
}
