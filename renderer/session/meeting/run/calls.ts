// Decides which speakers are told that their item is near, and what they were told. Every computer derives this from the same log
// and clock, so the chair sees it without any message being sent.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { liveItem } from '../../../../shared/domain/run/fixed-starts.ts';
import { projectDay } from '../../../../shared/domain/run/project-day.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { type Instant, MINUTE, type TimeZone } from '../../../../shared/domain/time.ts';
import type { OpenMeeting } from '../open-meeting.ts';

export interface Told {
  readonly start: Instant;
  /** Not a call, but that the item comes later than they were told. */
  readonly isPutOff: boolean;
}

export type Calls = ReadonlyMap<ItemId, Told>;

/** Speakers are called so long before their item. */
export const CALLED_BEFORE = 5 * MINUTE;
/** A start that moves by less is not worth another word. */
const MOVED = 3 * MINUTE;

/**
 * What the speakers have been told by now. Each item is called once; when it is put off after that, they are told so, and
 * called again in time. The same map when there is nothing new.
 */
export function callSpeakers(before: Calls, starts: ReadonlyMap<ItemId, Instant>, now: Instant): Calls {
  const news = [...starts].flatMap(([item, start]): [ItemId, Told][] => {
    const told = before.get(item);
    const isNear = start - now <= CALLED_BEFORE;
    if (isNear) return !told || told.isPutOff ? [[item, { start, isPutOff: false }]] : [];
    return told && start - told.start >= MOVED ? [[item, { start, isPutOff: true }]] : [];
  });
  return news.length === 0 ? before : new Map([...before, ...news]);
}

/** Milliseconds until the next item comes near enough for its call; infinite when none is to come. */
export function untilNextCall(starts: ReadonlyMap<ItemId, Instant>, now: Instant): number {
  return Math.min(
    ...[...starts.values()].map((start) => start - CALLED_BEFORE - now).filter((wait) => wait > 0),
  );
}

/** When the items to come of the running day are expected to start; none while no day runs. Next never goes to a skipped one. */
export function startsToCome(
  { days, run }: Pick<Meeting, 'days' | 'run'>,
  zone: TimeZone,
  now: Instant,
): ReadonlyMap<ItemId, Instant> {
  const state = deriveRun(run);
  const live = liveItem(days, state, zone);
  if (!live) return new Map();
  const { items } = projectDay(live.day, planDay(live.day, zone), state, zone, now);
  return new Map(
    [...items].flatMap(([id, { start, reached, isOpenEnded }]) =>
      reached && !isOpenEnded && !state.skipped.has(id) ? [[id, start.at] as const] : [],
    ),
  );
}

const stores = new WeakMap<OpenMeeting, StoreApi<{ readonly calls: Calls }>>();

/** The calls of an open meeting, for whoever makes them and whoever shows them. */
export function callsOf(open: OpenMeeting): StoreApi<{ readonly calls: Calls }> {
  const store = stores.get(open) ?? createStore(() => ({ calls: new Map() as Calls }));
  stores.set(open, store);
  return store;
}
