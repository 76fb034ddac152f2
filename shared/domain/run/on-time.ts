import { MINUTE } from '../time.ts';

/** Up to a minute early or late counts as on time. */
export function isOnTime(late: number): boolean {
  return Math.abs(late) <= MINUTE;
}
