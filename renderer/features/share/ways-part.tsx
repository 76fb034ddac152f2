// The network details of a shared meeting: its sync servers with their state, hosting from this computer, and moving.

import { Route, Server } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { roleOf } from '../../../shared/invite/invite.ts';
import { MAX_RELAYS } from '../../../shared/invite/invite-code.ts';
import { isLoopback, relayName } from '../../platform/relay-places.ts';
import { usePeopleDetails, useSync } from '../../session/meeting/meeting-context.tsx';
import type { Room } from '../../session/sync-types.ts';
import { HostingWays } from './hosting-ways.tsx';
import { MoveServer } from './move-server.tsx';
import { relayState } from './relay-words.ts';
import styles from './share-dialog.module.css';
import { useSyncDetails } from './use-sync-facts.ts';
import { Way } from './way.tsx';

export function WaysPart({ room }: { readonly room: Room }): ReactNode {
  const sync = useSync();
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
  const add = async (added: readonly string[]): Promise<void> => {
    const all = [...new Set([...relays, ...added])];
    if (all.length > MAX_RELAYS) throw new Error(t('share.network.tooMany'));
    await sync.setRelays(all);
  };

  return (
    <>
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
        {canEdit && <HostingWays relays={relays} onAdd={add} />}
      </ul>
      {canEdit && <MoveServer />}
    </>
  );
}
