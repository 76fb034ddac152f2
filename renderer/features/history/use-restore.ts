import { useState } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { useLocked, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';

/** Restores from a version and offers to take it back. `onProblem` gets what the user is to know. */
export function useRestore(onProblem: (problem: string) => void) {
  const { versions, undo } = useOpenMeeting();
  /** The meeting may not be changed here, now. */
  const isReadOnly = useLocked();
  const { show } = useToasts();
  const [isBusy, setBusy] = useState(false);
  const showUndo = useUndoToast(undo);
  /** All of the meeting, or one item; `confirmation` is shown afterwards. Resolves with whether it worked. */
  const restore = async (version: string, confirmation: string, item?: ItemId): Promise<boolean> => {
    setBusy(true);
    onProblem('');
    try {
      const step = await versions.restore(version, item);
      if (step === null) show({ text: t('history.restore.nothing') });
      else showUndo(confirmation, { step });
      return true;
    } catch (error) {
      onProblem(errorText(error));
      return false;
    } finally {
      setBusy(false);
    }
  };
  return { isBusy, isReadOnly, restore };
}
