import { observeClock } from '../../shared/base/clock-jumps.ts';
import type { Settings } from './settings.ts';

const NOTED_EVERY_MS = 60 * 60_000;

/** The time that a clean-up must take off every age, because this device's clock may have jumped. */
export async function doubtedTime(settings: Pick<Settings, 'get' | 'put'>, now: number): Promise<number> {
  const before = await settings.get('clock.log');
  const { log, doubted } = observeClock(before, now);
  if (!before || Math.abs(now - before.seen) >= NOTED_EVERY_MS) await settings.put('clock.log', log);
  return doubted;
}
