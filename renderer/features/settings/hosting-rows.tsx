import type { ReactNode } from 'react';
import { PEER_NOTICE } from '../../../shared/ipc/peer-notice.ts';
import { useLan } from '../../session/use-lan.ts';
import { Button } from '../../ui/button.tsx';
import { Row } from './settings-rows.tsx';

export function LanRow(): ReactNode {
  const { state, busy, problem, change } = useLan();
  if (state === null) return null;
  const page = state.addresses[0]?.page;
  const on = page
    ? `On, at ${page}. It resumes whenever Quorum starts.`
    : 'On, but this computer isn’t on a network.';
  return (
    <Row
      label="Hosting on this network"
      hint={problem || (state.running ? on : 'Off. It starts when you share a meeting on this network.')}
    >
      <Button isDisabled={busy} onPress={() => change((lan) => (state.running ? lan.stop() : lan.start()))}>
        {state.running ? 'Stop hosting' : 'Start hosting'}
      </Button>
    </Row>
  );
}

export function PeerRow(): ReactNode {
  const { state, busy, problem, change } = useLan();
  if (state === null) return null;
  return (
    <Row
      label="Sharing over the internet without a server"
      hint={problem || `${state.peer ? 'On' : 'Off'}. ${PEER_NOTICE}`}
    >
      <Button isDisabled={busy} onPress={() => change((lan) => lan.setPeerMode(state.peer ? 'off' : 'host'))}>
        {state.peer ? 'Turn off' : 'Turn on'}
      </Button>
    </Row>
  );
}
