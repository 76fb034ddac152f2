import { useCallback } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { announce } from './live-region.tsx';
import { type ToastMessage, useToasts } from './toast.tsx';

interface UndoHistory<Step> {
  last(): Step | null;
  undo(step: Step): boolean;
}

/** `step` is the last one unless given; with `null` there is nothing to undo. */
type ShowUndoToast<Step> = (
  text: string,
  options?: Pick<ToastMessage, 'tone' | 'subject' | 'isSilent'> & { readonly step?: Step | null },
) => void;

/** Says what was just done to the meeting. The toast's Undo takes back that step, whatever was done since. */
export function useUndoToast<Step>(history: UndoHistory<Step>): ShowUndoToast<Step> {
  const { show } = useToasts();
  return useCallback(
    (text, { step = history.last(), subject = 'meeting', ...rest } = {}) => {
      const takeBack = (done: Step): void =>
        history.undo(done) ? announce(t('common.undone')) : show({ text: t('common.cannotUndo') });
      show({ text, subject, ...rest, undo: step === null ? undefined : () => takeBack(step) });
    },
    [history, show],
  );
}
