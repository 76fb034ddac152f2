import { Copy } from 'lucide-react';
import { useState } from 'react';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { formatNumber, t } from '../../../../shared/i18n/translate.ts';
import { copyText } from '../../../platform/copy-text.ts';
import { relayName } from '../../../platform/relay-places.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { relayState } from '../network/relay-words.ts';
import styles from './connection-panel.module.css';
import { buildReport } from './connection-report.ts';
import { useSyncDetails } from './use-sync-facts.ts';

/** What is counted, in words; others stand there by the names of the code. */
const COUNTERS: Readonly<Record<string, MessageKey>> = {
  directLinks: 'share.details.directLinks',
  serverLink: 'share.details.serverLink',
  framesSent: 'share.details.framesSent',
  framesReceived: 'share.details.framesReceived',
  framesSuppressed: 'share.details.framesSuppressed',
  bytesSent: 'share.details.bytesSent',
  bytesReceived: 'share.details.bytesReceived',
  beatsSent: 'share.details.beatsSent',
  resyncs: 'share.details.resyncs',
};

/** Diagnostics for who looks for the fault: closed at first, and read only while open. */
export function ConnectionDetails() {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={styles.details} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t('share.details.title')}</summary>
      {isOpen && <OpenDetails />}
    </details>
  );
}

function OpenDetails() {
  const sync = useSync();
  const { now, host } = useServices();
  const { show } = useToasts();
  const details = useSyncDetails();
  const counters = Object.entries(details.counters);
  const copy = async () => {
    const report = buildReport({
      at: now(),
      host: host.kind,
      status: sync.status.getState(),
      people: sync.people.getState().people,
      uncertaintyMs: sync.clock.uncertaintyMs(),
      offsetMs: sync.clock.offsetMs(),
      details,
    });
    const copied = await copyText(report);
    show(
      copied
        ? { text: t('share.details.reportCopied'), tone: 'ok' }
        : { text: t('share.details.copyBlocked'), tone: 'warn' },
    );
  };
  return (
    <>
      {details.relays.length === 0 && counters.length === 0 && (
        <p className={styles.note}>{t('share.details.none')}</p>
      )}
      {details.relays.length > 0 && <h4>{t('share.details.servers')}</h4>}
      <dl className={styles.table}>
        {details.relays.map((relay) => (
          <div key={relay.url} style={{ display: 'contents' }}>
            <dt>{relayName(relay.url)}</dt>
            <dd>{relayState(relay)}</dd>
          </div>
        ))}
      </dl>
      {details.dropped.length > 0 && <h4>{t('share.details.blocked')}</h4>}
      <ul>
        {details.dropped.map(({ device, name, reason }) => (
          <li key={device} className={styles.dropped}>
            <span>{t(`share.blocked.${reason}`, { name: shownName(name) })}</span>
            <Button size="sm" onPress={() => sync.allow(device)}>
              {t('share.details.unblock')}
            </Button>
          </li>
        ))}
      </ul>
      {counters.length > 0 && <h4>{t('share.details.counters')}</h4>}
      <dl className={styles.table}>
        {counters.map(([name, count]) => (
          <div key={name} style={{ display: 'contents' }}>
            <dt>{COUNTERS[name] ? t(COUNTERS[name]) : <code translate="no">{name}</code>}</dt>
            <dd data-counter={name}>{formatNumber(count)}</dd>
          </div>
        ))}
      </dl>
      {details.digest !== '' && (
        <>
          <h4>{t('share.details.checksum')}</h4>
          <div className={styles.digest} data-digest={details.digest} translate="no">
            {details.digest}
          </div>
        </>
      )}
      <Button size="sm" icon={<Copy size={14} />} className={styles.report} onPress={() => void copy()}>
        {t('share.details.copyReport')}
      </Button>
    </>
  );
}
