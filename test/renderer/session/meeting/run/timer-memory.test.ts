import { expect, onTestFinished, test, vi } from 'vitest';
import { editTimes } from '../../../../../renderer/session/meeting/run/timer-memory.ts';
import type { MeetingId } from '../../../../../shared/domain/ids.ts';

test('edit times that 0.5.0 stored with fractions of a millisecond are read as whole milliseconds', () => {
  vi.stubGlobal('localStorage', { getItem: () => '[1800000000000.3, 1800000060000.7]' });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(editTimes('m' as MeetingId).read()).toEqual([1_800_000_000_000, 1_800_000_060_001]);
});
