// An arrival is a visit that began with a series' link. It lasts until the user goes to another meeting or page.

import { useEffect } from 'react';
import { create } from 'zustand';
import type { MeetingId } from '../../../shared/domain/ids.ts';

export interface Arrival {
  /** The meeting in which the link was copied. */
  readonly own: MeetingId;
  /** The meeting that the link has led to. */
  readonly at: MeetingId;
  /**
   * - `choosing`: this device's list of meetings is being read, and no meeting is opened yet.
   * - `downloading`: a newcomer's series is on its way, and a past meeting is not shown yet.
   * - `leading`: the meeting is shown, and news of the series can still lead to another.
   * - `settled`: the user stays where they are, and gets a notice instead.
   */
  readonly phase: 'choosing' | 'downloading' | 'leading' | 'settled';
}

const useStored = create<Arrival | null>(() => null);

export function beginArrival(own: MeetingId): void {
  useStored.setState({ own, at: own, phase: 'choosing' }, true);
}

/** Returns false, and changes nothing, if the arrival has changed since `from` was read: the user may have just pressed a key. */
export function advanceArrival(from: Arrival, phase: Arrival['phase'], at: MeetingId = from.at): boolean {
  if (useStored.getState() !== from) return false;
  if (phase !== from.phase || at !== from.at) useStored.setState({ phase, at });
  return true;
}

export function useArrival(shown: MeetingId): Arrival | null {
  return useStored((arrival) => (arrival?.at === shown ? arrival : null));
}

/** Ends the arrival once the address names another place than its meeting. */
export function useArrivalEnd(shown: MeetingId | undefined): void {
  useEffect(() => {
    if (useStored.getState()?.at !== shown) useStored.setState(null, true);
  }, [shown]);
}
