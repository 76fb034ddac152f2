import { useState } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { useLocked, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';

export interface Restore {
  readonly isBusy: boolean;
  /** The meeting may not be changed here, now. */
  readonly isReadOnly: boolean;
  /** All of the meeting, or one item; `confirmation` is shown afterwards. Resolves with whether it worked. */
  readonly restore: (version: string, confirmation: string, item?: ItemId) => Promise<boolean>;
}

/** Restores from a version and offers to take it back. `onProblem` gets what the user is to know. */
export function useRestore(onProblem: (problem: string) => void): Restore {
  const { versions, undo } = useOpenMeeting();
  const isReadOnly = useLocked();
  const { show } = useToasts();
  const [isBusy, setBusy] = useState(false);
  const showUndo = useUndoToast(undo);
  const restore: Restore['restore'] = async (version, confirmation, item) => {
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
