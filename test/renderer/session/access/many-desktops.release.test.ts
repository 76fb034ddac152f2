// Meetings of many desktop editors without a server: what joining costs, and where they meet without the host.

import { beforeEach, expect, test, vi } from 'vitest';
import { testPage } from '../test-session.ts';
import { createInternet, type Desktop } from './desktops.ts';

beforeEach(() => void testPage());
vi.setConfig({ testTimeout: 400_000 });

const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 120_000, interval: 200 });

/** The guests are in the order in which they are dialled. The last three join after the others. */
async function startCrowd(size: number) {
  const internet = createInternet();
  const ana = await internet.start('Ana');
  const open = await ana.device.open(await ana.device.create());
  const { id } = open;
  const invite = await open.sync.share([ana.peer.address]);
  const guests = await Promise.all(Array.from({ length: size }, (_, at) => internet.start(`Guest${at}`)));
  guests.sort((a, b) => (a.peer.address < b.peer.address ? -1 : 1));
  const knows = ({ device }: Desktop, count: number) =>
    eventually(() => device.room(id)).toMatchObject({
      standIns: { length: count },
      members: { length: count },
    });
  for (const [from, to] of [
    [0, size - 3],
    [size - 3, size],
  ] as const) {
    await Promise.all(guests.slice(from, to).map(({ device }) => device.join(invite)));
    for (const guest of guests.slice(0, to)) await knows(guest, to + 1);
  }
  const spreads = async (word: string, among: readonly Desktop[]) => {
    // The roster can arrive ahead of the meeting.
    await eventually(() => among.at(-1)?.device.words(id)).not.toBeNull();
    await among.at(-1)?.device.write(id, word);
    for (const { device } of among)
      await eventually(async () => (await device.words(id)) ?? '').toContain(word);
  };
  const inUse = () => [...new Set(guests.flatMap(({ name }) => internet.dialled(name)))].sort();
  return { internet, ana, guests, invite, knows, spreads, inUse };
}

test('24 editors join and lose the host at a constant cost each, and the last go on without the first 20', async () => {
  const { internet, guests, invite, spreads, inUse } = await startCrowd(23);
  const names = guests.map(({ name }) => name);
  expect(internet.rosterRecords(invite)).toBeLessThan(3 * guests.length);
  expect(internet.connections.splice(0).length).toBeLessThan(2 * guests.length);

  internet.cut('Ana');
  await spreads('Roof', guests);
  await eventually(inUse).toEqual([names[0]]);
  expect(internet.connections.length).toBeLessThan(4 * guests.length);

  const last = guests.slice(20);
  internet.cut('Ana', ...names);
  await Promise.all(guests.map((guest) => (last.includes(guest) ? guest.restart() : guest.device.quit())));
  internet.cut('Ana', ...names.slice(0, 20));
  await spreads('Cellar', last);
});

test('six editors who have the meeting open leave it to the host to list a newcomer', async () => {
  const { internet, ana, guests, invite, knows, spreads } = await startCrowd(6);
  const open = await Promise.all(guests.map(({ device }) => device.open(invite.meeting)));
  for (const { sync } of open) await eventually(() => sync.status.getState().peers).toBe(6);
  const before = internet.rosterRecords(invite);
  const late = await internet.start('Late');
  await late.device.join(invite);
  for (const each of [ana, late, ...guests]) await knows(each, 8);
  await spreads('Roof', [...guests, late]);
  expect(internet.rosterRecords(invite) - before).toBeLessThanOrEqual(2);
});

test('when one of seven reaches only one other, all meet on that stand-in and need no further one', async () => {
  const { internet, ana, guests, spreads } = await startCrowd(6);
  const [bridge, far] = guests.slice(-2) as [Desktop, Desktop];
  const near = guests.slice(0, -2);
  internet.cut(...[ana, ...near].map(({ name }) => `${name} ${far.name}`));
  await spreads('Roof', [ana, ...guests]);
  const dialled = () => near.map(({ name }) => internet.dialled(name));
  await eventually(dialled).toEqual(near.map(() => ['Ana', bridge.name]));
});
