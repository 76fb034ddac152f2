// Closed items as the screens read them. The open meeting keeps an item's place and times, and its session keeps the words.

import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import type { ClosedItem, ClosedSession } from '../../closed/closed-types.ts';
import { isApproved, useOpenMeeting } from '../meeting-context.tsx';
import type { OpenMeeting } from '../open-meeting.ts';

export type Closed = ClosedItem<OpenMeeting>;
/** A session that the user reads, and that has arrived. */
export type OwnSession = ClosedSession<OpenMeeting> & { readonly open: OpenMeeting };

/** `undefined` for an item that is not closed. */
export function useClosedItem(item: ItemId | null): Closed | undefined {
  return useStore(useOpenMeeting().closed.store, ({ items }) => (item ? items.get(item) : undefined));
}

export function useClosedItems(): ReadonlyMap<ItemId, Closed> {
  return useStore(useOpenMeeting().closed.store, ({ items }) => items);
}

/** The first is the one to write in. */
export function ownSessions(closed: Closed | undefined): readonly OwnSession[] {
  const sessions = closed?.status === 'member' ? closed.sessions : [];
  return sessions.filter((session): session is OwnSession => session.open !== null);
}

/** The meeting that holds an item's words; `null` for a closed item that the user cannot write in. */
export function homeOf(open: OpenMeeting, item: ItemId | null): OpenMeeting | null {
  const closed = item && open.closed.store.getState().items.get(item);
  if (!closed) return open;
  const [session] = ownSessions(closed);
  return session && !session.isPreview ? session.open : null;
}

/** Whether the meeting that holds an item's words is on this device, and can be edited. */
export function useHasWritableHome(item: ItemId): boolean {
  const open = useOpenMeeting();
  const home = useStore(open.closed.store, () => homeOf(open, item));
  return useStore((home ?? open).access, ({ kind }) => home !== null && kind === 'edit');
}

/** Whether the minutes of a closed item are approved. Amending them goes by the meeting around them. */
export function useIsHomeApproved(item: ItemId): boolean {
  const open = useOpenMeeting();
  const home = useStore(open.closed.store, () => homeOf(open, item));
  return useStore((home ?? open).meeting, (meeting) => home !== open && home !== null && isApproved(meeting));
}

/** The item with its real title and presenters, if it is closed and the user reads it. For display only. */
export function useReadableItem<Item extends AgendaItem | undefined>(item: Item): Item {
  const open = useOpenMeeting();
  const home = ownSessions(useClosedItem(item?.id ?? null))[0]?.open;
  const own = useStore((home ?? open).meeting, ({ days }) => home && item && findItem(days, item.id)?.item);
  return useMemo(() => {
    if (!item || !own) return item;
    const { title, presenters, presenterNote, tickets } = own;
    return { ...item, title, presenters, presenterNote, tickets };
  }, [item, own]);
}
