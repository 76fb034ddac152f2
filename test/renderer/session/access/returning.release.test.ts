// Whoever comes back to a series gets all of its meetings again, also when it has another owner by then.

import { beforeEach, expect, test, vi } from 'vitest';
import { formerOwners, signHandover } from '../../../../renderer/sync/relay/handover.ts';
import { createDeviceKey } from '../../../../renderer/sync/relay/keys.ts';
import { testPage } from '../test-session.ts';
import { addDevice, lose } from './own-devices.ts';
import { eventually, startDevice, without } from './team.ts';
import { arrived, memberOf, plan, SERIES, startSharedWeekly } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

test.each(['was removed', 'left'])('a member who %s returns by a meeting that is new to her', async (how) => {
  const { ana, ben, id, open, seriesId, link } = await startSharedWeekly();
  const cy = await startDevice('Cy');
  await cy.join(link);
  await arrived(cy, id, seriesId);
  for (const each of [id, seriesId]) for (const name of ['Ben', 'Cy']) await memberOf(ana, each, name);
  if (how === 'left') {
    const hers = await cy.open(id);
    await hers.sync.leaveRoom('series');
    await hers.dispose();
  } else {
    await open.sync.changeAccess(without(await memberOf(ana, id, 'Cy')));
    for (const each of [id, seriesId])
      await eventually(() => cy.room(each)).toMatchObject({ ended: 'removed', lostSeries: true });
  }
  await open.sync.changeAccess({ owner: await memberOf(ana, id, 'Ben') });
  const next = await plan(ana, seriesId, '2030-01-08');
  await arrived(ben, next);
  const his = await ben.open(next);
  await his.sync.changeAccess({});
  await ben.write(id, 'Meanwhile');
  await cy.join(await his.sync.inviteFor(SERIES));
  await eventually(() => cy.words(id)).toContain('Meanwhile');
});

test('a device that was shut out is added again after a hand-over', async () => {
  const { ana, ben, id, open, seriesId } = await startSharedWeekly();
  const phone = await addDevice(ana);
  await arrived(phone, id, seriesId);
  for (const each of [id, seriesId]) await memberOf(ana, each, 'Ben');
  await lose(ana, phone);
  for (const each of [id, seriesId]) {
    await eventually(() => phone.room(each)).toMatchObject({ ended: 'removed', lostSeries: true });
    await eventually(async () => (await ana.room(each))?.seals).toHaveLength(1);
  }
  await eventually(() => ana.library.settings.get('secret:access-changes')).toEqual([]);
  await eventually(() => phone.library.settings.get('secret:personal')).toMatchObject({ isShutOut: true });
  await open.dispose();
  await (await ana.open(id)).sync.changeAccess({ owner: await memberOf(ana, id, 'Ben') });
  await ben.write(id, 'Meanwhile');
  const found = await addDevice(ana, phone);
  await eventually(() => found.words(id)).toContain('Meanwhile');
});

test('only a key’s own signature makes it a former owner', () => {
  const key = (n: number) => createDeviceKey(new Uint8Array(32).fill(n));
  const [a, b, c, other] = [key(1), key(2), key(3), key(4)];
  const handovers = [
    signHandover(a, b.publicKey),
    signHandover(b, a.publicKey),
    signHandover(b, c.publicKey),
    { ...signHandover(c, c.publicKey), key: other.publicKey },
    { ...signHandover(other, key(5).publicKey), next: c.publicKey },
    { ...signHandover(c, c.publicKey), key: new Uint8Array(32).fill(255) },
    signHandover(other, key(5).publicKey),
  ];
  expect([...formerOwners(c.publicKey, handovers).keys()]).toEqual([b.id, a.id]);
});
