// QUORUM_CROWD sets the number of people.
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { SNAPSHOT_AFTER } from '../../../../../renderer/sync/relay/log-writer.ts';
import { eraseDeletedText } from '../../../../../shared/doc/erase.ts';
import type { Attendee } from '../../../../support/attendee.ts';
import { during, pass, startCrowd } from './crowd-world.ts';

const SIZE = Number(process.env.QUORUM_CROWD ?? 18);
const peopleOf = ({ sync }: Attendee) => sync.people.getState().people;
const livenessOf = (who: Attendee, other: Attendee) =>
  peopleOf(who).find(({ name }) => name === other.name)?.liveness;
const spread = (all: readonly Attendee[]) => {
  const times = all.map(({ sync }) => sync.clock.now());
  return Math.max(...times) - Math.min(...times);
};

test('a reader of a large meeting gets at most 3 messages in an idle second, and 2.5 for a key', async () => {
  const { all, at, write, text, traffic } = await startCrowd(SIZE);
  for (const writer of all.slice(0, 3)) write(writer, 'x');
  await pass(10_000);
  const mean = (counts: { messages: number }[]) =>
    counts.slice(3).reduce((sum, { messages }) => sum + messages, 0) / (SIZE - 3);

  const idle = mean(await traffic(() => pass(60_000))) / 60;
  const typing = await traffic(async () => {
    for (let key = 0; key < 50; key += 1) {
      write(at(0), 'k');
      await pass(200);
    }
  });
  await pass(500);

  expect(idle).toBeLessThanOrEqual(3);
  expect(mean(typing) / 50).toBeLessThanOrEqual(2.5);
  for (const each of all) {
    expect(text(each)).toContain('k'.repeat(50));
    expect(each.sync.status.getState()).toMatchObject({ state: 'live', peers: SIZE - 1, hint: null });
  }
  expect(peopleOf(at(5)).slice(0, 4)).toMatchObject([
    { name: 'p0' },
    { name: 'p1' },
    { name: 'p2' },
    { name: 'p10', upToDate: null },
  ]);
  expect(spread(all)).toBeLessThan(100);
});

test('when the server dies with one editor, all others read and write on, and are quiet again once it is back', async () => {
  const { all, net, relay, write, text, traffic } = await startCrowd(SIZE);
  const links = () => net.connections.filter((pc) => pc.hasPath()).length / 2;
  expect(links()).toBeLessThanOrEqual(2 * SIZE);
  relay.stop();
  net.crash('p0');
  relay.silent.add('p0');
  const rest = all.slice(1);
  for (const each of rest) write(each, `(${each.name})`);
  await pass(5_000);
  for (const each of rest) {
    expect(text(each).match(/\(p/g)).toHaveLength(rest.length);
    expect(each.sync.status.getState()).toMatchObject({ state: 'live', unsent: 0, hint: 'spare-links' });
  }
  expect(spread(rest)).toBeLessThan(100);

  relay.isUp = true;
  await pass(15_000);
  const idle = await traffic(() => pass(10_000));
  for (const each of rest) expect(each.sync.status.getState()).toMatchObject({ peers: SIZE - 2, hint: null });
  expect(idle.reduce((sum, { messages }) => sum + messages, 0) / SIZE / 10).toBeLessThan(4);
});

test('a silent writer is in doubt within five seconds, and a silent reader is gone within 45', async () => {
  const { at, net, relay, write } = await startCrowd(12);
  write(at(0), 'x');
  await pass(5_000);
  for (const host of ['p0', 'p1']) {
    net.crash(host);
    relay.silent.add(host);
  }
  await pass(5_000);
  expect(livenessOf(at(5), at(0))).toBe('doubtful');
  await pass(40_000);
  expect([0, 1, 2].map((index) => livenessOf(at(5), at(index)))).toEqual(['away', 'away', 'live']);
});

test('a reader who alone loses the server reads and writes over a spare link', async () => {
  const { all, at, relay, write, text } = await startCrowd(10);
  relay.silent.add('p7');
  await pass(7_000);
  write(at(0), 'To you. ');
  await pass(1_000);
  expect(text(at(7))).toContain('To you.');
  write(at(7), 'From me. ');
  await pass(6_000);
  for (const each of all) expect(text(each)).toContain('From me.');
});

test('a newcomer whose first links fail has two soon after its network lets them through', async () => {
  const { all, net, join } = await startCrowd(9);
  for (const { name } of all) net.cut(name, 'p9');
  await join();
  await pass(110_000);
  net.cuts.clear();
  await pass(30_000);
  expect(net.connections.filter((pc) => pc.host === 'p9' && pc.hasPath()).length).toBeGreaterThanOrEqual(2);
});

test('those who return together with edits are one merge', async () => {
  const { all, at, net, write, text } = await startCrowd(10);
  const away = all.slice(5);
  await during(Promise.all(away.map(({ sync }) => sync.setOffline(true))));
  for (const each of away) for (const other of all) net.cut(each.name, other.name);
  for (const each of away) write(each, `(${each.name})`);
  const before = at(0).sync.merges.getState().merges.length;
  for (const { sync } of away) await during(sync.setOffline(false)).then(() => pass(500));
  await pass(5_000);
  expect(text(at(0)).match(/\(p/g)).toHaveLength(5);
  expect(at(0).sync.merges.getState().merges).toHaveLength(before + 1);
});

test('a lone writer among quiet readers is synced, on a relay without a disk', async () => {
  const { at, write } = await startCrowd(10, { durable: false });
  for (let round = 0; round < 4; round += 1) {
    write(at(0), 'x');
    expect(at(0).sync.status.getState().unsent).toBe(1);
    await pass(2_500);
    expect(at(0).sync.status.getState().unsent).toBe(0);
  }
});

test('a meeting that has become small links everybody again', async () => {
  const { all, net } = await startCrowd(10);
  await during(Promise.all(all.splice(6).map((each) => each.dispose())));
  await pass(40_000);
  expect(net.connections.filter((pc) => pc.hasPath())).toHaveLength(6 * 5);
  for (const each of all) expect(peopleOf(each).filter(({ upToDate }) => upToDate)).toHaveLength(5);
});

test('a removal holds for quiet readers', async () => {
  const { all, at, write, text } = await startCrowd(10);
  const key =
    at(0)
      .sync.room.getState()
      .room?.members?.find(({ name }) => name === 'p9')?.key ?? '';
  await import('../../../../../renderer/session/access/change-access.ts');
  await import('../../../../../renderer/session/access/manage-access.ts');
  await during(at(0).sync.changeAccess({ roles: { [key]: null } }));
  await pass(5_000);
  write(at(3), 'Among us. ');
  await pass(5_000);
  expect(all.filter((each) => !text(each).includes('Among us.'))).toEqual([at(9)]);
});

test('a snapshot goes to a newcomer, and to those who are current only after an erasure', async () => {
  const { at, write, text, traffic, join } = await startCrowd(2);
  write(at(0), 'word '.repeat(10_000));
  for (let key = 0; key < SNAPSHOT_AFTER; key += 1) {
    write(at(0), 'k');
    await pass(350);
  }
  const size = Y.encodeStateAsUpdate(at(0).doc).length;
  expect((await traffic(() => pass(3_000)))[1]?.bytes).toBeLessThan(size / 4);

  const late = await join();
  await pass(3_000);
  expect(text(late)).toBe(text(at(0)));

  write(at(0), '', 10);
  const erased = await traffic(() => {
    eraseDeletedText(at(0).doc, at(0).sync.clock.now());
    return pass(3_000);
  });
  expect(erased[1]?.bytes).toBeGreaterThan(size * 0.9);
});

test('a newcomer past the limit of a meeting is told so, and gets in when somebody leaves', async () => {
  const { all, at, join, text } = await startCrowd(3, { subscriptionsPerRoom: 3 });
  const late = await join();
  await pass(3_000);
  expect(late.sync.status.getState()).toMatchObject({ hint: 'meeting-full', waiting: true });
  await during(Promise.all(all.splice(1, 1).map((each) => each.dispose())));
  await pass(16_000);
  expect([text(late), late.sync.status.getState().hint]).toEqual([text(at(0)), null]);
});
