import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { startRelay } from '../../../../electron/relay/server.ts';
import { loadCheckpoint } from '../../../../renderer/session/access/checkpoints.ts';
import { relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { SNAPSHOT_AFTER } from '../../../../renderer/sync/relay/log-writer.ts';
import { type LogEntry, writeRecord } from '../../../../renderer/sync/relay/records.ts';
import type { OnlineRelay } from '../../../../renderer/sync/relay/relay-pool.ts';
import { openRoomLog } from '../../../../renderer/sync/relay/room-log.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import type { Cursor } from '../../../../shared/relay/protocol.ts';
import { testPage } from '../test-session.ts';
import { type Device, eventually, remoteAddress, startDevice, startServer, startTeam } from './team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

const relayOf = ({ hub }: Device, { relays }: Pick<Invite, 'relays'>): Promise<OnlineRelay> =>
  vi.waitUntil(() => hub.pool.online(relays)[0], 30_000);

async function openLog(device: Device, invite: Invite) {
  const { client } = await relayOf(device, invite);
  const log = openRoomLog({ client, keys: relayKeysOf(invite), device: device.hub.device }, null);
  const entries: LogEntry[] = [];
  const cursor = await new Promise<Cursor>((onLive) =>
    log.listen({ onLive, onEntries: (more) => entries.push(...more) }),
  );
  return { log, entries, cursor };
}

test('two people who are never online together exchange edits in the background', async () => {
  const { server, ana, ben, id, invite } = await startTeam();
  await ana.write(id, 'morning');
  await ana.synced(id);
  await ana.quit();
  await ben.join(invite);
  await eventually(() => ben.words(id)).toBe('morning');
  await ben.write(id, 'evening');
  await ben.synced(id);
  await ben.quit();

  await ana.write(id, 'offline');
  ana.launch();
  await eventually(() => ana.words(id)).toBe('evening morning offline');
  await eventually(() => ana.memory(id)).toMatchObject({ unseen: true });
  const before = (await ana.library.versions(id)).find(({ why }) => why === 'before-merge');
  const { people } = readRecord(await ana.library.readVersion(before?.id ?? ''));
  expect(people.map(({ name }) => name).sort()).toEqual(['morning', 'offline']);
  await ana.open(id);
  await eventually(async () => (await ana.memory(id)).unseen).toBeUndefined();

  const stored = readdirSync(server.folder)
    .map((file) => readFileSync(join(server.folder, file), 'latin1'))
    .join();
  expect(stored).toContain(relayKeysOf(invite).room);
  expect(stored).not.toMatch(/morning|evening|Budget talks/);
});

test('a version 1 invite syncs through the relay', async () => {
  const { address } = await startServer();
  const [ana, ben] = [await startDevice('Ana'), await startDevice('Ben')];
  const invite = {
    secret: new Uint8Array(32).fill(5),
    meeting: await ana.create(),
    title: '',
    relays: [address],
  };
  await ana.write(invite.meeting, 'old');
  for (const device of [ana, ben]) await device.join(invite);
  await eventually(() => ben.words(invite.meeting)).toBe('old');
});

test('clients refill a relay that was restored from an old backup', async () => {
  const { server, ana, ben, id, invite } = await startTeam();
  await ana.synced(id);
  await server.backUp();
  await ana.write(id, 'later');
  await ana.synced(id);
  await ana.quit();
  await server.restore();
  await ben.join(invite);
  await eventually(() => ben.words(id)).toBe('');
  ana.launch();
  await eventually(() => ben.words(id)).toBe('later');
});

test('over the quota the refusal is shown, quitting warns, and the change is sent once there is room', async () => {
  const { server, ana, ben, id, open, invite } = await startTeam({ quotas: { roomBytes: 20_000 } });
  await ana.synced(id);
  open.doc.getText('large').insert(0, 'x'.repeat(100_000));
  await eventually(open.sync.status.getState).toMatchObject({
    state: 'degraded',
    hint: 'server-quota',
    unsent: 1,
  });
  await eventually(() => ana.seen.warnsOnQuit).toBe(true);
  await server.restart();
  await eventually(() => ana.seen.warnsOnQuit).toBe(false);
  await ben.join(invite);
  const { doc } = await ben.open(id);
  await eventually(() => doc.getText('large').length).toBe(100_000);
});

test('a relay without a disk forwards, but only another device makes a change synced', async () => {
  const relay = await startRelay({ host: '127.0.0.1', port: 0, app: null });
  onTestFinished(relay.close);
  const [ana, ben] = [await startDevice('Ana'), await startDevice('Ben')];
  const { id, sync } = await ana.open(await ana.create());
  const invite = await sync.share([remoteAddress(relay.port)]);
  await ana.write(id, 'word');
  await eventually(sync.status.getState).toMatchObject({ nobodyElse: true });
  expect(sync.status.getState().unsent).toBe(1);
  await ben.join(invite);
  await eventually(() => ben.words(id)).toBe('word');
  await ben.open(id);
  await eventually(sync.status.getState).toMatchObject({ state: 'live', peers: 1, unsent: 0 });
  await eventually(sync.clock.uncertaintyMs).not.toBeNull();
});

test('with a relay that is no other disk, a file is unsent until another device has downloaded it', async () => {
  const relay = await startRelay({ host: '127.0.0.1', port: 0, app: null });
  onTestFinished(relay.close);
  const [ana, ben, cy] = [await startDevice('Ana'), await startDevice('Ben'), await startDevice('Cy')];
  const open = await ana.open(await ana.create());
  const invite = await open.sync.share([remoteAddress(relay.port)]);
  await ben.join(invite);
  const joined = await ben.open(open.id);
  const sha256 = await ana.attach(open, new File([new Uint8Array(2_200_000)], 'Slides.pdf'));
  await eventually(open.sync.status.getState).toMatchObject({ state: 'live', unsent: 0, unsentFiles: 1 });
  expect(Object.values((await ana.memory(open.id)).unsent)).toEqual([1]);
  joined.files.fetch(sha256);
  await eventually(open.sync.status.getState).toMatchObject({ unsent: 0, unsentFiles: 0 });
  await eventually(() => ana.seen.warnsOnQuit).toBe(false);

  // Whoever downloads it alone knows that its uploader has it too.
  await Promise.all([ana.quit(), ben.quit()]);
  await cy.join(invite);
  const { files } = await cy.open(open.id);
  files.fetch(sha256);
  await eventually(() => files.states.getState().get(sha256)).toMatchObject({ here: true, copies: 1 });
});

test('a long log is compacted, and an unusable snapshot or update hides nothing', async () => {
  const { ana, ben, id, invite } = await startTeam();
  await ana.synced(id);
  const { log, entries } = await openLog(ana, invite);
  const update = Uint8Array.of(9, 9, 9);
  await Promise.all(
    Array.from({ length: SNAPSHOT_AFTER }, () =>
      log.append(writeRecord(log.keys, { type: 'update', update })),
    ),
  );
  let seq = 0;
  log.listen({
    onEntries: (_, cursor) => {
      seq = cursor.seq;
    },
  });
  await ana.write(id, 'kept');
  // Whoever is current gets only the snapshot's place in the log.
  await eventually(() => seq - entries.length).toBe(1);
  expect(entries.at(-1)?.kind).toBe('update');
  const compacted = await openLog(ana, invite);
  expect(compacted.entries.map(({ kind }) => kind)).toEqual(['member', 'snapshot']);
  const junk = writeRecord(log.keys, { type: 'state', update, user: 'Ana', name: '' }, compacted.cursor);
  expect((await log.append(junk)).ok).toBe(true);
  await ana.quit();
  await ben.join(invite);
  await eventually(() => ben.words(id)).toBe('kept');
});

test('members follow a meeting to another relay', async () => {
  const { ana, ben, id, open, invite, member } = await startTeam();
  await ben.join(invite);
  await member('Ben');
  const { address } = await startServer();
  await open.sync.setRelays([address]);
  await eventually(async () => (await ben.room(id))?.invite.relays).toEqual([address]);
  await ben.write(id, 'moved');
  await eventually(() => ana.words(id)).toBe('moved');
});

const IDLE = Number(process.env.QUORUM_IDLE_MEETINGS ?? 10);

test(`${IDLE} idle shared meetings use one socket and load no documents`, {
  timeout: 120_000 + IDLE * 2_000,
}, async () => {
  const relays = [(await startServer()).address];
  const [ana, ben] = [await startDevice('Ana'), await startDevice('Ben')];
  const invites: Invite[] = [];
  await ana.quit();
  while (invites.length < IDLE)
    invites.push({
      secret: crypto.getRandomValues(new Uint8Array(32)),
      meeting: await ana.create(),
      title: '',
      relays,
    });
  for (const invite of invites) await ana.join(invite);
  ana.launch();
  const relay = await relayOf(ana, { relays });
  for (const { meeting } of invites.toReversed()) {
    await ana.synced(meeting);
    const room = await ana.room(meeting);
    const checkpoint = async () => room && loadCheckpoint(ana.library, room, relay);
    await eventually(checkpoint).toMatchObject({
      through: await ana.library.logEnd(meeting),
      registeredAs: 'Ana',
    });
  }
  await ana.quit();

  // The oldest meeting is subscribed last: once its news is here, all others have been looked at.
  const [busy] = invites as [Invite];
  await ben.join(busy);
  await eventually(() => ben.words(busy.meeting)).toBe('');
  await ben.write(busy.meeting, 'news');
  const loads = vi.spyOn(ana.library, 'open');
  ana.seen.sockets = 0;
  ana.launch();
  await eventually(() => ana.words(busy.meeting)).toBe('news');
  expect(new Set(loads.mock.calls.map(([id]) => id))).toEqual(new Set([busy.meeting]));
  expect(ana.seen.sockets).toBe(1);
});
