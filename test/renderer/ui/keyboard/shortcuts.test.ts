import { describe, expect, test } from 'vitest';
import { shortcutsFor } from '../../../../renderer/ui/keyboard/shortcuts.ts';

const ZOOM = /^Ctrl (Shift )?(Alt )?[-+=0]$/;
const SYSTEM = /^Ctrl [QWM]$|^(Ctrl|Alt) (Shift )?Tab$|^(Ctrl|Alt) Space$|^Ctrl Alt /;
const MAC = /^Ctrl H$|^Ctrl Shift [345Q]$|^Alt |^Control Shift [ABEFNPV]$/;
const BROWSER =
  /^Ctrl [1-9DEGHJLNRSTUY]$|^Ctrl Shift [A-Z\\[\]]$|^Alt (Left|Right|[A-Z\d])$|^Alt Shift [ABCINPTWXZ]$/;

describe.each([true, false].flatMap((isMac) => [true, false].map((isDesktop) => ({ isMac, isDesktop }))))(
  'shortcuts with %o',
  (platform) => {
    const keys = Object.values(shortcutsFor(platform));

    test('leave the keys of the system and the browser alone', () => {
      const taken = [
        ZOOM,
        SYSTEM,
        ...(platform.isMac ? [MAC] : []),
        ...(platform.isDesktop ? [] : [BROWSER]),
      ];
      expect(keys.filter((key) => taken.some((pattern) => pattern.test(key)))).toEqual([]);
    });

    test('are all different', () => {
      expect(new Set(keys).size).toBe(keys.length);
    });
  },
);
