// The keys of a series change while a member is offline. All begin on release 0.5.0, and some update meanwhile.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { MeetingId } from '../../shared/domain/ids.ts';
import { releaseCheckout } from '../bench/release.ts';
import type * as Team from '../renderer/session/access/team.ts';
import { eventually, startDevice, without } from '../renderer/session/access/team.ts';
import type * as Weekly from '../renderer/session/access/weekly-team.ts';
import { arrived, memberOf, SERIES } from '../renderer/session/access/weekly-team.ts';
import { newId, testPage } from '../renderer/session/test-session.ts';

async function teamOf(root: string): Promise<typeof Team & typeof Weekly> {
  const folder = join(root, 'test/renderer/session/access');
  return { ...(await import(join(folder, 'team.ts'))), ...(await import(join(folder, 'weekly-team.ts'))) };
}

const old = await teamOf(releaseCheckout('d4c33b5c'));
// Both count their ids from 1.
for (let count = 0; count < 100_000; count++) newId();

/** The release reads a newer document only by opening it, which it does read-only. */
async function wordsOf(device: Team.Device, id: MeetingId) {
  const stored = await device.words(id);
  const open = stored === null && (await device.open(id).catch(() => null));
  if (!open) return stored;
  const names = open.meeting.getState().people.map(({ name }) => name);
  await open.dispose();
  return names.sort().join(' ');
}

test.for([
  ['0.5.0 returns', true, false],
  ['0.5.0 is updated and returns', true, true],
  ['the owner has 0.5.0', false, true],
] as const)(
  'offline edits reach the owner, and not a removed member: %s',
  async ([, ownerUpdates, updates]) => {
    testPage();
    let { ana, id, open, seriesId, link } = await old.startSharedWeekly();
    let cy = await old.startDevice('Cy');
    const eve = await old.startDevice('Eve');
    for (const device of [cy, eve]) {
      await device.join(link);
      await arrived(device, id, seriesId);
      await memberOf(ana, seriesId, device.services.me.name);
    }
    cy.setNetwork(false);
    await cy.write(id, 'Offline');
    const next = await old.plan(cy, seriesId, '2030-01-08');
    if (ownerUpdates) {
      await ana.quit();
      ana = await startDevice('Ana', undefined, ana.place);
      open = await ana.open(id);
      await eventually(() => open.sync.status.getState().relayUp).toBe(true);
    }
    await open.sync.changeAccess(without(await memberOf(ana, id, 'Eve')));
    await ana.write(id, 'Since');
    if (updates) {
      await cy.quit();
      cy = await startDevice('Cy', undefined, cy.place);
    } else cy.setNetwork(true);

    const late = await startDevice('Late');
    await eventually(() => wordsOf(ana, next)).toContain('Planned');
    await late.join(await open.sync.inviteFor(SERIES));
    await arrived(late, next);
    await late.write(next, 'Since');
    for (const device of [ana, cy, late]) {
      await eventually(() => wordsOf(device, id)).toMatch(/Offline.*Since/);
      await eventually(() => wordsOf(device, next)).toMatch(/Planned.*Since/);
    }
    await eventually(() => eve.room(id)).toMatchObject({ ended: 'removed' });
    expect(await wordsOf(eve, id)).not.toMatch(/Offline|Since/);
    expect(await wordsOf(eve, next)).toBeNull();
  },
);
