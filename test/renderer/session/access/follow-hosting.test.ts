import { expect, test } from 'vitest';
import type { LanHost } from '../../../../renderer/platform/host.ts';
import { followHosting } from '../../../../renderer/session/access/follow-hosting.ts';
import { createRelayService } from '../../../../renderer/session/access/relay-service.ts';
import { createSyncHub } from '../../../../renderer/session/access/sync-hub.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import type { LanState } from '../../../../shared/ipc/contract.ts';
import { testHost, testPage } from '../test-session.ts';
import { eventually, startDevice, startTeam } from './team.ts';

test("a host's new address replaces the old one in its meetings, for members too, and in no others", async () => {
  testPage();
  const { server, ana, ben, id, invite } = await startTeam();
  const [moved, foreign] = [`${server.address}?moved`, `${server.address}?foreign`];
  const other = await ana.create();
  await (await ana.open(other)).sync.share([foreign]);
  await ben.join(invite);

  const launchAt = async (relay: string): Promise<void> => {
    const state = async (): Promise<LanState> => ({ running: true, addresses: [{ page: '', relay }] });
    const lan: LanHost = {
      state,
      start: state,
      stop: state,
      setPeerMode: state,
      onChange: () => () => {},
      setGuests: () => {},
    };
    const services = { library: ana.library, host: { ...testHost(), lan }, now: () => 1 as Instant };
    followHosting(
      services,
      createRelayService(async () => ana.hub),
    );
    await eventually(() => ana.library.settings.get('hosting.addresses')).toEqual([relay]);
  };
  await launchAt(server.address);
  await launchAt(moved);
  expect((await ana.room(other))?.invite.relays).toEqual([foreign]);
  for (const device of [ana, ben])
    await eventually(async () => (await device.room(id))?.invite.relays).toEqual([moved]);
});

test('the own relay is no other device, also at an address that the shell has not noticed yet', async () => {
  testPage();
  const lan = {
    state: async () => ({ running: true, addresses: [], storeId: 'own' }),
    onChange: () => {},
  } as unknown as LanHost;
  const hub = await createSyncHub((await startDevice('Ana')).library, { ...testHost(), lan });
  const isOther = (storeId: string) =>
    hub.isOtherDisk({ address: 'ws://10.0.0.5:4718/signal', info: { durable: true, storeId } } as never);
  expect([await isOther('own'), await isOther('theirs')]).toEqual([false, true]);
});
