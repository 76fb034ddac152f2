import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { shutOut } from '../../session/access/personal/manage-devices.ts';
import { useServices } from '../../session/services.tsx';
import type { Member } from '../../session/sync-types.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import styles from './devices.module.css';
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
  const { busy, problem, submit } = useSubmit(failureWords);
  const run = async (): Promise<void> => {
    await shutOut(await hubOf(services), device?.key ?? null);
    onClose();
  };
  return (
    <Dialog
      title={device ? t('share.devices.lost.title', { name: device.name }) : t('share.devices.replace.title')}
      role="alertdialog"
      size="sm"
      onClose={onClose}
      footer={
        <>
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          <Button variant="primary" isDisabled={busy} onPress={() => void submit(run)}>
            {t(device ? 'share.devices.lost.confirm' : 'share.devices.replace.confirm')}
          </Button>
        </>
      }
    >
      <div className={styles.stack}>
        {device && <p>{t('share.devices.lost.effect')}</p>}
        <p>{t('share.devices.lost.links')}</p>
        <p>{t('share.devices.lost.code')}</p>
        {problem && (
          <p className={styles.wrong} role="status">
            {problem}
          </p>
        )}
      </div>
    </Dialog>
  );
}
