import type { ReactNode } from 'react';
import { restoreDeletion } from '../../../shared/doc/large-deletions/restore.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useLocked, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { describeDeletion, type NamedDeletion } from '../../session/meeting/text/use-large-deletions.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';

/** Says who deleted much, and offers to restore it. With `onDismiss` it is a notice, and without it an entry of History. */
export function DeletionStrip(props: {
  readonly deletion: NamedDeletion;
  readonly onDismiss?: () => void;
}): ReactNode {
  const { deletion, onDismiss } = props;
  const { doc, undo } = useOpenMeeting();
  const isLocked = useLocked();
  const showUndo = useUndoToast(undo);
  const restore = (): void => {
    if (restoreDeletion(doc, deletion.id)) showUndo(t('history.deletion.restored'));
  };
  return (
    <Strip
      tone={onDismiss && 'warn'}
      role={onDismiss && 'status'}
      actions={
        <>
          {!isLocked && (
            <Button size="sm" onPress={restore}>
              {t('history.deletion.restore')}
            </Button>
          )}
          {onDismiss && (
            <Button size="sm" onPress={onDismiss}>
              {t('history.deletion.dismiss')}
            </Button>
          )}
        </>
      }
    >
      {describeDeletion(deletion)} {!onDismiss && deletion.excerpt && <q dir="auto">{deletion.excerpt}</q>}
    </Strip>
  );
}
