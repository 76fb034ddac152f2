import { useCallback } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';

/** Says what was just done to the run, with its undo. `then` follows the undo, also where that is made by its key. */
export type Tell = (text: string, then?: (() => void) | null, subject?: string) => void;

export function useTell(): Tell {
  const { undo } = useOpenMeeting();
  const toasts = useToasts();
  return useCallback(
    (text, then = null, subject = 'meeting') => {
      const step = undo.last();
      if (then) undo.whenUndone(then);
      const takeBack = () => {
        if (step && undo.undo(step)) return;
        toasts.show({ text: t('common.cannotUndo') });
      };
      toasts.show({ text, subject, undo: takeBack });
    },
    [undo, toasts],
  );
}
