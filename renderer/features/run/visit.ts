// What Run remembers of this person's writing while the meeting is open, also while they look at another view.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';

export interface Visit {
  /** The items in whose minutes this person has typed. */
  readonly typedIn: StoreApi<ReadonlySet<ItemId>>;
  /** This person has typed in minutes, preparation notes or a note of the review. */
  hasWritten: boolean;
  /** The item whose minutes keep this person's caret. Showing another item clears it. */
  caretIn: ItemId | null;
  /** The item that was running when Run was last on screen. */
  live: ItemId | null;
  /** The backup that End offers. `savedAt` is the time of the End that it was last saved after. */
  readonly backup: StoreApi<{ readonly savedAt: number; readonly isPending: boolean }>;
}

const visits = new WeakMap<object, Visit>();

export function useVisit(): Visit {
  const open = useOpenMeeting();
  const visit: Visit = visits.get(open) ?? {
    typedIn: createStore<ReadonlySet<ItemId>>(() => new Set()),
    hasWritten: false,
    caretIn: null,
    live: null,
    backup: createStore(() => ({ savedAt: 0, isPending: false })),
  };
  visits.set(open, visit);
  return visit;
}

/** The item that this person was writing in when they left Run, unless the meeting has moved on since. */
export function interruptedItem({ typedIn, caretIn, live }: Visit, liveNow: ItemId | null): ItemId | null {
  return caretIn && live === liveNow && typedIn.getState().has(caretIn) ? caretIn : null;
}
