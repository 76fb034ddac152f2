// Where a timer window opens. Pure: displays and what was remembered come in, a place goes out. A place is remembered for
// each arrangement of displays: what was right with the projector is right again when the projector is back.

import { isDeepStrictEqual } from 'node:util';
import type { Display, Rectangle } from 'electron';
import type { TimerKind } from '../../shared/ipc/timer-window.ts';
import type { Settings, TimerPlace } from '../services/settings-file.ts';
import { fitInto } from './window-state.ts';

type Screen = Pick<Display, 'id' | 'bounds' | 'workArea'>;

export const MINI = { width: 220, height: 64 };
const IN_A_WINDOW = { width: 960, height: 600 };
/** Where releases put the small timer, over Share, and remembered that as if it had been chosen. */
const OLD_MARGIN = 24;

/** `beside` is the display that the app's `main` window is on: the timer takes another one where there is one. */
export function placeTimer(
  kind: TimerKind,
  settings: Pick<Settings, 'timers'>,
  displays: readonly Screen[],
  beside: Screen,
  main: Rectangle,
): TimerPlace {
  const kept = settings.timers[keyOf(kind, displays)];
  const { workArea } = beside;
  if (kept && !displays.some((display) => kind === 'mini' && isOldDefault(kept, display.workArea)))
    return fitInto(kept, areaOf(kept, displays) ?? workArea, smallest(kind));
  if (kind === 'mini') return { ...clearOf(main, workArea), fullScreen: false };
  const other = displays.find(({ id }) => id !== beside.id);
  if (other) return { ...other.bounds, fullScreen: true };
  const centred = {
    ...IN_A_WINDOW,
    x: workArea.x + Math.round((workArea.width - IN_A_WINDOW.width) / 2),
    y: workArea.y + Math.round((workArea.height - IN_A_WINDOW.height) / 2),
    fullScreen: false,
  };
  return fitInto(centred, workArea, smallest(kind));
}

/** Next to the main window where there is room; else in its bottom right corner, where Run has no control. */
function clearOf(main: Rectangle, area: Rectangle): Rectangle {
  const [right, bottom] = [main.x + main.width, main.y + main.height];
  const corner = { ...MINI, x: right - MINI.width, y: bottom - MINI.height };
  const outside = [
    { ...corner, x: right },
    { ...corner, y: bottom },
    { ...corner, x: main.x - MINI.width },
    { ...corner, y: main.y - MINI.height },
  ];
  const isWhole = (place: Rectangle) => isDeepStrictEqual(fitInto(place, area, MINI), place);
  return outside.find(isWhole) ?? fitInto(corner, area, MINI);
}

function isOldDefault({ x, y }: Rectangle, area: Rectangle): boolean {
  return x === area.x + area.width - MINI.width - OLD_MARGIN && y === area.y + OLD_MARGIN;
}

/** What to remember of a timer that closes there. */
export function rememberTimer(
  kind: TimerKind,
  settings: Pick<Settings, 'timers'>,
  displays: readonly Pick<Screen, 'id'>[],
  place: TimerPlace,
): Pick<Settings, 'timers'> {
  return { timers: { ...settings.timers, [keyOf(kind, displays)]: place } };
}

function keyOf(kind: TimerKind, displays: readonly Pick<Screen, 'id'>[]): string {
  return [kind, ...displays.map(({ id }) => id).sort((a, b) => a - b)].join(' ');
}

function smallest(kind: TimerKind): Pick<Rectangle, 'width' | 'height'> {
  return kind === 'mini' ? MINI : { width: 320, height: 200 };
}

/** The display on which the middle of the window is. */
function areaOf({ x, y, width, height }: Rectangle, displays: readonly Screen[]): Rectangle | undefined {
  const [middle, half] = [x + width / 2, y + height / 2];
  return displays.find(
    ({ bounds }) =>
      middle >= bounds.x &&
      middle < bounds.x + bounds.width &&
      half >= bounds.y &&
      half < bounds.y + bounds.height,
  )?.bounds;
}
