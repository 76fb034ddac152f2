// The strips about others, at most one: offline, merged, a computer that was dropped, another version of the app. Each
// leaves after twelve seconds and stays in the panel's log; being offline stays in the chip.

import { Check, TriangleAlert, WifiOff } from 'lucide-react';
import { t } from '../../../../shared/i18n/translate.ts';
import { useReadOnly, useSync } from '../../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { Notice } from '../../../ui/notices/notice.tsx';
import { SignInLink } from '../network/sign-in-link.tsx';
import { type SyncStrip, stripWords } from './strip-words.ts';
import styles from './sync-strips.module.css';
import { useSyncStrip } from './use-sync-strip.ts';

export interface SyncStripsProps {
  readonly isOnlyReading?: boolean;
  readonly onShowMerge: (id: string) => void;
  readonly onShowConnection: () => void;
}

export function SyncStrips(props: SyncStripsProps) {
  const { strip, hold, close } = useSyncStrip(props.isOnlyReading === true);
  if (!strip) return null;
  return (
    <Notice kind="sync">
      {/* biome-ignore lint/a11y/noStaticElementInteractions: only holds the time still. */}
      <div
        onPointerEnter={() => hold(true)}
        onPointerLeave={() => hold(false)}
        onFocus={() => hold(true)}
        onBlur={() => hold(false)}
      >
        <OneStrip strip={strip} close={close} {...props} />
      </div>
    </Notice>
  );
}

const ICONS = { offline: WifiOff, merged: Check, dropped: TriangleAlert, version: TriangleAlert } as const;
const TONES = { offline: 'neutral', merged: 'ok', dropped: 'warn', version: 'warn' } as const;

function OneStrip(props: SyncStripsProps & { readonly strip: SyncStrip; readonly close: () => void }) {
  const { strip } = props;
  const { lead, text } = stripWords(strip, useReadOnly());
  const hasConflicts =
    strip.kind === 'merged' && Boolean(strip.disputed?.length || strip.merge.replaced?.length);
  const Icon = hasConflicts ? TriangleAlert : ICONS[strip.kind];
  return (
    <Strip tone={hasConflicts ? 'warn' : TONES[strip.kind]} icon={<Icon />} actions={<Acts {...props} />}>
      {lead && <strong>{lead}</strong>} {text}{' '}
      {strip.kind === 'offline' && <SignInLink problem={strip.unreachable} />}
    </Strip>
  );
}

function Acts(props: SyncStripsProps & { readonly strip: SyncStrip; readonly close: () => void }) {
  const { strip, close } = props;
  const sync = useSync();
  const times = useTimeFormat();
  const leaving = (act: () => void) => () => {
    close();
    act();
  };
  switch (strip.kind) {
    case 'offline':
      return (
        <>
          {strip.since !== null && (
            <span className={styles.since}>
              {t('share.panel.lastSynced', { time: times.moment(strip.since) })}
            </span>
          )}
          <Button size="sm" onPress={sync.tryNow}>
            {t('share.tryNow')}
          </Button>
        </>
      );
    case 'merged':
      return (
        <Button size="sm" onPress={leaving(() => props.onShowMerge(strip.merge.id))}>
          {t('share.notice.showChanges')}
        </Button>
      );
    case 'dropped':
      return (
        <Button size="sm" onPress={leaving(props.onShowConnection)}>
          {t('share.notice.showDetails')}
        </Button>
      );
    case 'version':
      return null;
  }
}
