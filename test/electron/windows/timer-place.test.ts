import { describe, expect, test } from 'vitest';
import { NO_SETTINGS } from '../../../electron/services/settings-file.ts';
import { placeTimer, rememberTimer } from '../../../electron/windows/timer-place.ts';

const screen = (id: number, x: number, width: number, height: number) => ({
  id,
  bounds: { x, y: 0, width, height },
  workArea: { x, y: 30, width, height: height - 30 },
});
const desk = screen(1, 0, 1920, 1080);
const wall = screen(2, 1920, 2560, 1440);
const SMALL = { width: 220, height: 64, fullScreen: false };

describe('where a timer opens', () => {
  test('on the other screen, and fills it', () => {
    const onWall = { x: 1920, y: 0, width: 2560, height: 1440, fullScreen: true };
    expect(placeTimer('timer', NO_SETTINGS, [desk, wall], desk, desk.workArea)).toEqual(onWall);
    expect(placeTimer('timer', NO_SETTINGS, [desk, wall], wall, wall.workArea)).toMatchObject({
      x: 0,
      fullScreen: true,
    });
  });

  test('in a window in the middle where there is one screen', () => {
    expect(placeTimer('timer', NO_SETTINGS, [desk], desk, desk.workArea)).toEqual({
      x: 480,
      y: 255,
      width: 960,
      height: 600,
      fullScreen: false,
    });
  });

  test.each([
    ['to the right of the main window', { x: 240, y: 105, width: 1440, height: 900 }, { x: 1680, y: 941 }],
    ['below it', { x: 100, y: 30, width: 1720, height: 900 }, { x: 1600, y: 930 }],
    ['to its left', { x: 960, y: 30, width: 960, height: 1050 }, { x: 740, y: 1016 }],
    ['in its bottom corner where it fills the screen', desk.workArea, { x: 1700, y: 1016 }],
  ])('the small one %s', (_, main, place) => {
    expect(placeTimer('mini', NO_SETTINGS, [desk, wall], desk, main)).toEqual({ ...SMALL, ...place });
  });

  test('the small one where it was moved to, but not where a release put it over Share', () => {
    const reopened = (x: number, y: number) => {
      const kept = rememberTimer('mini', NO_SETTINGS, [desk], { ...SMALL, x, y });
      return placeTimer('mini', kept, [desk], desk, desk.workArea);
    };
    expect(reopened(1600, 54)).toMatchObject({ x: 1600, y: 54 });
    expect(reopened(1676, 54)).toMatchObject({ x: 1700, y: 1016 });
  });

  test('later where it was, for the screens that are there', () => {
    const moved = { x: 100, y: 100, width: 800, height: 500, fullScreen: false };
    const alone = rememberTimer('timer', NO_SETTINGS, [desk], moved);
    expect(placeTimer('timer', alone, [desk], desk, desk.workArea)).toEqual(moved);
    // With the projector back it is on the projector again.
    expect(placeTimer('timer', alone, [desk, wall], desk, desk.workArea).fullScreen).toBe(true);
  });

  test('whole on a screen that has become smaller', () => {
    const corner = rememberTimer('mini', NO_SETTINGS, [desk], {
      x: 1676,
      y: 1000,
      width: 220,
      height: 64,
      fullScreen: false,
    });
    const small = screen(1, 0, 1280, 720);
    expect(placeTimer('mini', corner, [small], small, small.workArea)).toMatchObject({ x: 1060, y: 656 });
  });
});
