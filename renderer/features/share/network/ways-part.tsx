// How a shared meeting is reached. While only this device reaches it, the ways to others; else, folded away, its sync
// servers with their state, hosting from this computer, and moving.

import { Route, Server } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { roleOf } from '../../../../shared/invite/invite.ts';
import { MAX_RELAYS } from '../../../../shared/invite/invite-code.ts';
import { isLoopback, relayKind, relayName } from '../../../platform/relay-places.ts';
import { asKnown } from '../../../platform/relay-token.ts';
import { usePeopleDetails, useSync } from '../../../session/meeting/meeting-context.tsx';
import type { Room } from '../../../session/sync-types.ts';
import styles from '../invite/share-dialog.module.css';
import { useSyncDetails } from '../status/use-sync-facts.ts';
import { ConnectWays, type RelayPreference } from './connect-ways.tsx';
import { type HostingProps, HostingWays } from './hosting-ways.tsx';
import { relayState } from './relay-words.ts';
import { ALREADY_THERE, ServerForm } from './server-form.tsx';
import { TrialLink } from './trial-link.tsx';
import { Way } from './way.tsx';

export function OtherDevices(props: RelayPreference & { readonly room: Room }): ReactNode {
  const { room, ...preference } = props;
  const changes = useRelayChanges(room);
  return (
    <section>
      <h3>{t('share.connect.title')}</h3>
      <ConnectWays {...preference} {...changes} relays={room.invite.relays} />
    </section>
  );
}

export function NetworkDetails({ room }: { readonly room: Room }): ReactNode {
  const { onAdd, onServer } = useRelayChanges(room);
  const details = useSyncDetails();
  const viaTurn = usePeopleDetails().filter(
    ({ liveness, path }) => liveness === 'live' && path === 'relayed',
  );
  const { relays } = room.invite;
  const canEdit = roleOf(room.invite) === 'edit';

  const stateOf = (url: string): string => {
    const relay = details.relays.find((entry) => entry.url === url);
    const state = room.offline
      ? t('share.server.unused')
      : relay
        ? relayState(relay)
        : t('share.server.state.down');
    return isLoopback(url) ? t('share.server.localOnly', { state }) : state;
  };

  return (
    <details className={styles.disclosure}>
      <summary>{t('share.network.title')}</summary>
      <p className={styles.wayText}>{t('share.link.encrypted')}</p>
      <ul className={styles.ways}>
        {relays.map((url) => (
          <Way
            key={url}
            icon={<Server />}
            name={t('share.server.named', { server: relayName(url) })}
            text={stateOf(url)}
          />
        ))}
        {viaTurn.length > 0 && (
          <Way
            icon={<Route />}
            name={t('share.network.turn')}
            text={t('share.network.turnUse', { count: viaTurn.length })}
          />
        )}
        {canEdit && <HostingWays relays={relays} onAdd={onAdd} />}
      </ul>
      {canEdit && <ServerForm purpose="move" onServer={onServer} />}
      {canEdit && relayKind(relays) !== 'server' && (
        <p className={styles.wayText}>
          <TrialLink />
        </p>
      )}
    </details>
  );
}

function useRelayChanges({
  invite,
}: Room): Pick<HostingProps, 'onAdd'> & { onServer(relay: string): Promise<unknown> } {
  const sync = useSync();
  return {
    onAdd: async (added) => {
      const all = [...new Set([...invite.relays, ...added])];
      if (all.length > MAX_RELAYS) throw new Error(t('share.network.tooMany'));
      await sync.setRelays(all);
    },
    onServer: async (entered) => {
      const relay = asKnown(entered, invite.relays);
      return invite.relays.every((each) => each === relay) ? ALREADY_THERE : sync.setRelays([relay]);
    },
  };
}
