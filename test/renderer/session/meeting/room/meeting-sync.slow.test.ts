// Working together as the screens see it: a real document in real storage, and a mesh in the hands of the test.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as Y from 'yjs';
import { stripWords } from '../../../../../renderer/features/share/merges/strip-words.ts';
import { type OpenMeeting, openMeeting } from '../../../../../renderer/session/meeting/open-meeting.ts';
import { encodeClock } from '../../../../../renderer/session/meeting/room/clock-wire.ts';
import { joinByInvite } from '../../../../../renderer/session/meeting/room/join-meeting.ts';
import type { Room } from '../../../../../renderer/session/sync-types.ts';
import { createMeeting, editMeta } from '../../../../../shared/doc/commands/meeting.ts';
import { addPerson, editPerson } from '../../../../../shared/doc/commands/people.ts';
import { repairDocument } from '../../../../../shared/doc/repair-document.ts';
import { metaOf, SCHEMA_VERSION } from '../../../../../shared/doc/schema.ts';
import { noteWriter, readWriters } from '../../../../../shared/doc/writers.ts';
import type { MeetingId } from '../../../../../shared/domain/ids.ts';
import { peerColour } from '../../../../../shared/domain/people/peer-colour.ts';
import type { Invite } from '../../../../../shared/invite/invite.ts';
import { readSetting } from '../../../../../shared/settings/settings.ts';
import { refuseWrites } from '../../../storage/test-db.ts';
import { ME, newId, startTestSession, testPage } from '../../test-session.ts';
import { type FakeMesh, fakeMesh, peer, RELAY } from './mesh-facts.ts';

const joined = vi.hoisted((): { list: FakeMesh[] } => ({ list: [] }));
vi.mock('../../../../../renderer/sync/direct/mesh.ts', () => ({
  joinMesh: (options: Parameters<typeof fakeMesh>[0]) => {
    const mesh = fakeMesh(options);
    joined.list.push(mesh);
    return mesh;
  },
}));

const until = (check: () => boolean) => vi.waitUntil(check);

async function start() {
  joined.list = [];
  const page = testPage();
  const session = await startTestSession();
  /** Opens the meeting and waits for its connection. */
  const openShared = async (): Promise<{ open: OpenMeeting; mesh: FakeMesh }> => {
    const before = joined.list.length;
    const open = await session.open();
    if (!open.sync.room.getState().room) await open.sync.share([RELAY]);
    return { open, mesh: await nextMesh(before) };
  };
  return { ...session, page, openShared };
}

async function nextMesh(after: number): Promise<FakeMesh> {
  await until(() => joined.list.length > after);
  return joined.list[after] as FakeMesh;
}

const status = (open: OpenMeeting) => open.sync.status.getState();
const lines = (open: OpenMeeting) => open.sync.log.getState().lines.map(({ text }) => text);
const here = (user: string, parts: Parameters<typeof peer>[1] = {}) =>
  peer(user, { lastHeard: performance.now(), ...parts });

const UNSETTLED = {
  settled: false,
  slewing: false,
  source: false,
  epoch: 0,
  hops: 0,
  uncertainty: 0,
  reference: '',
};

/** What somebody else wrote, as it comes in over a link. */
function comeIn(doc: Y.Doc, user: string, write: (doc: Y.Doc) => void): void {
  const other = new Y.Doc();
  Y.applyUpdate(other, Y.encodeStateAsUpdate(doc));
  noteWriter(other, other.clientID, { user, name: user.toUpperCase() });
  write(other);
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(other, Y.encodeStateVector(doc)), 'peer');
  other.destroy();
}

describe('a meeting that was never shared', () => {
  test('connects to nothing and is alone', async () => {
    const { open: openIt } = await start();
    const open = await openIt();
    editMeta(open.doc, { title: 'Mine' });
    // Until it has been idle, when a shared meeting connects.
    await new Promise((resolve) => setTimeout(resolve, 0));
    await open.sync.setOffline(true);
    expect(joined.list).toEqual([]);
    expect(status(open)).toMatchObject({ state: 'alone', unsent: 0 });
  });
});

describe('sharing', () => {
  test('creates one room, and joins it as the local user', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    const invite = open.sync.room.getState().room?.invite as Invite;
    expect(invite).toMatchObject({ meeting: open.id, title: 'Planning', relays: [RELAY] });
    expect(invite.secret).toHaveLength(32);
    expect(mesh.options.hello).toMatchObject({ user: 'mara', device: 'mara-desk', name: 'Mara Okafor' });
    expect(mesh.options.hello.client).toBe(open.doc.clientID);
    expect((await open.sync.share(['wss://two.example/signal'])).secret).toEqual(invite.secret);
    expect((await nextMesh(1)).options.relays).toEqual([RELAY, 'wss://two.example/signal']);
    expect(mesh.left).toBe(true);
  });

  test('is remembered: the meeting is in its room again when it is opened again', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    await open.dispose();
    expect(mesh.left).toBe(true);
    const again = await openShared();
    expect(again.mesh.options.keys.topic).toBe(mesh.options.keys.topic);
    expect(again.mesh.options.hello.session).not.toBe(mesh.options.hello.session);
  });

  test('is done by all windows of this computer at once', async () => {
    const { open: openIt, openShared } = await start();
    const other = await openIt();
    await openShared();
    await nextMesh(1);
    expect(other.sync.room.getState().room?.invite.relays).toEqual([RELAY]);
    await other.sync.leaveRoom();
    await until(() => joined.list.every(({ left }) => left));
    expect(status(other).state).toBe('alone');
  });

  test('reconnects with the new Yjs client id after a collision of ids', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    // As Yjs does when that comes in.
    open.doc.clientID += 1;
    await open.sync.setOffline(true);
    await open.sync.setOffline(false);
    const next = await nextMesh(1);
    expect(next.options.hello.client).toBe(open.doc.clientID);
    expect(next.options.awareness.clientID).toBe(open.doc.clientID);
    expect(next.options.hello.client).not.toBe(mesh.options.hello.client);
  });

  test('in another room starts without the old room’s peers and acknowledgements', async () => {
    const session = await start();
    const { open, mesh } = await session.openShared();
    mesh.set({ unsent: 0, peers: [here('ines')] });
    await until(() => open.sync.people.getState().people.length === 1);
    await joinByInvite(session, { secret: new Uint8Array(32), meeting: open.id, title: '', relays: [RELAY] });
    expect((await nextMesh(1)).options.keys.topic).not.toBe(mesh.options.keys.topic);
    mesh.set({ unsent: 0, peers: [here('ines')] });
    expect(open.sync.people.getState().people).toEqual([]);
    expect(status(open)).toMatchObject({ unsent: 1, peers: 0 });
  });

  test('ends with leaving; the copy stays', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    await open.sync.leaveRoom();
    await until(() => mesh.left);
    expect(status(open).state).toBe('alone');
    expect(open.meeting.getState().meta.title).toBe('Planning');
  });

  test('stops when the user works offline, and resumes afterwards', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    await open.sync.setOffline(true);
    await until(() => mesh.left);
    expect(status(open).state).toBe('offline');
    await open.sync.setOffline(false);
    await nextMesh(1);
  });
});

describe('unsynced changes', () => {
  test('are counted per user action, until another computer confirms them', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    mesh.set({ unsent: 0, peers: [here('ines')] });
    expect(status(open)).toMatchObject({ state: 'live', peers: 1, unsent: 0 });
    editMeta(open.doc, { title: 'One' });
    addPerson(open.doc, newId, { name: 'Two' });
    expect(status(open).unsent).toBe(2);
    mesh.set({ unsent: 0 });
    expect(status(open).unsent).toBe(0);
    expect(status(open).lastConfirmedAt).not.toBeNull();
  });

  test('keep their last sync time from before a sleep if the link is found dead after it', async () => {
    const { openShared, advance } = await start();
    const { open, mesh } = await openShared();
    mesh.set({ unsent: 0, peers: [here('ines')] });
    const { lastConfirmedAt } = status(open);
    advance(20 * 3_600_000);
    mesh.set({ peers: [] });
    await open.sync.setOffline(true);
    expect(status(open)).toMatchObject({ state: 'offline', lastConfirmedAt });
  });

  test('count a stretch of typing as one, and leave out what others write', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    mesh.set({ unsent: 0 });
    for (const letter of 'minutes') open.doc.getText('typed').insert(0, letter);
    comeIn(open.doc, 'ines', (doc) => editMeta(doc, { title: 'Theirs' }));
    expect(status(open).unsent).toBe(1);
  });

  test('are remembered after a restart, also after a crash', async () => {
    const { openShared, db, id } = await start();
    const { open, mesh } = await openShared();
    mesh.set({ unsent: 0 });
    editMeta(open.doc, { title: 'Never sent' });
    await until(() => open.saving.getState().state === 'saved');
    const kept = (await db.settings.get(`room:${id}`))?.value as { unsent: Record<string, number> };
    expect(Object.values(kept.unsent)).toEqual([1]);
    // The window is gone: another one opens the meeting.
    const again = await openShared();
    expect(again.mesh.options.unsent).toBe(1);
    expect(status(again.open).unsent).toBe(1);
  });
});

describe('people', () => {
  const saying = (who: ReturnType<typeof peer>, state: object) => ({
    ...who,
    presence: { state, activeAt: 1 },
  });

  test('are the authenticated peers, with the name and view that they announce', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    const ines = here('ines');
    mesh.set({ peers: [ines] });
    mesh.set({ peers: [saying(ines, { u: 'ines', d: 'ines-desk', n: 'Ines M.', v: 'plan' })] });
    expect(open.sync.people.getState().people).toMatchObject([
      { user: 'ines', name: 'Ines M.', view: 'plan' },
    ]);
    expect(lines(open)).toContain('Ines is here');
  });

  test('are not said to have left when it is this computer that lost the connection', async () => {
    const { open, mesh } = await (await start()).openShared();
    const up = mesh.state.getState().relays;
    const down = [{ url: RELAY, state: 'down', members: null }] as const;
    const [ines, omar] = [here('ines'), here('omar', { path: 'server' })];
    mesh.set({ peers: [ines, omar, here('zoe')], forwarded: true });
    mesh.set({ peers: [ines, omar] });
    mesh.set({ peers: [ines], forwarded: false });
    mesh.set({ peers: [], relays: down });
    mesh.set({ relays: up, forwarded: true });
    expect(lines(open).filter((line) => /left|responding/.test(line))).toEqual(['Zoe left']);
  });

  test('are stored with when they were last seen, also if the page closes without warning', async () => {
    const { openShared, db, id, now, advance } = await start();
    const { mesh } = await openShared();
    mesh.set({ peers: [here('ines')] });
    advance(3_600_000);
    mesh.set({ peers: [here('ines')] });
    const lastSeen = async () =>
      readSetting(`room:${id}`, (await db.settings.get(`room:${id}`))?.value).people[0]?.lastSeen;
    await expect.poll(lastSeen).toBe(now());
  });

  test('wear the colour that they announce, and a newcomer announces another', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    const { awareness } = mesh.options;
    const [zoe, taken] = [here('zoe'), peerColour(ME.name)];
    mesh.set({ peers: [zoe] });
    mesh.set({ peers: [saying(zoe, { u: 'zoe', d: 'zoe-desk', n: 'Zoe', k: taken })] });
    const { people, ownColour } = open.sync.people.getState();
    expect(people).toMatchObject([{ colour: taken }]);
    expect(ownColour).toBe((taken % 6) + 1);
    expect(awareness.getLocalState()).toMatchObject({ k: ownColour });
  });

  test('cannot be impersonated by another peer', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    const ines = here('ines');
    mesh.set({ peers: [saying(ines, { u: 'omar', d: 'd', n: 'Omar', v: 'plan' })] });
    expect(open.sync.people.getState().people).toMatchObject([{ user: 'ines', name: 'Ines', view: '' }]);
  });
});

describe('a reconnect', () => {
  test('saves a version with the local edits and none of the incoming ones', async () => {
    const { open, mesh } = await (await start()).openShared();
    editMeta(open.doc, { title: 'Written apart' });
    mesh.catchUp.begin(here('ines'));
    comeIn(open.doc, 'ines', (doc) => editMeta(doc, { title: 'Overwritten' }));
    const saved = () => open.versions.list.getState().versions?.find(({ why }) => why === 'before-merge');
    await open.versions.restore((await vi.waitUntil(saved)).id);
    expect(open.meeting.getState().meta.title).toBe('Written apart');
  });

  test('names a title of this computer that lost against one given apart', async () => {
    const { open, mesh } = await (await start()).openShared();
    const sam = addPerson(open.doc, newId, { name: 'Sam' });
    const theirs = Object.assign(new Y.Doc(), { clientID: 2 ** 32 - 1 });
    Y.applyUpdate(theirs, Y.encodeStateAsUpdate(open.doc));
    editMeta(theirs, { title: 'Theirs' });
    editMeta(open.doc, { title: 'Mine' });
    editPerson(theirs, sam, { role: 'Clerk' });
    editPerson(open.doc, sam, { role: 'Treasurer' });
    mesh.catchUp.begin(here('ines'));
    Y.applyUpdate(open.doc, Y.encodeStateAsUpdate(theirs));
    mesh.catchUp.end(here('ines'));
    const notices = open.sync.merges
      .getState()
      .merges.map((merge) => stripWords({ kind: 'merged', merge }).text);
    expect(notices).toEqual([expect.stringContaining('Title: “Mine” was replaced by “Theirs”')]);
    expect(notices[0]).toContain('Sam · Role: “Treasurer” was replaced by “Clerk”');
  });

  test('reports the changes and their authors, as one merge for peers who return together', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    const [ines, omar] = [here('ines'), here('omar')];
    mesh.catchUp.begin(ines);
    comeIn(open.doc, 'ines', (doc) => editMeta(doc, { title: 'Later' }));
    mesh.catchUp.begin(omar);
    comeIn(open.doc, 'omar', (doc) => void addPerson(doc, newId, { name: 'Zoe' }));
    mesh.catchUp.end(ines);
    expect(open.sync.merges.getState().merges).toEqual([]);
    mesh.catchUp.end(omar);
    const [merge] = open.sync.merges.getState().merges;
    expect(merge).toMatchObject({
      authors: ['INES', 'OMAR'],
      returned: ['Ines', 'Omar'],
      worthAStrip: true,
    });
    expect(merge?.changes).toContainEqual(
      expect.objectContaining({
        place: 'Meeting',
        kind: 'changed',
        before: 'Title: Planning',
        after: 'Title: Later',
      }),
    );
    expect(lines(open).at(-1)).toMatch(/^\d changes from INES and OMAR merged$/);
  });

  test('by a newcomer is announced as joining, and is silent if it only adds their name', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    const arrive = (user: string, write: (doc: Y.Doc) => void) => {
      mesh.catchUp.begin(here(user));
      comeIn(open.doc, user, write);
      mesh.catchUp.end(here(user));
    };
    arrive('ines', (doc) => void addPerson(doc, newId, { name: 'Ines' }));
    arrive('omar', (doc) => editMeta(doc, { title: 'Later' }));
    const told = open.sync.merges.getState().merges.filter(({ worthAStrip }) => worthAStrip);
    expect(told.map((merge) => stripWords({ kind: 'merged', merge }).lead)).toEqual(['Omar has joined.']);
  });

  test('lists a small, early merge without a notice, and an empty one not at all', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    mesh.set({ peers: [here('ines')] });
    mesh.set({ peers: [] });
    mesh.set({ peers: [here('ines', { hello: { session: 'ines-2' } })] });
    mesh.catchUp.begin(here('ines'));
    mesh.catchUp.end(here('ines'));
    expect(open.sync.merges.getState().merges).toEqual([]);
    mesh.catchUp.begin(here('ines'));
    comeIn(open.doc, 'ines', (doc) => editMeta(doc, { title: 'Later' }));
    mesh.catchUp.end(here('ines'));
    expect(open.sync.merges.getState().merges).toMatchObject([{ worthAStrip: false, authors: ['INES'] }]);
  });
});

describe('the access to a meeting', () => {
  test('that was joined is granted once its first copy has arrived', async () => {
    const { library, now, openShared, id } = await start();
    const other = new Y.Doc();
    createMeeting(other, { title: 'Theirs', timeZone: null, createdAt: now() });
    const invite = {
      secret: new Uint8Array(32).fill(7),
      meeting: 'theirs' as MeetingId,
      title: 'T',
      relays: [RELAY],
    };
    await joinByInvite({ library, now }, { ...invite, meeting: id });
    const unsent = async (of: MeetingId) => (await library.settings.get(`room:${of}`)).unsent;
    expect(await unsent(id)).toEqual({ moved: 1 });
    await openShared();
    await joinByInvite({ library, now }, invite);
    expect(await unsent(invite.meeting)).toEqual({});
    const { openMeeting } = await import('../../../../../renderer/session/meeting/open-meeting.ts');
    const { ME, testHost } = await import('../../test-session.ts');
    const opened = await openMeeting({ library, host: testHost(), now, newId, me: ME }, invite.meeting);
    if (!opened.ok) throw new Error(opened.error.message);
    onTestFinished(() => opened.value.dispose());
    const { access, doc, sync } = opened.value;
    expect(access.getState()).toEqual({ kind: 'waiting' });
    expect(sync.status.getState().waiting).toBe(true);
    Y.applyUpdate(doc, Y.encodeStateAsUpdate(other), 'peer');
    expect(access.getState()).toEqual({ kind: 'edit' });
    await until(() => !sync.status.getState().waiting);
  });

  test('becomes read-only when a newer app writes into it', async () => {
    const { openShared } = await start();
    const { open } = await openShared();
    comeIn(open.doc, 'ines', (doc) => metaOf(doc).set('schema', SCHEMA_VERSION + 1));
    expect(open.access.getState()).toEqual({ kind: 'read-only', reason: 'newer-version' });
  });
});

describe('a meeting that a peer corrupted', () => {
  test('is not forwarded, and is repaired from its last good state, with both states saved', async () => {
    const { openShared, library, id } = await start();
    const { open, mesh } = await openShared();
    const person = addPerson(open.doc, newId, { name: 'Zoe' });
    await until(() => open.saving.getState().state === 'saved');
    comeIn(open.doc, 'ines', (doc) => doc.getMap('people').set(person, 'nonsense'));
    await until(() => open.access.getState().kind === 'read-only');
    expect(open.access.getState()).toMatchObject({
      reason: 'spoilt',
      problem: expect.stringContaining('overwritten'),
    });
    await until(() => mesh.left);
    expect(status(open).state).toBe('offline');
    expect(await open.repair()).toBe(true);
    expect(open.access.getState()).toEqual({ kind: 'edit' });
    expect(open.meeting.getState().people.map(({ name }) => name)).toEqual(['Zoe']);
    await nextMesh(1);
    expect((await library.versions(id)).map(({ why }) => why).sort()).toEqual(['good', 'spoilt']);
  });
});

describe('the first copy of a joined meeting', () => {
  async function joinIt() {
    const { openShared, library, host, now } = await start();
    const source = await openShared();
    const { invite } = source.open.sync.room.getState().room as Room;
    const theirs = new Y.Doc();
    Y.applyUpdate(theirs, Y.encodeStateAsUpdate(source.open.doc));
    await source.open.dispose();
    const id = 'from-others' as MeetingId;
    await joinByInvite({ library, now }, { ...invite, meeting: id });
    const opened = await openMeeting({ library, host, now, newId, me: ME }, id);
    if (!opened.ok) throw new Error(opened.error.message);
    onTestFinished(() => opened.value.dispose());
    return { open: opened.value, mesh: await nextMesh(1), theirs, library, id };
  }

  test('is not reported as a merge when several guests waited for it', async () => {
    const { open, mesh, theirs } = await joinIt();
    mesh.set({ peers: [here('omar', { equal: true })] });
    mesh.set({ peers: [] });
    mesh.catchUp.begin(here('ines'));
    Y.applyUpdate(open.doc, Y.encodeStateAsUpdate(theirs), 'peer');
    mesh.catchUp.end(here('ines'));
    expect(open.access.getState()).toEqual({ kind: 'edit' });
    expect(open.sync.merges.getState().merges).toEqual([]);
  });

  test('that arrives corrupted stays connected, and waits for a peer to repair it', async () => {
    const { open, mesh, theirs, library, id } = await joinIt();
    const person = addPerson(theirs, newId, { name: 'Zoe' });
    const whole = new Y.Doc();
    Y.applyUpdate(whole, Y.encodeStateAsUpdate(theirs));
    theirs.getMap('people').set(person, 'nonsense');
    Y.applyUpdate(open.doc, Y.encodeStateAsUpdate(theirs), 'peer');
    await until(() => open.access.getState().kind === 'read-only');
    expect(open.access.getState()).toMatchObject({ reason: 'spoilt', repairable: false });
    expect(mesh.left).toBe(false);
    repairDocument(theirs, whole);
    Y.applyUpdate(open.doc, Y.encodeStateAsUpdate(theirs), 'peer');
    await until(() => open.access.getState().kind === 'edit');
    expect(open.meeting.getState().people.map(({ name }) => name)).toEqual(['Zoe']);
    expect(await library.versions(id)).toEqual([]);
  });
});

describe('a newer Quorum that changes a meeting while it is open', () => {
  test('leaves the last state that this one could edit', async () => {
    const { openShared, library, id } = await start();
    const { open } = await openShared();
    editMeta(open.doc, { title: 'Mine' });
    comeIn(open.doc, 'ines', (doc) => metaOf(doc).set('schema', SCHEMA_VERSION + 1));
    expect(open.access.getState()).toMatchObject({ reason: 'newer-version' });
    await until(() => open.versions.list.getState().versions?.length === 2);
    const good = open.versions.list.getState().versions?.find(({ why }) => why === 'good');
    const copy = await library.open(await library.copyOfVersion(good?.id ?? ''));
    if (!copy.ok) throw new Error(copy.error.message);
    expect(metaOf(copy.value.doc).get('title')).toBe('Mine (copy)');
    await copy.value.close();
    expect(await library.versions(id)).toHaveLength(2);
  });
});

describe('the shared clock', () => {
  test('gives whole milliseconds, like every other Instant', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    mesh.set({ relays: [{ url: RELAY, state: 'up', members: 1 }] });
    mesh.set({ peers: [here('ines')], relays: [{ url: RELAY, state: 'up', members: 2 }] });
    mesh.datagram(here('ines'), encodeClock({ kind: 'probe', asked: 0.5, word: UNSETTLED }));
    expect(Number.isInteger(open.sync.clock.now())).toBe(true);
  });
});

test('after a rename, new links are greeted with the new name', async () => {
  const { openShared } = await start();
  const { open, mesh } = await openShared();
  open.sync.setName('Mara O.');
  expect({ ...mesh.options.hello }.name).toBe('Mara O.');
});

describe('the author of edits', () => {
  test('is noted in the document with the first edit, not before', async () => {
    const { open: openIt } = await start();
    const open = await openIt();
    expect(readWriters(open.doc).size).toBe(0);
    editMeta(open.doc, { title: 'Mine' });
    expect(readWriters(open.doc).get(open.doc.clientID)).toEqual({ user: 'mara', name: 'Mara Okafor' });
    open.sync.setName('Mara O.');
    editMeta(open.doc, { title: 'Mine again' });
    expect(readWriters(open.doc).get(open.doc.clientID)?.name).toBe('Mara O.');
  });

  test('is recorded again after a collision of Yjs client ids, and peers still know the session', async () => {
    const { openShared } = await start();
    const { open, mesh } = await openShared();
    editMeta(open.doc, { title: 'Mine' });
    const number = open.doc.clientID;
    const forger = new Y.Doc();
    Y.applyUpdate(forger, Y.encodeStateAsUpdate(open.doc));
    forger.clientID = number;
    editMeta(forger, { title: 'Forged' });
    vi.spyOn(console, 'log').mockImplementation(() => {});
    Y.applyUpdate(open.doc, Y.encodeStateAsUpdate(forger), 'a link');
    editMeta(open.doc, { title: 'Mine again' });
    expect(open.doc.clientID).not.toBe(number);
    expect(readWriters(open.doc).get(open.doc.clientID)?.user).toBe('mara');
    await open.sync.setOffline(true);
    await open.sync.setOffline(false);
    const { options } = await nextMesh(joined.list.indexOf(mesh) + 1);
    expect(options.hello.client).toBe(options.awareness.clientID);
  });
});

describe('the page', () => {
  test('leaves the room on pagehide, and joins it again on pageshow', async () => {
    const { openShared } = await start();
    const { mesh } = await openShared();
    window.dispatchEvent(new Event('pagehide'));
    expect(mesh.left).toBe(true);
    window.dispatchEvent(new Event('pageshow'));
    await nextMesh(1);
  });

  test('retries its connections when the computer wakes up or is online again', async () => {
    const { openShared, host } = await start();
    const { open, mesh } = await openShared();
    host.resume();
    window.dispatchEvent(new Event('online'));
    open.sync.tryNow();
    expect(mesh.retries).toBe(3);
  });
});

describe('with the disk full', () => {
  test('leaving a shared meeting keeps the words, as it does for any other', async () => {
    const { open: openIt, openShared } = await start();
    const { open } = await openShared();
    const allow = refuseWrites('QuotaExceededError');
    const complaints = vi.spyOn(console, 'error').mockImplementation(() => {});
    editMeta(open.doc, { title: 'Only in memory' });
    await open.dispose();
    expect(complaints).toHaveBeenCalled();
    const again = await openIt();
    expect(again.meeting.getState().meta.title).toBe('Only in memory');
    allow();
    await again.dispose();
  });

  test('what is remembered of the room is written once there is space, and choices can be made again', async () => {
    const { openShared, library, id } = await start();
    const { open } = await openShared();
    const allow = refuseWrites('QuotaExceededError');
    const complaints = vi.spyOn(console, 'error').mockImplementation(() => {});
    editMeta(open.doc, { title: 'Mine' });
    await until(() => complaints.mock.calls.length > 0);
    allow();
    await open.sync.setOffline(true);
    const kept = await library.settings.get(`room:${id}`);
    expect(kept.room?.offline).toBe(true);
    expect(Object.values(kept.unsent)).not.toEqual([]);
    await open.dispose();
  });
});
