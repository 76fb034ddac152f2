import { expect, test } from 'vitest';
import { hasJustMoved } from '../../../../../renderer/session/meeting/run/press.ts';
import { at } from '../../../../shared/domain/presses.ts';

test('the other half of a double click is no press, whatever the clock of who started says', () => {
  expect(hasJustMoved({ startedAt: at(5) }, at(5, 0.3))).toBe(true);
  expect(hasJustMoved({ startedAt: at(5) }, at(5, 2))).toBe(false);
  expect(hasJustMoved({ startedAt: at(9) }, at(5)), 'by a clock that was fast').toBe(false);
  expect(hasJustMoved({ startedAt: null }, at(5))).toBe(false);
});
