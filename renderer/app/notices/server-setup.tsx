// Home asks once for the token of the server that this page came from.

import { Server } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import type { PreferencesStore } from '../../features/settings/preferences.ts';
import { DesktopLink } from '../../features/settings/server-offer.tsx';
import { ServerForm } from '../../features/share/network/server-form.tsx';
import { useOwnServer } from '../../features/share/network/use-own-server.ts';
import { relayName } from '../../platform/relay-places.ts';
import { isOwned } from '../../session/access/personal/personal-state.ts';
import { useIsSharingKnown, useSharingStates } from '../../session/library/rooms/use-sharing-states.ts';
import { useSetting } from '../../session/library/use-setting.ts';
import type { MeetingSummary } from '../../session/series/series-list.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';

export function ServerSetup(props: {
  readonly preferences: PreferencesStore;
  readonly all: readonly MeetingSummary[];
}): ReactNode {
  const { settings } = useServices().library;
  const relay = useStore(props.preferences, (chosen) => chosen.relay);
  const { own, ownState } = useOwnServer(relay);
  const [declined, isKnown] = useSetting('server.setupDeclined');
  const memoryOf = useSharingStates();
  const isSharingKnown = useIsSharingKnown();
  const [isDone, setDone] = useState(false);
  const server = relayName(own?.relay ?? '');
  const isHere = (address: string): boolean => relayName(address) === server;
  if (isDone) {
    const close = (
      <Button size="sm" variant="quiet" autoFocus onPress={() => setDone(false)}>
        {t('common.close')}
      </Button>
    );
    return (
      <Strip key="done" boxed tone="ok" role="status" actions={close}>
        {t('settings.server.isSet', { server })} <DesktopLink relay={relay} />
      </Strip>
    );
  }
  if (!own || ownState !== 'no-word' || !isKnown || !isSharingKnown || declined === relay) return null;
  const rooms = props.all
    .map(({ id }) => memoryOf(id).room)
    .filter((room) => room?.invite.relays.some(isHere));
  const isGuest = rooms.length > 0 && !rooms.some(isOwned);
  if (relay === '' ? isGuest : !isHere(relay)) return null;
  const keep = async (verified: string): Promise<void> => {
    props.preferences.setState({ relay: verified });
    setDone(true);
  };
  return (
    <Strip boxed icon={<Server />}>
      {relay === '' && rooms.length === 0 && <p>{t('settings.server.setup.invited')}</p>}
      <p>{t('settings.server.setup', { server })}</p>
      <ServerForm purpose="connect" suggested={own.relay} wantsToken="only" onServer={keep}>
        <Button
          variant="quiet"
          onPress={() => void settings.put('server.setupDeclined', relay).catch(console.error)}
        >
          {t('settings.server.setup.later')}
        </Button>
      </ServerForm>
    </Strip>
  );
}
