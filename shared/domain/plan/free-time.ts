// Where a new item goes when nobody chose a place: into the free time before a pinned break, if it fits there.

import { momentOf } from '../calendar/day-clock.ts';
import { computerZone } from '../calendar/zones.ts';
import type { BlockId } from '../ids.ts';
import type { AgendaItem, Block, Day, Meeting } from '../meeting.ts';
import { heldOn } from '../run/held-times.ts';
import { deriveRun } from '../run/run-state.ts';
import { runningDay } from '../run/running-day.ts';
import { type Instant, MINUTE } from '../time.ts';
import { parseEstimate, sumEstimates } from './estimate.ts';
import { agendaItems } from './find-item.ts';
import { planDay } from './plan-times.ts';

export interface FreePlace {
  readonly block: BlockId;
  readonly index: number;
  /** When the free time begins, in real minutes since the day's midnight. */
  readonly from: number;
}

export type Newcomer = Pick<AgendaItem, 'duration'> & Partial<Pick<AgendaItem, 'kind' | 'slots'>>;

interface Limits {
  /** The sections that may take it; all unless given. */
  readonly isAllowed?: (block: Block) => boolean;
  /** While the day is running: time that has passed is no longer free. */
  readonly now?: Instant;
}

/** The earliest such place that the timer has not passed. `null` if there is none, and for a break or a Close. */
export function freePlace(
  { meta: { timeZone }, days, run: events }: Pick<Meeting, 'meta' | 'days' | 'run'>,
  day: Day,
  { duration, kind, slots: parts = [] }: Newcomer,
  { isAllowed = () => true, now }: Limits = {},
): FreePlace | null {
  if (kind === 'break' || kind === 'close') return null;
  const length = (parseEstimate(duration) ?? sumEstimates(parts.map((part) => parseEstimate(part.duration))))
    .low;
  const { slots } = planDay(day, timeZone);
  const run = deriveRun(events);
  const lines = agendaItems([day]);
  const reached = lines.findLastIndex(({ id }) => id === run.item || run.done.has(id));
  const zone = timeZone ?? computerZone();
  const isRunning = now !== undefined && run.item !== null && runningDay(days, run, zone)?.id === day.id;
  for (const block of day.blocks.filter(isAllowed)) {
    for (const [index, item] of block.items.entries()) {
      const { from = null, gap = 0 } = slots.get(item.id) ?? {};
      if (item.kind !== 'break' || from === null || lines.indexOf(item) <= reached) continue;
      const left = isRunning ? momentOf(heldOn(day, run, zone), from, zone) - now : Infinity;
      const room = Math.min(gap * MINUTE, left);
      if (room > 0 && room >= length) return { block: block.id, index, from: from - gap };
    }
  }
  return null;
}
