// Puts a closed session in the place of the open meeting for a part of a view, and holds the dialogs about its readers.

import { type ReactNode, useEffect, useEffectEvent, useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { FilesProvider } from '../../features/attachments/files-provider.tsx';
import { CommentsProvider } from '../../features/comments/comments-provider.tsx';
import { MeetingTickets } from '../../features/tickets/meeting-tickets.tsx';
import { ClosedVoting } from '../../features/voting/closed-voting.tsx';
import { askOwnerOnce } from '../../session/closed/ask-first.ts';
import { isOwner } from '../../session/library/rooms/room-memory.ts';
import type { Access } from '../../session/meeting/access.ts';
import { type Closed, type OwnSession, useClosedItems } from '../../session/meeting/closed/use-closed.ts';
import { askReaders, readersDialog } from '../../session/meeting/closed/use-mark-commands.ts';
import { MeetingProvider, useOpenMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { DraftHistoryContext } from '../../ui/editing/use-draft.ts';
import { LazyDialog } from '../../ui/lazy-dialog.tsx';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { lineHref } from '../routes/paths.ts';
import { PENDING_DIALOG, PendingReaders } from './pending-readers.tsx';

const DIALOGS = lazyCode(
  async () => (await import('../../features/share/closed/readers-dialogs.tsx')).ReadersDialogs,
);
const LINE = lazyCode(async () => (await import('../../features/share/closed/readers-line.tsx')).ReadersLine);
const TASKS = lazyCode(
  async () => (await import('../../features/actions/lists/closed-tasks.tsx')).ClosedTasks,
);
const NOTICES = lazyCode<object>(
  async () => (await import('../../features/share/closed/closed-notices.tsx')).ClosedNotices,
);
export const CLOSED_MINUTES = lazyCode(
  async () => (await import('../../features/publish/closed-minutes-view.tsx')).ClosedMinutesView,
);

export function preloadClosed(): void {
  DIALOGS.preload();
  PENDING_DIALOG.preload();
  LINE.preload();
  TASKS.preload();
  NOTICES.preload();
  CLOSED_MINUTES.preload();
}

const VIEW_ONLY = createStore<Access>(() => ({ kind: 'read-only', reason: 'view-only' }));

export function SessionScope(props: {
  readonly session: OwnSession;
  readonly children: ReactNode;
}): ReactNode {
  const { open, isPreview } = props.session;
  const around = useOpenMeeting();
  const readOnly = useReadOnly() || isPreview;
  const shown = useMemo(
    () => ({ ...open, around, amending: around.amending, ...(readOnly && { access: VIEW_ONLY }) }),
    [open, around, readOnly],
  );
  return (
    <MeetingProvider key={open.id} open={shown}>
      <DraftHistoryContext value={open.undo}>
        <FilesProvider>
          <MeetingTickets>
            <ClosedVoting around={around} outside={props.session.outside}>
              <CommentsProvider>{props.children}</CommentsProvider>
            </ClosedVoting>
          </MeetingTickets>
        </FilesProvider>
      </DraftHistoryContext>
    </MeetingProvider>
  );
}

export function EarlierTasks({ item }: { readonly item: ItemId }): ReactNode {
  return <LazyView code={TASKS} props={{ item, lineHref }} waiting={null} />;
}

export function Readers({ closed }: { readonly closed: Closed }): ReactNode {
  return <LazyView code={LINE} props={{ closed }} waiting={null} />;
}

const close = (): void => askReaders(null);

/** Once per meeting. Its owner is asked on arriving about marks that nobody has answered for, unless that would hold up the minutes. */
export function ClosedQuestions(): ReactNode {
  const [services, open] = [useServices(), useOpenMeeting()];
  const ask = useStore(readersDialog);
  const hasClosed = useClosedItems().size > 0;
  const arrive = useEffectEvent((isStillOpen: () => boolean) => {
    const { id, closed, meeting, sync } = open;
    const { room } = sync.room.getState();
    if (!room || room.ended || !isOwner(room) || deriveRun(meeting.getState().run).item !== null) return;
    const hasUnanswered = closed.store.getState().unanswered.length > 0;
    askOwnerOnce(services, { id, hasUnanswered }, isStillOpen).catch(console.warn);
  });
  useEffect(() => {
    let isOpen = true;
    arrive(() => isOpen);
    return () => {
      isOpen = false;
    };
  }, []);
  useEffect(() => close, []);
  return (
    <>
      {hasClosed && <LazyView code={NOTICES} props={{}} waiting={null} />}
      {ask && <LazyDialog code={DIALOGS} props={{ ask, onClose: close }} />}
      <PendingReaders open={open} />
    </>
  );
}
