import { type ReactNode, useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { canReplaceLibrary, replaceLibrary } from '../../session/library/replace-library.ts';
import { Button } from '../../ui/controls/button.tsx';
import { ConfirmDialog } from '../../ui/overlays/confirm-dialog.tsx';

/** A browser's way out of a database that does not answer. It shows only where there are safety copies. */
export function RecoverButton({ detail }: { readonly detail: string }): ReactNode {
  const [canRecover, setCanRecover] = useState(false);
  const [isAsking, setAsking] = useState(false);
  useEffect(() => void canReplaceLibrary(detail).then(setCanRecover, console.warn), [detail]);
  return (
    <>
      {canRecover && <Button onPress={() => setAsking(true)}>{t('app.storage.recover.open')}</Button>}
      {isAsking && (
        <ConfirmDialog
          title={t('app.storage.recover.title')}
          act={t('app.storage.recover.confirm')}
          run={() => replaceLibrary().then(() => location.reload())}
          isDestructive
          onClose={() => setAsking(false)}
        >
          <p>{t('app.storage.recover.text')}</p>
        </ConfirmDialog>
      )}
    </>
  );
}
