import { type ReactNode, useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { encodePersonalCode, type PersonalCode } from '../../../shared/invite/personal-code.ts';
import { isOnlyLocal, ownPage, pageOfInvite } from '../../platform/invite-address.ts';
import { type DeviceRequest, offerPairing, PAIRING_MS } from '../../session/access/personal/pairing.ts';
import { useRelayTokens } from '../../session/access/use-relay-tokens.ts';
import { Button } from '../../ui/controls/button.tsx';
import { QrCode } from '../../ui/display/qr-code.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import { CodeField } from './code-field.tsx';
import styles from './devices.module.css';
import { failureWords, useStoredPersonal } from './use-devices.ts';

export function AddDeviceDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { stored, problem: notStored } = useStoredPersonal();
  const { busy, problem, submit } = useSubmit(failureWords);
  const { show } = useToasts();
  const [offered, setOffered] = useState<PersonalCode | null>(null);
  const { withCurrent } = useRelayTokens();
  const code = offered && withCurrent(offered);
  const page = code && pageOfInvite(code, ownPage())?.page;
  const link = code && `${page ? `${page}#/devices/` : ''}${encodePersonalCode(code)}`;
  const [request, setRequest] = useState<DeviceRequest | null>(null);
  const [isExpired, setExpired] = useState(false);
  useEffect(() => {
    if (!stored || isExpired) return;
    const { code, close } = offerPairing(stored.hub, stored.personal, setRequest);
    setOffered(code);
    const timer = setTimeout(() => setExpired(true), PAIRING_MS);
    return () => {
      clearTimeout(timer);
      close();
    };
  }, [stored, isExpired]);
  const confirm = async (): Promise<void> => {
    await request?.confirm();
    show({ text: t('share.devices.add.done'), tone: 'ok' });
    onClose();
  };
  const renew = (): void => {
    setRequest(null);
    setExpired(false);
  };
  const failure = notStored || problem || (isExpired ? t('share.devices.error.expired') : '');
  return (
    <Dialog
      title={t('share.devices.add')}
      size="sm"
      onClose={onClose}
      footer={
        <>
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          {isExpired && (
            <Button variant="primary" onPress={renew}>
              {t('share.devices.add.again')}
            </Button>
          )}
          {request && !isExpired && (
            <Button variant="primary" isDisabled={busy} onPress={() => void submit(confirm)}>
              {t('share.devices.add.confirm')}
            </Button>
          )}
        </>
      }
    >
      <div className={styles.stack} aria-live="polite">
        {!stored && !failure && <p>{t('share.devices.connecting')}</p>}
        {stored && link && !request && !isExpired && (
          <>
            <p>{t('share.devices.add.how')}</p>
            {isOnlyLocal(stored.personal) ? (
              <p className={styles.wrong}>{t('share.reach.device')}</p>
            ) : (
              <QrCode text={link} label={t('share.devices.add.qr')} />
            )}
            <CodeField label={t('share.devices.add.link')} code={link} />
          </>
        )}
        {request && !isExpired && (
          <>
            <p>{t('share.devices.add.asks', { name: request.name })}</p>
            <p className={styles.number}>{request.number}</p>
            <p>{t('share.devices.add.effect')}</p>
          </>
        )}
        {failure && <p className={styles.wrong}>{failure}</p>}
      </div>
    </Dialog>
  );
}
