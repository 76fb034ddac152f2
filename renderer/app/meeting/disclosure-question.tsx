import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { pendingDisclosure } from '../../session/meeting/agenda/disclosure.ts';
import { useLocked } from '../../session/meeting/meeting-context.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';

const close = (): void => pendingDisclosure.setState(null, true);

/** Asks an attendee before a confidential mark is removed, in any view. */
export function DisclosureQuestion(): ReactNode {
  const pending = useStore(pendingDisclosure);
  const isLocked = useLocked();
  useEffect(() => (isLocked ? undefined : close), [isLocked]);
  if (!pending) return null;
  const confirm = (): void => {
    close();
    pending.confirm();
  };
  return (
    <Dialog
      title={t('app.disclose.title')}
      role="alertdialog"
      onClose={close}
      size="sm"
      action={{ label: t('plan.item.unmarkConfidential'), onPress: confirm }}
    >
      {t('app.disclose.text')}
    </Dialog>
  );
}
