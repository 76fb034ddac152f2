// Most people in a meeting only read. They are spared the notices that ask for an edit, or tell writers of each other's work.

import { useCallback, useSyncExternalStore } from 'react';
import { wasStarted } from '../../../../shared/domain/run/run-log.ts';
import { isPastOrPublished } from '../../library/gate.ts';
import type { Services } from '../../services.tsx';
import { useOpenMeeting } from '../meeting-context.tsx';
import type { OpenMeeting } from '../open-meeting.ts';
import { readRunners, useRunnerValue } from '../run/use-runners.ts';

type Reader = Pick<Services, 'me' | 'now' | 'ownZone'>;

function isAudience(open: OpenMeeting, services: Reader): boolean {
  const meeting = open.meeting.getState();
  if (!wasStarted(meeting.run) && !isPastOrPublished(services, meeting)) return false;
  return open.access.getState().kind !== 'edit' || !readRunners(open, services).includesMe;
}

/** Whether the meeting has begun, and the user neither runs it nor has edited it in this window. */
export function isOnlyReading(open: OpenMeeting, services: Reader): boolean {
  return !open.undo.isUsed() && isAudience(open, services);
}

export function useIsOnlyReading(): boolean {
  const { doc, undo } = useOpenMeeting();
  const subscribe = useCallback(
    (onChange: () => void) => {
      doc.on('afterAllTransactions', onChange);
      return () => doc.off('afterAllTransactions', onChange);
    },
    [doc],
  );
  const hasEdited = useSyncExternalStore(subscribe, undo.isUsed);
  return useRunnerValue(isAudience) && !hasEdited;
}
