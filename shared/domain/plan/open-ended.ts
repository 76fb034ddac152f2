// An item without a duration takes no time in the plan, so the times after it are only estimates, up to the next fixed start.

import type { AgendaItem } from '../meeting.ts';
import { REVIEW_ID } from '../series/standing.ts';
import { itemEstimate } from './plan-times.ts';

/** Close and the review that a series adds are meant to take no time. */
export function isOpenEnded(item: AgendaItem): boolean {
  return item.kind !== 'close' && item.id !== REVIEW_ID && itemEstimate(item) === null;
}
