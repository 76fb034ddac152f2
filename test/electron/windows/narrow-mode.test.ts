import { EventEmitter } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import type { BrowserWindow, Rectangle } from 'electron';
import { expect, test } from 'vitest';
import { createNarrowMode } from '../../../electron/windows/narrow-mode.ts';
import type { Displays } from '../../../electron/windows/wayland.ts';

const WIDE = { x: 200, y: 40, width: 1100, height: 700 };
const AT_THE_RIGHT = { x: 911, y: 24, width: 455, height: 744 };

/** As a window manager has it: a maximised window takes no bounds, and stops being so in its own time. */
function start(bounds: Rectangle = WIDE) {
  const state = { bounds, isMaximized: false, isOnTop: false };
  const display = { workArea: { x: 0, y: 24, width: 1366, height: 744 } };
  const events = new EventEmitter();
  const setMaximized = (isMaximized: boolean): void => {
    state.isMaximized = isMaximized;
    events.emit(isMaximized ? 'maximize' : 'unmaximize');
  };
  const window = Object.assign(events, {
    getBounds: () => (state.isMaximized ? display.workArea : state.bounds),
    getNormalBounds: () => state.bounds,
    setBounds: (next: Rectangle) => state.isMaximized || Object.assign(state, { bounds: next }),
    setAlwaysOnTop: (isOnTop: boolean) => Object.assign(state, { isOnTop }),
    isMaximized: () => state.isMaximized,
    maximize: () => setMaximized(true),
    unmaximize: () => queueMicrotask(() => setMaximized(false)),
    isFullScreen: () => false,
    isDestroyed: () => false,
  }) as unknown as BrowserWindow;
  const screen = { getDisplayMatching: () => display } as unknown as Displays;
  return { state, display, window, mode: createNarrowMode(window, screen, () => {}) };
}

test('the window goes to the nearer side and stays on top, and comes back where it was', () => {
  const { state, mode } = start();
  mode.set(true);
  expect(state).toMatchObject({ bounds: AT_THE_RIGHT, isOnTop: true });
  expect(mode.wideBounds()).toEqual({ ...WIDE, maximized: false });
  mode.set(false);
  expect(state).toMatchObject({ bounds: WIDE, isOnTop: false });

  const left = start({ ...WIDE, x: 0 });
  left.mode.set(true);
  expect(left.state.bounds).toEqual({ ...AT_THE_RIGHT, x: 0 });
});

test('a maximised window becomes narrow, and is maximised again afterwards', async () => {
  const { state, window, mode } = start();
  window.maximize();
  mode.set(true);
  await setImmediate().then(() => setImmediate());
  expect(state).toEqual({ bounds: AT_THE_RIGHT, isMaximized: false, isOnTop: true });
  mode.set(false);
  expect(state).toEqual({ bounds: WIDE, isMaximized: true, isOnTop: false });
});

test.each([
  ['the earlier width that a compositor gives back late is undone', 1152, 455],
  ['a width that the user drags to stays', 470, 470],
])('%s', async (_, width, expected) => {
  const { state, window, mode } = start();
  window.maximize();
  mode.set(true);
  await setImmediate().then(() => setImmediate());
  state.bounds = { ...WIDE, width };
  window.emit('resize');
  await setImmediate();
  expect(state.bounds.width).toBe(expected);
});

test('maximising a narrow window takes it off the top', () => {
  const { state, window, mode } = start();
  mode.set(true);
  window.maximize();
  expect([mode.isOn(), state.isOnTop]).toEqual([false, false]);
});

test('it comes back within the screen when its display is gone', () => {
  const { state, display, mode } = start();
  mode.set(true);
  display.workArea = { x: 0, y: 0, width: 1024, height: 600 };
  mode.set(false);
  expect(state.bounds).toEqual(display.workArea);
});
