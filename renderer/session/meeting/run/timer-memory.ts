// What this device remembers of a meeting while its timer runs. In Web Storage, because the first tick after a reload needs
// it at once, and a clock that was set a moment before the reload must not be lost.

import * as v from 'valibot';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { MINUTE } from '../../../../shared/domain/time.ts';
import type { ClockMemory } from '../room/steady-clock.ts';

export interface Slot<T> {
  read(): T | null;
  write(value: T | null): void;
}

const finite = v.pipe(v.number(), v.finite());
const CLOCK = v.object({ offset: finite, at: finite, isSource: v.boolean() });
/** Stored times may have fractions of a millisecond, which Temporal refuses. */
const EDITS = v.array(v.pipe(finite, v.transform(Math.round)));

export const clockMemory = (id: MeetingId): Slot<ClockMemory> => slot(`quorum:clock:${id}`, CLOCK);

/** When the meeting was written in: evidence of when a forgotten item ended. */
export const editTimes = (id: MeetingId): Slot<number[]> => slot(`quorum:edits:${id}`, EDITS);

const THINNED_TO = 10 * MINUTE;
const MOST_EDITS = 200;

/** Keeps the first and the last edit of every stretch of writing, and one now and then in between. */
export function withEdit(edits: readonly number[], at: number): number[] {
  const isDense = at - (edits.at(-2) ?? Number.NEGATIVE_INFINITY) < THINNED_TO;
  return [...(isDense ? edits.slice(0, -1) : edits), at].slice(-MOST_EDITS);
}

/** Storage may be blocked or full: then the timer is right until the next reload. */
function slot<T>(key: string, schema: v.GenericSchema<T>): Slot<T> {
  return {
    read: () => {
      try {
        return v.parse(v.nullable(schema), JSON.parse(localStorage.getItem(key) ?? 'null'));
      } catch {
        return null;
      }
    },
    write: (value) => {
      try {
        if (value === null) localStorage.removeItem(key);
        else localStorage.setItem(key, JSON.stringify(value));
      } catch {
        // See above.
      }
    },
  };
}
