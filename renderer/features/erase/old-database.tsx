// After a recovery, the damaged database is still on the device, and no erasure reaches into it.

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { whenSettled } from '../../../shared/base/disposer.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { ConfirmDialog } from '../../ui/overlays/confirm-dialog.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** `holds`: what the user wants to be rid of. */
export function OldDatabase({ holds = 'text' }: { readonly holds?: 'text' | 'meetings' }): ReactNode {
  const { abandoned } = useServices().library;
  const [names, setNames] = useState<readonly string[]>([]);
  const [state, setState] = useState<'shown' | 'asking' | 'deleted'>('shown');
  useEffect(() => whenSettled(abandoned.databases(), setNames, console.warn), [abandoned]);
  const isDeleted = state === 'deleted';
  const words = useRef<HTMLParagraphElement>(null);
  // The button that had the focus is gone. The page is inert until the question has closed.
  useEffect(() => {
    if (isDeleted) queueMicrotask(() => words.current?.focus());
  }, [isDeleted]);
  if (names.length === 0) return null;
  return (
    <>
      <Strip boxed tone={isDeleted ? 'ok' : 'warn'} role="status">
        <p ref={words} tabIndex={-1}>
          {isDeleted
            ? t('history.erase.old.deleted')
            : t(`history.erase.old.${holds === 'text' ? 'stays' : 'meetings'}`, { names: formatList(names) })}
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
          describeFailure={() => t('history.erase.old.failed')}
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
