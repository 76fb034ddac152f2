import type { ReactNode } from 'react';
import { takeOver, undoTakeOver } from '../../../../shared/doc/runners.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { requestCaret } from '../../../editor/open-minutes.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';

export function TakeOverQuestion({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { doc, sync } = useOpenMeeting();
  const { me } = useServices();
  const { show } = useToasts();
  const confirm = (): void => {
    onClose();
    takeOver(doc, me, sync.clock.now());
    show({ text: t('run.takeOver.own'), subject: 'take-over', undo: () => undoTakeOver(doc, me.user) });
    // The button that opened this dialog is gone.
    requestCaret('change');
  };
  return (
    <Dialog
      title={t('run.takeOver.title')}
      role="alertdialog"
      onClose={onClose}
      size="sm"
      action={{ label: t('run.takeOver.confirm'), onPress: confirm }}
    >
      {t('run.takeOver.text')}
    </Dialog>
  );
}
