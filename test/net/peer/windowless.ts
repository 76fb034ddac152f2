// A desktop app without its window, and so without WebRTC. Its relay, tunnel and stand-in run on a computer of the
// laboratory, and its library and sessions in the test's process.
import { connect } from 'node:net';
import { WebSocket as NodeSocket } from 'ws';
import type { Instant } from '../../../shared/domain/time.ts';
import { throughGateway } from '../../../shared/invite/peer-address.ts';
import type { PeerState } from '../../../shared/ipc/contract.ts';
import { temporaryDatabase } from '../../relay/support/temporary.ts';
import { lanReporting } from '../../renderer/session/access/desktops.ts';
import { type Device, startDevice } from '../../renderer/session/access/team.ts';
import { HANG_MS, until } from '../app/until.ts';
import type { Computer } from '../lab/lab.ts';
import { follow } from './pair.ts';
import { runOn } from './programs.ts';

export interface Windowless {
  readonly device: Device;
  readonly peer: PeerState;
}

export async function startWindowless(
  computer: Computer,
  bootstrap: string,
  hosts: boolean,
): Promise<Windowless> {
  const { storeId = '', listening = 0 } = hosts
    ? await runOn(computer, 'dist/electron/relay.js', `--database=${temporaryDatabase()}`, '--report')
    : {};
  const [seed, standIn, path] = [temporaryDatabase(), temporaryDatabase(), temporaryDatabase()];
  const states = follow<PeerState>(
    computer,
    'dist/electron/peer.js',
    bootstrap,
    seed,
    String(listening),
    standIn,
  );
  const peer = await until('the tunnel starts', HANG_MS, async () => states[0] ?? null);
  await runOn(computer, 'test/net/peer/bridge.ts', path, new URL(peer.gateway).port);
  const device = await startDevice(`Member${computer.number}`, () => Date.now() as Instant, undefined, {
    lan: lanReporting({ running: false, addresses: [], storeId, peer }),
    dial: (url) =>
      new NodeSocket(throughGateway(url, peer.gateway), {
        createConnection: () => connect(path),
      }) as unknown as WebSocket,
  });
  return { device, peer };
}
