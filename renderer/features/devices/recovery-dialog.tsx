import { type ReactNode, useEffect } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { encodePersonalCode } from '../../../shared/invite/personal-code.ts';
import { isOwnRelay } from '../../platform/peer-problem.ts';
import { updatePersonal } from '../../session/access/personal/personal-state.ts';
import { useLan } from '../../session/access/use-lan.ts';
import { useRelayTokens } from '../../session/access/use-relay-tokens.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import { CodeField } from './code-field.tsx';
import styles from './devices.module.css';
import { useStoredPersonal } from './use-devices.ts';

export function RecoveryDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { host, library } = useServices();
  const { stored, problem: notStored } = useStoredPersonal();
  const { problem, submit } = useSubmit();
  const { withCurrent } = useRelayTokens();
  const personal = stored?.personal;
  useEffect(() => {
    if (personal)
      updatePersonal(library.settings, personal, () => ({ hasNewCode: false })).catch(console.error);
  }, [library, personal]);
  const code =
    personal &&
    !personal.isInMemory &&
    encodePersonalCode(
      withCurrent({ kind: 'recovery', access: { secret: personal.secret }, relays: personal.relays }),
    );
  const hosted = useLan().state;
  const save = (): Promise<unknown> => {
    const bytes = new TextEncoder().encode(`${t('share.devices.recovery.file')}\n\n${code}\n`);
    return host.saveFile({ name: `${t('share.devices.recovery.fileName')}.txt`, type: 'text/plain', bytes });
  };
  return (
    <Dialog
      title={t('share.devices.recovery')}
      size="sm"
      onClose={onClose}
      footer={<Button onPress={onClose}>{t('common.close')}</Button>}
    >
      <div className={styles.stack} aria-live="polite">
        {personal?.isInMemory && <p className={styles.wrong}>{t('share.devices.recovery.inMemory')}</p>}
        {!personal && !notStored && <p>{t('share.devices.connecting')}</p>}
        {code && (
          <>
            <p>{t('share.devices.recovery.keep')}</p>
            {personal?.relays.every((relay) => isOwnRelay(relay, hosted)) && (
              <p className={styles.wrong}>{t('share.devices.recovery.here')}</p>
            )}
            <CodeField label={t('share.devices.recovery')} code={code}>
              <Button variant="primary" onPress={() => void submit(save)}>
                {t('share.devices.recovery.save')}
              </Button>
            </CodeField>
          </>
        )}
        {(notStored || problem) && <p className={styles.wrong}>{notStored || problem}</p>}
      </div>
    </Dialog>
  );
}
