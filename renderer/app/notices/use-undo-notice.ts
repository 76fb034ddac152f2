import { useEffect } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { undoNotices } from '../../stores/undo-notices.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** Says why an undo or redo left something as it was. */
export function useUndoNotice(): void {
  const { show } = useToasts();
  useEffect(
    () =>
      undoNotices.subscribe(
        ({ notice }) => notice && show({ text: t('app.undoNotice', { notice }), subject: 'undo' }),
      ),
    [show],
  );
}
