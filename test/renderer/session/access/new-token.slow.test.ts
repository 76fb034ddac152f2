// The administrator changes the server's token.

import { beforeEach, expect, test, vi } from 'vitest';
import { enterPersonal, newDevice } from '../../../../renderer/session/access/personal/manage-devices.ts';
import { currentAddress, noteToken, TOKENS } from '../../../../renderer/session/access/relay-tokens.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import { createRandom } from '../../../electron/relay/junk.ts';
import { testPage } from '../test-session.ts';
import { personalOf, restart } from './own-devices.ts';
import { type Device, eventually, startDevice, startServer } from './team.ts';
import { arrived, plan, startSharedWeekly } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

const [OLD, NEW] = ['old-token', 'new-token'];

async function serverWith(token: string) {
  const server = await startServer({ token });
  return { ...server, address: `${server.address}?token=${token}`, next: `${server.address}?token=${NEW}` };
}

async function share(device: Device, relay: string): Promise<Invite> {
  const open = await device.open(await device.create());
  return open.sync.share([relay]).finally(open.dispose);
}

const typeInSettings = ({ library }: Device, relay: string) =>
  library.settings.update('preferences', (kept) => ({ ...kept, relay }));

const shown = async ({ library }: Device, invite: Invite): Promise<Invite> => {
  const tokens = await library.settings.get(TOKENS);
  return { ...invite, relays: invite.relays.map((relay) => currentAddress(relay, tokens)) };
};

test('one entry on each device brings back every meeting with every word, and no other server gets the token', async () => {
  const random = createRandom(Number(process.env.QUORUM_SEED ?? 1));
  const pick = <T>(from: readonly T[]): T => from[Math.floor(random() * from.length)] as T;
  const [server, other] = [await serverWith(OLD), await serverWith('other-token')];
  const { ana, ben, id, seriesId, link } = await startSharedWeekly(server);
  const [single, elsewhere] = [await share(ana, server.address), await share(ana, other.address)];
  const meetings = [id, await plan(ana, seriesId, '2030-01-08'), single.meeting, elsewhere.meeting];
  const devices = [ana, ben, await startDevice('Cy')];
  for (const device of devices.slice(1)) {
    for (const invite of [link, single, elsewhere]) await device.join(invite);
    await arrived(device, ...meetings);
  }
  const written = new Map<MeetingId, string[]>(meetings.map((each) => [each, []]));
  let count = 0;
  const write = async (): Promise<void> => {
    for (let step = 0; step < 8; step++) {
      const [meeting, word] = [pick(meetings), `W${count++}w`];
      pick(devices).setNetwork(random() < 0.6);
      expect((await pick(devices).write(meeting, word)).ok).toBe(true);
      written.get(meeting)?.push(word);
    }
  };

  await write();
  await server.requireToken(NEW);
  await other.requireToken('unknown-token');
  await write();
  await noteToken(ana.library.settings, server.next, 'accepted');
  await write();
  await typeInSettings(ben, server.next);
  // The guest opens the link without a network, and starts the app again.
  const cy = devices.pop() as Device;
  cy.setNetwork(false);
  await cy.join(await shown(ana, single));
  devices.push(await restart(cy));
  await write();
  await other.requireToken('other-token');

  for (const device of devices) device.setNetwork(true);
  for (const device of devices) {
    for (const [meeting, words] of written)
      await eventually(async () => (await device.words(meeting))?.match(/W\d+w/g) ?? []).toEqual(
        words.toSorted(),
      );
    const stored = await Promise.all([seriesId, ...meetings].map(device.room));
    expect(JSON.stringify(stored)).not.toContain(NEW);
    expect((await shown(device, single)).relays).toEqual([server.next]);
    const dialled = [...device.seen.urls].filter((url) => url.includes(NEW));
    expect(dialled).toEqual([server.next.replace('/signal', '/sync')]);
  }
});

test('a mistyped token in Settings or in a link replaces no accepted one, which works again when the server returns to it', async () => {
  const server = await serverWith(OLD);
  const ana = await startDevice('Ana');
  const invite = await share(ana, server.address);
  await eventually(() => ana.hub.pool.online(invite.relays)).toHaveLength(1);
  await typeInSettings(ana, `${server.next}x`);
  await ana.join({ ...invite, relays: [`${server.next}y`] });
  await server.requireToken(NEW);
  await eventually(() => [...ana.seen.urls].filter((url) => url.includes(NEW))).toHaveLength(2);
  expect(await shown(ana, invite)).toEqual(invite);
  await server.requireToken(OLD);
  await eventually(() => {
    ana.hub.pool.retryNow();
    return ana.hub.pool.online(invite.relays);
  }).toHaveLength(1);
});

test('a recovery code from before the change says that the token has changed, and works once that is entered', async () => {
  const server = await serverWith(OLD);
  const [ana, spare] = [await startDevice('Ana'), await startDevice('Spare')];
  const { meeting } = await share(ana, server.address);
  const { secret, relays } = await personalOf(ana);
  await ana.synced(meeting);
  await server.requireToken(NEW);
  const recover = () => enterPersonal(spare.hub, secret, relays, newDevice('second', 'Spare'));
  await expect(recover()).rejects.toThrow(/token/);
  await typeInSettings(spare, server.next);
  await eventually(() => spare.library.settings.get(TOKENS)).not.toEqual({});
  await recover();
  await arrived(await restart(spare), meeting);
});
