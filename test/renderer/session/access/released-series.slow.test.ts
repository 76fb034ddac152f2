// What releases left on their relay, and on a device that was offline.

import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { beforeEach, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { enterPersonal, newDevice } from '../../../../renderer/session/access/personal/manage-devices.ts';
import { inheritSeries } from '../../../../renderer/session/access/series-link.ts';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { adoptMeetings } from '../../../../renderer/session/series/adopt-meetings.ts';
import { listSeries } from '../../../../renderer/session/series/series-list.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { isFinished } from '../../../../shared/domain/registers/tasks.ts';
import { nextMeetingId, occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { decodeInvite } from '../../../../shared/invite/find-invite.ts';
import { decodePersonalCode } from '../../../../shared/invite/personal-code.ts';
import orchardLinks from '../../../fixtures/released-881e2861/links.json' with { type: 'json' };
import links from '../../../fixtures/released-c126677e/links.json' with { type: 'json' };
import offline from '../../../fixtures/released-c126677e/offline-week.json' with { type: 'json' };
import harbourLinks from '../../../fixtures/released-d6bd50ea/links.json' with { type: 'json' };
import quayLinks from '../../../fixtures/released-e2220fb7/links.json' with { type: 'json' };
import { date, deskOf } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { type Device, eventually, startDevice, startServer } from './team.ts';
import { arrived, SERIES } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

const RELAY = new URL('../../../fixtures/released-c126677e/relay.sqlite', import.meta.url);
const FIRST = 'BvMZLfIRb4VQfVl6ZAL1Lw' as MeetingId;

async function seriesOn({ library, services }: Device) {
  await adoptMeetings(services);
  return listSeries(await listMeetings(library));
}

test('the three links of c126677e work, and the series link gives one series with one open task', async () => {
  // The clock keeps the relay from erasing the rooms for their age.
  const server = await startServer({ now: () => 0 }, readFileSync(RELAY));
  const joinBy = async (link: keyof typeof links): Promise<Device> => {
    const invite = decodeInvite(links[link].slice(links[link].indexOf('v2.')));
    if (!invite.ok) throw new Error(invite.error.code);
    const device = await startDevice(link, () => Date.UTC(2026, 11, 26) as Instant);
    await device.join({ ...invite.value, relays: [server.address] });
    await arrived(device, FIRST);
    return device;
  };
  const [editor, viewer, member] = await Promise.all([joinBy('edit'), joinBy('view'), joinBy('series')]);
  await editor.write(FIRST, 'Tove');
  await eventually(() => viewer.words(FIRST)).toContain('Tove');
  expect((await viewer.write(FIRST, 'No')).ok).toBe(false);

  await arrived(member, nextMeetingId(FIRST));
  await eventually(() => seriesOn(member)).toMatchObject([
    { name: 'Lighthouse keepers', document: { kind: 'series' }, meetings: { length: 2 } },
  ]);
  const tasks = await deskOf(member.services).tasks();
  expect(tasks.filter((task) => !isFinished(task)).map(({ text }) => text)).toEqual([
    expect.stringContaining('paint the railing'),
  ]);
  expect(await listMeetings(editor.library)).toHaveLength(1);
});

// Recorded from that release: it planned the next week, ticked one copied task, reworded another, and took notes.
test('a week that it planned offline becomes the occurrence of its date, with its changes to the tasks', async () => {
  const server = await startServer();
  const [ana, ben] = [await startDevice('Ana'), await startDevice('Ben')];
  const [first, second] = ['weekly' as MeetingId, nextMeetingId('weekly' as MeetingId)];
  const apply = (update: string) => (doc: Y.Doc) => Y.applyUpdate(doc, Buffer.from(update, 'base64'));
  await ana.library.create(apply(offline.start), { id: first });
  await ben.library.create(apply(offline.first), { id: first });
  await ben.library.create(apply(offline.second), { id: second });
  const [series] = await seriesOn(ana);
  const seriesId = series?.key as MeetingId;
  const { sync } = await ana.open(first);
  await sync.share([server.address]);
  const link = await sync.inviteFor(SERIES);
  const opened = await ana.open(occurrenceId(seriesId, date('2030-01-08')));

  await ben.join(link);
  await inheritSeries(ben.library, first, second);
  await arrived(ben, seriesId, opened.id);
  await arrived(ana, second);
  for (const device of [ana, ben]) {
    const desk = deskOf(device.services);
    await eventually(() => seriesOn(device)).toMatchObject([{ key: seriesId, meetings: { length: 2 } }]);
    await eventually(async () => (await desk.next(seriesId, '2030-01-08'))?.id).toBe(second);
    expect((await desk.tasks()).map(({ text, status }) => `${text}: ${status}`).sort()).toEqual([
      'Fix the chart: done',
      'Order paper: open',
      'Renew the lease for two years: open',
    ]);
    expect(JSON.stringify(await device.library.read(second))).toContain('Written offline');
  }
});

test.for(['edit', 'view', 'series', 'seriesView'] as const)(
  'the %s link of 881e2861 gives what it covers',
  async (kind) => {
    const database = readFileSync(new URL('../released-881e2861/relay.sqlite', RELAY));
    const server = await startServer({ now: () => 0 }, database);
    const invite = decodeInvite(orchardLinks[kind].slice(orchardLinks[kind].indexOf('v2.')));
    if (!invite.ok) throw new Error(invite.error.code);
    const device = await startDevice(kind, () => Date.UTC(2026, 11, 28, 12) as Instant);
    await device.join({ ...invite.value, relays: [server.address] });
    const [id, line] = kind.startsWith('series')
      ? ['0f40221e0b6519eb71433d7412f6e34d' as MeetingId, 'Written while the owner was away.']
      : ['eau5mh8fosoE-1FV50xrfA' as MeetingId, 'Keep the old pear trees'];
    await arrived(device, id);
    await eventually(async () => JSON.stringify(await device.library.read(id))).toContain(line);
  },
);

test.for(['view', 'series'] as const)('the %s link of d6bd50ea gives the meeting', async (kind) => {
  const database = readFileSync(new URL('../released-d6bd50ea/relay.sqlite', RELAY));
  const server = await startServer({ now: () => 0 }, database);
  const invite = decodeInvite(harbourLinks[kind].slice(harbourLinks[kind].indexOf('v2.')));
  if (!invite.ok) throw new Error(invite.error.code);
  const device = await startDevice(kind, () => Date.UTC(2026, 11, 30, 9) as Instant);
  await device.join({ ...invite.value, relays: [server.address] });
  const { meeting } = invite.value;
  await arrived(device, meeting);
  await eventually(async () => JSON.stringify(await device.library.read(meeting))).toContain(
    'Written while the owner was away.',
  );
  if (kind === 'series') await arrived(device, 'd244bce45df8a67d9644578f79ee497c' as MeetingId);
});

test('the edit link of e2220fb7 gives the meeting with its version', async () => {
  const database = readFileSync(new URL('../released-e2220fb7/relay.sqlite', RELAY));
  const server = await startServer({ now: () => 0 }, database);
  const invite = decodeInvite(quayLinks.edit.slice(quayLinks.edit.indexOf('v2.')));
  if (!invite.ok) throw new Error(invite.error.code);
  const device = await startDevice('Tove', () => Date.UTC(2027, 0, 5) as Instant);
  await device.join({ ...invite.value, relays: [server.address] });
  const { meeting } = invite.value;
  await arrived(device, meeting);
  await eventually(async () => (await device.library.read(meeting)).publications.length).toBe(1);
  expect(JSON.stringify(await device.library.read(meeting))).toContain('We take the second offer');
});

test.for([
  ['881e2861', 'Marit Solberg', orchardLinks.recovery, orchardLinks.series, true],
  ['881e2861', 'Tomas Reyes', orchardLinks.editorRecovery, orchardLinks.series, false],
  ['d6bd50ea', 'Ilse Varga', harbourLinks.recovery, harbourLinks.series, true],
] as const)(
  'a recovery code of %s restores %s, with the owner’s key only for the owner',
  async ([release, name, recovery, series, isOwner]) => {
    const database = readFileSync(new URL(`../released-${release}/relay.sqlite`, RELAY));
    const server = await startServer({ now: () => 0 }, database);
    const [code, invite] = [decodePersonalCode(recovery), decodeInvite(series)];
    if (!code.ok || !invite.ok) throw new Error('A code cannot be read');
    const { hub, library } = await startDevice('New laptop');
    await enterPersonal(hub, code.value.access.secret, [server.address], newDevice('new', 'New laptop'));
    expect((await library.settings.get('preferences')).name).toBe(name);
    expect(isDeepStrictEqual((await hub.inRoom(null)).device.publicKey, invite.value.owner)).toBe(isOwner);
  },
);
