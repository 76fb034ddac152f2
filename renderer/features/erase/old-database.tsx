// After a recovery, the damaged database is still on the device, and no erasure reaches into it.

import { type ReactNode, useEffect, useState } from 'react';
import { whenSettled } from '../../../shared/base/disposer.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { ConfirmDialog } from '../../ui/overlays/confirm-dialog.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

export function OldDatabase(): ReactNode {
  const { abandoned } = useServices().library;
  const [names, setNames] = useState<readonly string[]>([]);
  const [state, setState] = useState<'shown' | 'asking' | 'deleted'>('shown');
  useEffect(() => whenSettled(abandoned.databases(), setNames, console.warn), [abandoned]);
  if (names.length === 0) return null;
  const isDeleted = state === 'deleted';
  return (
    <>
      <Strip boxed tone={isDeleted ? 'ok' : 'warn'} role="status">
        <p>
          {isDeleted
            ? t('history.erase.old.deleted')
            : t('history.erase.old.stays', { names: formatList(names) })}
        </p>
        {!isDeleted && (
          <Button size="sm" onPress={() => setState('asking')}>
            {t('history.erase.old.delete')}
          </Button>
        )}
      </Strip>
      {state === 'asking' && (
        <ConfirmDialog
          title={t('history.erase.old.title')}
          act={t('common.delete')}
          run={() => abandoned.deleteAll().then(() => setState('deleted'))}
          isDestructive
          onClose={() => setState((now) => (now === 'asking' ? 'shown' : now))}
        >
          <p>{t('history.erase.old.effect')}</p>
        </ConfirmDialog>
      )}
    </>
  );
}

/** Returns the function that says that an erasure is done, and where it is not. */
export function useErasedToast(): () => Promise<void> {
  const { abandoned } = useServices().library;
  const { show } = useToasts();
  return async () => {
    const isWhole = (await abandoned.databases()).length === 0;
    show(isWhole ? { text: t('history.erase.done'), tone: 'ok' } : { text: t('history.erase.old.done') });
  };
}
