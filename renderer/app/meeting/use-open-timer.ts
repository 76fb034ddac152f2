import { useCallback } from 'react';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { errorText } from '../../../shared/i18n/translate.ts';
import type { TimerKind } from '../../../shared/ipc/timer-window.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** Opens a timer of the meeting one is at, in a window of its own. */
export function useOpenTimer(meeting: MeetingId | undefined): (kind: TimerKind) => void {
  const { host } = useServices();
  const { show } = useToasts();
  return useCallback(
    (kind) => {
      if (!meeting) return;
      host
        .openTimer({ kind, meeting })
        .catch((error: Error) => show({ text: errorText(error), tone: 'warn' }));
    },
    [host, show, meeting],
  );
}
