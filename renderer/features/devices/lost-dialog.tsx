import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { shutOut } from '../../session/access/personal/manage-devices.ts';
import { useServices } from '../../session/services.tsx';
import type { Member } from '../../session/sync-types.ts';
import { ConfirmDialog } from '../../ui/overlays/confirm-dialog.tsx';
import { failureWords, hubOf } from './use-devices.ts';

/** Without `device`, only the recovery code is replaced. */
export function LostDialog({
  device,
  onClose,
}: {
  readonly device: Member | null;
  readonly onClose: () => void;
}): ReactNode {
  const services = useServices();
  const run = async (): Promise<void> => {
    await shutOut(await hubOf(services), device?.key ?? null);
    onClose();
  };
  return (
    <ConfirmDialog
      title={device ? t('share.devices.lost.title', { name: device.name }) : t('share.devices.replace.title')}
      act={t(device ? 'share.devices.lost.confirm' : 'share.devices.replace.confirm')}
      run={run}
      describeFailure={failureWords}
      onClose={onClose}
    >
      {device && <p>{t('share.devices.lost.effect')}</p>}
      <p>{t('share.devices.lost.links')}</p>
      <p>{t('share.devices.lost.code')}</p>
    </ConfirmDialog>
  );
}
