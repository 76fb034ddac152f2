import { useCallback } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { announce } from '../../ui/overlays/live-region.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/**
 * Says what was just done to the meeting and offers to take it back, whatever is done since. Words are made after the act.
 */
export function useUndoable(): (said: () => string) => void {
  const { undo } = useOpenMeeting();
  const toasts = useToasts();
  return useCallback(
    (said) => {
      const step = undo.last();
      toasts.show({
        text: said(),
        subject: 'meeting',
        ...(step && {
          undo: () => {
            if (undo.undo(step)) announce(t('common.undone'));
            else toasts.show({ text: t('common.cannotUndo') });
          },
        }),
      });
    },
    [undo, toasts],
  );
}
