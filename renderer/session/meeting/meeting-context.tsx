// The open meeting for the parts of its views. They read the mirror by selector and change it by commands on the doc.

import { type ReactNode, useContext } from 'react';
import { createStore, useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { createRequiredContext } from '../../stores/required-context.ts';
import { isOnRecord } from '../library/gate.ts';
import { useServices } from '../services.tsx';
import type { MeetingSync, PersonHere, SyncStatus } from '../sync-types.ts';
import type { Access } from './access.ts';
import type { OpenMeeting } from './open-meeting.ts';
import { steadyPeople } from './people/steady-people.ts';
import { isWhole } from './room/first-copy.ts';
import type { SaveState } from './saving/save-state.ts';
import type { UndoState } from './undo.ts';

export const [MeetingContext, useOpenMeeting] = createRequiredContext<OpenMeeting>('MeetingContext');

export function MeetingProvider(props: { readonly open: OpenMeeting; readonly children: ReactNode }) {
  return <MeetingContext value={props.open}>{props.children}</MeetingContext>;
}

/** `null` on a screen that shows no one meeting. */
export function useOpenMeetingIfAny(): OpenMeeting | null {
  return useContext(MeetingContext);
}

/** Renders again only when what `select` gives is no longer shallowly equal. */
export function useMeeting<T>(select: (meeting: Meeting) => T): T {
  return useStore(useOpenMeeting().meeting, useShallow(select));
}

export function useSaveState(): SaveState {
  return useStore(useOpenMeeting().saving);
}

export function useUndoState(): UndoState {
  return useStore(useOpenMeeting().undo.state);
}

/** Whether this meeting may be changed here, now. */
export function useAccess(): Access {
  return useStore(useOpenMeeting().access);
}

export function useReadOnly(): boolean {
  return useAccess().kind !== 'edit';
}

export function useIsDeleted(): boolean {
  const access = useAccess();
  return access.kind === 'read-only' && access.reason === 'meeting-deleted';
}

export const isApproved = ({ publications }: Meeting): boolean =>
  publications.some(({ approval }) => approval);

/** For what the minutes say: read-only, or approved and not being amended. Tasks and comments go on. */
export function useLocked(): boolean {
  const { meeting, around, amending } = useOpenMeeting();
  const [readOnly, approved] = [useReadOnly(), useStore(meeting, isApproved)];
  // A closed session is also locked with the meeting around it.
  const isAroundApproved = useStore(around?.meeting ?? meeting, isApproved);
  const isAmending = useStore(amending);
  return readOnly || ((approved || isAroundApproved) && !isAmending);
}

/** Whether the meeting is over, or its minutes were imported. */
export function useIsOnRecord(): boolean {
  const [services, { doc }] = [useServices(), useOpenMeeting()];
  return useMeeting((meeting) => isOnRecord(services, doc, meeting));
}

/** False while somebody who has joined still waits for parts of the meeting. */
export function useIsWhole(): boolean {
  const { sync } = useOpenMeeting();
  return useStore(sync.status, () => isWhole(sync));
}

const NOT_AMENDING = createStore(() => false);

/** On any screen: whether that meeting is the open one, and its approved minutes are unlocked. */
export function useIsAmending(meeting: MeetingId): boolean {
  const open = useOpenMeetingIfAny();
  return useStore(open?.id === meeting ? open.amending : NOT_AMENDING);
}

export function useSync(): MeetingSync {
  return useOpenMeeting().sync;
}

export function useSyncStatus(): SyncStatus {
  return useStore(useSync().status);
}

/** Renders only when this computer is cut off from the others, or no longer is. */
export function useIsOffline(): boolean {
  return useStore(useSync().status, ({ state }) => state === 'offline');
}

/** What a list of people last looked like, for each open meeting. */
const looks = new WeakMap<MeetingSync['people'], readonly PersonHere[]>();

/**
 * Other people: those present first, then those who were ("Last seen"). New when who, where or what they do changes; their
 * carets, round trips and who has everything may be out of date (`usePeopleDetails`).
 */
export function usePeopleHere(): readonly PersonHere[] {
  const store = useSync().people;
  return useStore(store, ({ people }) => {
    const steady = steadyPeople(looks.get(store) ?? [], people);
    looks.set(store, steady);
    return steady;
  });
}

/** The same with every detail. Renders many times a second while several type. */
export function usePeopleDetails(): readonly PersonHere[] {
  return useStore(useSync().people, ({ people }) => people);
}
