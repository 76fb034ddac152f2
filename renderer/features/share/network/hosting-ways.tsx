// The two ways in which the desktop app shares a meeting without a sync server.

import { Globe, Network } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../shared/i18n/translate.ts';
import { servedAt } from '../../../../shared/invite/stand-in.ts';
import type { LanHost } from '../../../platform/host.ts';
import { ownPeerProblem } from '../../../platform/peer-problem.ts';
import { relayName } from '../../../platform/relay-places.ts';
import { hostingFault, useLan } from '../../../session/access/use-lan.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { Way } from './way.tsx';

export interface HostingProps {
  /** The meeting's relays so far. */
  readonly relays: readonly string[];
  readonly onAdd: (relays: readonly string[]) => Promise<unknown>;
}

export function HostingWays(props: HostingProps): ReactNode {
  return (
    useServices().host.lan && (
      <>
        <LanWay {...props} />
        <InternetWay {...props} />
      </>
    )
  );
}

function LanWay({ relays, onAdd }: HostingProps): ReactNode {
  const { state, busy, problem, change } = useLan();
  const shared = state?.addresses.find(({ relay }) => relays.includes(relay));
  const share = async (lan: LanHost): Promise<void> => {
    const { addresses } = await lan.start();
    if (addresses.length === 0) throw new Error(t('share.hosting.noNetwork'));
    await onAdd(addresses.map(({ relay }) => relay));
  };
  const text = shared
    ? t('share.hosting.lanOn', { address: relayName(shared.relay) })
    : t('share.hosting.lanHint');
  return (
    <Way
      icon={<Network />}
      name={t('share.hosting.lan')}
      text={text}
      problem={problem || hostingFault(state)}
    >
      {!shared && (
        <Button isDisabled={busy || !state} onPress={() => change(share)}>
          {t('share.hosting.shareLan')}
        </Button>
      )}
    </Way>
  );
}

function InternetWay({ relays, onAdd }: HostingProps): ReactNode {
  const { state, busy, problem, change } = useLan();
  const invite = useStore(useSync().room, ({ room }) => room?.invite);
  const shared =
    relays.includes(state?.peer?.address ?? '') || Boolean(invite && servedAt(invite, state?.peer));
  const share = async (lan: LanHost): Promise<void> => {
    const { peer } = await lan.setPeerMode('host');
    if (peer?.address) await onAdd([peer.address]);
  };
  const [asks, setAsks] = useState(false);
  const connect = (): void => {
    setAsks(false);
    change(share);
  };
  // Whoever hosts over the internet already has agreed before.
  const isHosting = Boolean(state?.peer?.address);
  const fault = ownPeerProblem(relays, state, navigator.onLine);
  const text = shared
    ? t(fault ? `share.unreachable.${fault}` : 'share.hosting.internetOn')
    : t('share.hosting.internetHint');
  return (
    <Way icon={<Globe />} name={t('share.hosting.internet')} text={text} problem={problem}>
      {!shared && (
        <Button isDisabled={busy || !state} onPress={isHosting ? connect : () => setAsks(true)}>
          {t(busy ? 'share.status.connecting' : 'share.hosting.shareInternet')}
        </Button>
      )}
      {asks && (
        <Dialog
          title={t('share.hosting.internetAsk')}
          role="alertdialog"
          size="sm"
          onClose={() => setAsks(false)}
          action={{ label: t('share.hosting.internetConfirm'), onPress: connect }}
        >
          <p>{t('desktop.peerNotice')}</p>
          <p>{t('desktop.standIn.notice')}</p>
        </Dialog>
      )}
    </Way>
  );
}
