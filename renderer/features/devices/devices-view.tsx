// A person's devices and their recovery code.

import { ChevronLeft } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { taskListId } from '../../../shared/domain/series/next-id.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { shutOut } from '../../session/access/personal/manage-devices.ts';
import { type ExposedLink, exposedLinks, isOwnLink } from '../../session/access/replace-lost-keys.ts';
import { useSharingStates } from '../../session/library/rooms/use-sharing-states.ts';
import { useKeptMeetings } from '../../session/library/use-meetings.ts';
import { useSetting } from '../../session/library/use-setting.ts';
import { useServices } from '../../session/services.tsx';
import type { Member } from '../../session/sync-types.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { ConfirmDialog } from '../../ui/overlays/confirm-dialog.tsx';
import { AddDeviceDialog } from './add-device-dialog.tsx';
import styles from './devices.module.css';
import { EnterDialog } from './enter-dialog.tsx';
import { RecoveryDialog } from './recovery-dialog.tsx';
import { failureWords, hubOf } from './use-devices.ts';

export interface DevicesViewProps {
  /** The code that the address or the Join page held, or ''. */
  readonly given: string;
  readonly settingsHref: string;
  readonly onInvite: (text: string) => void;
  /** This device is now somebody's, and the app has to start again. */
  readonly onEntered: () => void;
}

export function DevicesView({ given, settingsHref, onInvite, onEntered }: DevicesViewProps): ReactNode {
  const [kept] = useSetting('secret:personal');
  const [lostKeys] = useSetting('secret:lost-keys');
  const memoryOf = useSharingStates();
  const meetings = (useKeptMeetings()?.all ?? []).map((summary) => ({
    ...memoryOf(summary.id),
    id: summary.id,
    summary,
  }));
  const exposed = exposedLinks(
    meetings.filter(({ summary }) => summary.deletedAt === null),
    (key) => lostKeys.includes(key),
  );
  const [asks, setAsks] = useState<'add' | 'recovery' | 'replace' | 'enter' | Member | null>(
    given ? 'enter' : null,
  );
  const close = (): void => setAsks(null);
  const isShutOut = kept?.isShutOut === true;
  const personal = isShutOut ? null : kept;
  return (
    <main className={styles.page}>
      <div className={styles.column}>
        <header>
          <a href={settingsHref} className={styles.back}>
            <ChevronLeft /> {t('common.settings')}
          </a>
          <h1>{t('share.devices.title')}</h1>
        </header>
        {isShutOut && (
          <Strip boxed tone="warn" role="status">
            {t('share.devices.shutOut')}
          </Strip>
        )}
        <Exposed says="share.devices.resetting" links={exposed.filter(isOwnLink)} />
        <Exposed says="share.devices.exposed" links={exposed.filter((link) => !isOwnLink(link))} />
        <section className={styles.stack} aria-labelledby="devices-list">
          <h2 id="devices-list">{t('share.devices.list')}</h2>
          <p>{t('share.devices.lead')}</p>
          {personal && personal.devices.length > 0 && (
            <ul className={styles.devices}>
              {personal.devices.map((device) => (
                <li key={device.key}>
                  {device.name}
                  {device.key === personal.self.key ? (
                    <span className={styles.note}>{t('share.thisDevice')}</span>
                  ) : (
                    <Button
                      size="sm"
                      variant="quiet"
                      aria-label={`${t('share.devices.lost')} ${device.name}`}
                      onPress={() => setAsks(device)}
                    >
                      {t('share.devices.lost')}
                    </Button>
                  )}
                </li>
              ))}
            </ul>
          )}
          <div className={styles.acts}>
            <Button variant="primary" isDisabled={isShutOut} onPress={() => setAsks('add')}>
              {t('share.devices.add')}
            </Button>
            <Button onPress={() => setAsks('enter')}>{t('share.devices.enter')}</Button>
          </div>
        </section>
        <section className={styles.stack} aria-labelledby="devices-recovery">
          <h2 id="devices-recovery">{t('share.devices.recovery')}</h2>
          <p>{t('share.devices.recovery.lead')}</p>
          {personal?.hasNewCode && <p className={styles.wrong}>{t('share.devices.recovery.changed')}</p>}
          <div className={styles.acts}>
            <Button isDisabled={isShutOut} onPress={() => setAsks('recovery')}>
              {t('share.devices.recovery.show')}
            </Button>
            {personal && <Button onPress={() => setAsks('replace')}>{t('share.devices.replace')}</Button>}
          </div>
        </section>
      </div>
      {asks === 'add' && <AddDeviceDialog onClose={close} />}
      {asks === 'recovery' && <RecoveryDialog onClose={close} />}
      {asks === 'enter' && (
        <EnterDialog
          given={given}
          hasOwn={meetings.some(({ id, room }) => room || id === taskListId(null))}
          onInvite={onInvite}
          onEntered={onEntered}
          onClose={close}
        />
      )}
      {asks !== null && (asks === 'replace' || typeof asks === 'object') && (
        <LostDialog device={asks === 'replace' ? null : asks} onClose={close} />
      )}
    </main>
  );
}

function Exposed(props: {
  readonly says: 'share.devices.resetting' | 'share.devices.exposed';
  readonly links: readonly ExposedLink[];
}): ReactNode {
  const titles = props.links.map(({ title }) => title || t('common.untitledMeeting'));
  return (
    titles.length > 0 && (
      <Strip boxed tone="warn" role="status">
        {t(props.says, { titles: formatList(titles) })}
      </Strip>
    )
  );
}

/** Without `device`, only the recovery code is replaced. */
function LostDialog({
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
