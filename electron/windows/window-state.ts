// Where the main window opens. Pure: displays and what was remembered come in, bounds go out.

import type { Display, Rectangle } from 'electron';
import type { Settings, WindowBounds } from '../services/settings-file.ts';

type Screen = Pick<Display, 'id' | 'workArea'>;

export const SMALLEST = { width: 360, height: 560 };
/** A third of a small laptop's screen. */
const NARROW_WIDTH = 455;
const USUAL = { width: 1440, height: 900 };

/** The bounds remembered for the display last used, if it is still there; else the usual size on the first one. */
export function placeWindow(settings: Settings, displays: readonly Screen[], primary: Screen): WindowBounds {
  const display = displays.find((each) => String(each.id) === settings.lastDisplay) ?? primary;
  const remembered = settings.windows[String(display.id)];
  return remembered ? fitInto(remembered, display.workArea, SMALLEST) : centreIn(display.workArea);
}

/** What to remember when the window is now on this display. */
export function rememberWindow(
  settings: Settings,
  display: Pick<Screen, 'id'>,
  bounds: WindowBounds,
): Settings {
  const id = String(display.id);
  return { ...settings, windows: { ...settings.windows, [id]: bounds }, lastDisplay: id };
}

/** The same, whole on the display, with what else is remembered of it. */
export function fitInto<T extends Rectangle>(
  bounds: T,
  area: Rectangle,
  smallest: Pick<Rectangle, 'width' | 'height'>,
): T {
  const width = Math.round(Math.min(Math.max(bounds.width, smallest.width), area.width));
  const height = Math.round(Math.min(Math.max(bounds.height, smallest.height), area.height));
  return {
    ...bounds,
    width,
    height,
    x: Math.round(Math.min(Math.max(bounds.x, area.x), area.x + area.width - width)),
    y: Math.round(Math.min(Math.max(bounds.y, area.y), area.y + area.height - height)),
  };
}

/** The full height of the work area, at the side that the window is nearer to; the right one from the middle. */
export function narrowBounds(window: Rectangle, area: Rectangle): Rectangle {
  const width = Math.min(NARROW_WIDTH, area.width);
  const isLeft = window.x + window.width / 2 < area.x + area.width / 2 - 1;
  return { ...area, width, x: isLeft ? area.x : area.x + area.width - width };
}

function centreIn(area: Rectangle): WindowBounds {
  const width = Math.min(USUAL.width, area.width);
  const height = Math.min(USUAL.height, area.height);
  return {
    width,
    height,
    x: area.x + Math.round((area.width - width) / 2),
    y: area.y + Math.round((area.height - height) / 2),
    maximized: false,
  };
}
