// The two ways in which the desktop app shares a meeting without a sync server.

import { Globe, Network } from 'lucide-react';
import type { ReactNode } from 'react';
import { PEER_NOTICE } from '../../../shared/ipc/peer-notice.ts';
import type { LanHost } from '../../platform/host.ts';
import { relayName } from '../../platform/relay-places.ts';
import { useServices } from '../../session/services.tsx';
import { useLan } from '../../session/use-lan.ts';
import { Button } from '../../ui/button.tsx';
import { Way } from './way.tsx';

interface HostingProps {
  /** The meeting's relays so far. */
  readonly relays: readonly string[];
  readonly onAdd: (relays: readonly string[]) => Promise<unknown>;
}

export function HostingWays(props: HostingProps): ReactNode {
  if (useServices().host.lan === null) {
    return (
      <Way
        icon={<Network />}
        name="Without a server"
        text="The desktop app can share without a server. A browser can’t."
      />
    );
  }
  return (
    <>
      <LanWay {...props} />
      <InternetWay {...props} />
    </>
  );
}

function LanWay({ relays, onAdd }: HostingProps): ReactNode {
  const { state, busy, problem, change } = useLan();
  const shared = state?.addresses.find(({ relay }) => relays.includes(relay));
  const share = async (lan: LanHost): Promise<void> => {
    const { addresses } = await lan.start();
    if (addresses.length === 0)
      throw new Error('This computer isn’t on a network. Connect it and try again.');
    await onAdd(addresses.map(({ relay }) => relay));
  };
  const text = shared
    ? `Hosted here, at ${relayName(shared.relay)}. Turn it off in Settings.`
    : 'For people on the same Wi-Fi or office network. They only need a browser.';
  return (
    <Way icon={<Network />} name="This network" text={text} problem={problem}>
      {!shared && (
        <Button isDisabled={busy || !state} onPress={() => change(share)}>
          Share on this network
        </Button>
      )}
    </Way>
  );
}

function InternetWay({ relays, onAdd }: HostingProps): ReactNode {
  const { state, busy, problem, change } = useLan();
  const shared = relays.includes(state?.peer?.address ?? '');
  const share = async (lan: LanHost): Promise<void> => {
    const { peer } = await lan.setPeerMode('host');
    if (peer?.address) await onAdd([peer.address]);
  };
  const text = shared
    ? 'Hosted here. Changes sync while Quorum is open on this computer. Turn it off in Settings.'
    : `Everyone needs the desktop app, and changes sync while yours is open. ${PEER_NOTICE}`;
  return (
    <Way icon={<Globe />} name="Over the internet, without a server" text={text} problem={problem}>
      {!shared && (
        <Button isDisabled={busy || !state} onPress={() => change(share)}>
          Share over the internet
        </Button>
      )}
    </Way>
  );
}
