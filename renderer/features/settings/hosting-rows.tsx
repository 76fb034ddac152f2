import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';

import { useLan } from '../../session/access/use-lan.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Row } from './settings-rows.tsx';

export function LanRow(): ReactNode {
  const { state, busy, problem, change } = useLan();
  if (state === null) return null;
  const page = state.addresses[0]?.page;
  const on = page ? t('settings.hosting.on', { address: page }) : t('settings.hosting.noNetwork');
  return (
    <Row label={t('settings.hosting')} hint={problem || (state.running ? on : t('settings.hosting.off'))}>
      <Button isDisabled={busy} onPress={() => change((lan) => (state.running ? lan.stop() : lan.start()))}>
        {state.running ? t('settings.hosting.stop') : t('settings.hosting.start')}
      </Button>
    </Row>
  );
}

export function PeerRow(): ReactNode {
  const { state, busy, problem, change } = useLan();
  if (state === null) return null;
  return (
    <Row
      label={t('settings.peer')}
      hint={
        problem ||
        `${state.peer ? t('settings.peer.on') : t('settings.peer.off')}. ${t('desktop.peerNotice')}`
      }
    >
      <Button isDisabled={busy} onPress={() => change((lan) => lan.setPeerMode(state.peer ? 'off' : 'host'))}>
        {state.peer ? t('settings.peer.turnOff') : t('settings.peer.turnOn')}
      </Button>
    </Row>
  );
}
