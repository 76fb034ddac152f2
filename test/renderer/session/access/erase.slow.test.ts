import { Dexie } from 'dexie';
import { beforeEach, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { eraseMeeting, eraseStored } from '../../../../renderer/features/erase/erase-meeting.ts';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { renameSeries } from '../../../../renderer/session/series/edit-series.ts';
import { prepareOccurrence } from '../../../../renderer/session/series/occurrences.ts';
import { editDocument } from '../../../../renderer/session/series/series-services.ts';
import { relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { orThrow, readEntries, withLog } from '../../../../renderer/sync/relay/room-admin.ts';
import { removeAttachment } from '../../../../shared/doc/commands/attachments.ts';
import { addBlock } from '../../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../../shared/doc/commands/days.ts';
import { addItem, editItem, removeItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { eraseDeletedText, finishErasure } from '../../../../shared/doc/erase.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { erasuresOf } from '../../../../shared/doc/schema.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { eraseFromVersions } from '../../../../shared/doc/versions/later-changes.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import { decode } from '../../../../shared/relay/codec.ts';
import { CLIENT_MESSAGE } from '../../../../shared/relay/messages.ts';
import { date, newId, outline, present, type, updatesOf } from '../../../shared/doc/peers.ts';
import { splice, wordsOf } from '../../../shared/text/edit.ts';
import { append, deleteLast, picture } from '../../ways-out/plant.ts';
import { testPage } from '../test-session.ts';
import { type Device, eventually, startDevice, startTeam } from './team.ts';
import { arrived, startSharedWeekly, targetOf } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

const SECRETS = ['Budget talks', 'hunter2', 'sesame', 'swordfish', 'xyzzy'];
const secretsIn = (value: unknown, secrets = SECRETS): string[] => {
  if (value instanceof Uint8Array) return secretsIn(Buffer.from(value).toString('latin1'), secrets);
  if (typeof value === 'string') return secrets.filter((secret) => value.includes(secret));
  const parts =
    value instanceof Map ? [...value] : typeof value === 'object' ? Object.values(value ?? {}) : [];
  return [...new Set(parts.flatMap((part) => secretsIn(part, secrets)))].sort();
};

async function onDisk({ place: { name, ...place } }: Device, secrets = SECRETS) {
  const db = await new Dexie(name, place).open();
  const rows = await Promise.all(db.tables.map((table) => table.toArray()));
  db.close();
  return secretsIn(rows, secrets);
}

/** Ben has a saved version with secrets that Ana has then deleted: words, two titles, and an item with its notes. */
async function start() {
  const team = await startTeam();
  const { ben, id, open, invite } = team;
  const { doc } = open;
  const block = present(addBlock(doc, newId, addDay(doc, newId, { date: date('2030-01-08') }), {}));
  const [kept, gone] = ['hunter2', 'sesame'].map((title) => present(addItem(doc, newId, block, { title })));
  const minutes = (of: Y.Doc) => present(itemText(of, present(kept), 'minutes'));
  type(minutes(doc), 'Use swordfish for the door');
  type(itemText(doc, present(gone), 'prep'), 'xyzzy');
  await ben.join(invite);
  await eventually(() => onDisk(ben)).toEqual(SECRETS);
  const his = await ben.open(id);
  await eventually(() => itemText(his.doc, present(gone), 'prep')?.length).toBe(1);
  for (const { versions } of [open, his]) await versions.keep('named', 'Before');
  await his.dispose();
  doc.transact(() => splice(minutes(doc), 0, 4, 9, 'a card'), LOCAL);
  editItem(doc, present(kept), { title: 'Keys' });
  editMeta(doc, { title: 'Office' });
  removeItem(doc, present(gone));
  const onRelay = async () => {
    const target = await targetOf(team.ana, invite, invite);
    return secretsIn(await readEntries({ ...target, keys: relayKeysOf(invite) }));
  };
  return { ...team, minutes, onRelay };
}

test('D135: erased text leaves both disks, the versions and the relay, and a newcomer never gets it', async () => {
  const { ana, ben, id, open, invite, minutes, onRelay } = await start();
  ben.setNetwork(false);
  expect([await onDisk(ana), await onRelay()]).toEqual([SECRETS, SECRETS]);
  await ben.edit(id, (doc) => {
    type(minutes(doc), 'Ben adds this');
    return true;
  });
  expect(eraseDeletedText(open.doc, ana.services.now())).toBe(true);
  await open.versions.erased();
  expect(secretsIn(Y.encodeStateAsUpdate(open.doc))).toEqual([]);
  expect(open.undo.undo()).toBe(false);
  await eventually(() => onDisk(ana)).toEqual([]);
  await eventually(onRelay).toEqual([]);
  ben.setNetwork(true);
  await eventually(() => wordsOf(minutes(open.doc))).toEqual(['Use a card for the door', 'Ben adds this']);
  await eventually(() => onDisk(ben)).toEqual([]);
  for (const { library } of [ana, ben]) {
    const named = present((await library.versions(id)).find(({ name }) => name === 'Before'));
    const version = await library.readVersion(named.id);
    expect([outline(version), wordsOf(minutes(version))]).toEqual([['-: Keys, '], ['Use  for the door']]);
    expect(JSON.stringify(await library.read(id))).toContain('Use a card for the door');
  }
  await open.versions.restore(
    present((await ana.library.versions(id)).find(({ name }) => name === 'Before')).id,
  );
  expect(outline(open.doc)).toEqual(['-: Keys']);
  const cy = await startDevice('Cy');
  await cy.join(invite);
  await eventually(() => cy.library.read(id).then(JSON.stringify, () => '')).toContain('Use  for the door');
  await eventually(async () => [await onDisk(cy), await onRelay()]).toEqual([[], []]);
});

test('an erasure made offline reaches the relay, also one that is restored to before it', async () => {
  const { server, ana, ben, open, onRelay } = await start();
  await ben.quit();
  await server.backUp();
  ana.setNetwork(false);
  eraseDeletedText(open.doc, ana.services.now());
  await open.dispose();
  ana.setNetwork(true);
  await eventually(onRelay).toEqual([]);
  await server.restore();
  await eventually(() => onRelay().catch(() => null)).toEqual([]);
});

test('an edit made offline beside an erased word does not bring it back unseen', async () => {
  const { ana, ben, id, open, minutes, onRelay } = await start();
  type(minutes(open.doc), 'Say xyzzy now');
  const his = await ben.open(id);
  await eventually(() => wordsOf(minutes(his.doc))).toContain('Say xyzzy now');
  ben.setNetwork(false);
  splice(minutes(his.doc), 1, 9, 0, ' twice');
  splice(minutes(open.doc), 1, 4, 5, '');
  eraseDeletedText(open.doc, ana.services.now());
  await eventually(onRelay).toEqual([]);
  ben.setNetwork(true);
  await eventually(() => wordsOf(minutes(open.doc))[1]).toBe('Say  twice now');
  await eventually(async () => [await onDisk(ana), await onDisk(ben), await onRelay()]).toEqual([[], [], []]);
  // Each copy of the meeting that finds the late word adds a note, and then it is over.
  expect(erasuresOf(open.doc).length).toBeGreaterThan(1);
  for (const { doc } of [open, his]) expect(updatesOf(doc, () => finishErasure(doc))).toBe(0);
});

test('a version that arrives after an erasure does not leave the words on a disk or the relay', async () => {
  const { ana, ben, id, open, minutes, invite } = await start();
  type(minutes(open.doc), 'Say xyzzy now');
  const his = await ben.open(id);
  await eventually(() => wordsOf(minutes(his.doc))).toContain('Say xyzzy now');
  ana.setNetwork(false);
  const options = defaultPublishOptions('minutes', ben.services.now());
  publishMinutes(his.doc, newId, freezeVersion(readRecord(his.doc), { by: 'Ben', options }));
  // A version is stored compressed, so its own text is looked for.
  const frozen = present(readRecord(his.doc).publications[0]?.frozen);
  const holders = async () => {
    const target = await targetOf(ben, invite, invite);
    const onRelay = await readEntries({ ...target, keys: relayKeysOf(invite) });
    return [await onDisk(ana, [frozen]), await onDisk(ben, [frozen]), secretsIn(onRelay, [frozen])].flat();
  };
  await eventually(holders).toHaveLength(2);
  splice(minutes(open.doc), 1, 4, 5, '');
  eraseFromVersions(open.doc, 'e', []);
  eraseDeletedText(open.doc, ana.services.now());
  await open.versions.erased();
  ana.setNetwork(true);
  await eventually(() => readRecord(open.doc).publications).toHaveLength(1);
  await eventually(holders).toEqual([]);
});

test('an old name and a deleted standing item leave a meeting that was only opened, which still follows its series', async () => {
  const { ana, ben, open, seriesId } = await startSharedWeekly();
  const { services } = ana;
  const standing = (act: (doc: Y.Doc) => unknown) =>
    editDocument(services, seriesId, (doc) => Boolean(act(doc)));
  const add = (title: string) =>
    standing((doc) => addItem(doc, newId, present(readMeeting(doc).days[0]?.blocks[0]).id, { title }));
  await renameSeries(services, seriesId, 'xyzzy');
  await add('sesame');
  const next = occurrenceId(seriesId, date('2030-01-08'));
  await prepareOccurrence(services, next);
  await arrived(ben, next);
  await renameSeries(services, seriesId, 'Weekly');
  await standing((doc) =>
    removeItem(
      doc,
      present(readMeeting(doc).days[0]?.blocks[0]?.items.find(({ title }) => title === 'sesame')).id,
    ),
  );
  const how = { series: 'Weekly', passages: [] };
  eraseMeeting(services, open.doc, how);
  for (const id of [seriesId, next]) expect(await eraseStored(services, id, how)).toBe(true);
  for (const device of [ana, ben]) await eventually(() => onDisk(device, ['xyzzy', 'sesame'])).toEqual([]);
  await add('Later');
  await prepareOccurrence(services, next);
  expect(JSON.stringify(await ana.library.read(next))).toContain('Later');
  expect((await listMeetings(ana.library)).find(({ id }) => id === next)?.isUntouched).toBe(true);
});

test('files leave the relay although the connection drops while an erasure deletes them', async () => {
  const { ana, id, open, invite } = await startTeam();
  const blobs = async () =>
    withLog(await targetOf(ana, invite, invite), (log) => orThrow(log.requests.listBlobs('')));
  await ana.attach(open, new File(['hunter2'], 'keys.txt'));
  await eventually(blobs).toHaveLength(2);
  removeAttachment(open.doc, present(readMeeting(open.doc).attachments[0]).id);
  await ana.synced(id);
  const send = WebSocket.prototype.send;
  const dropped = new Promise<void>((resolve) => {
    const spy = vi.spyOn(WebSocket.prototype, 'send').mockImplementation(function (this: WebSocket, data) {
      send.call(this, data);
      if (decode(CLIENT_MESSAGE, data as Uint8Array)?.type !== 'deleteBlobs') return;
      spy.mockRestore();
      ana.setNetwork(false);
      resolve();
    });
  });
  eraseDeletedText(open.doc, ana.services.now());
  await dropped;
  ana.setNetwork(true);
  await eventually(blobs).toEqual([]);
});

test('a newcomer downloads a deleted picture only once a text shows it again', async () => {
  const { ana, ben, id, open, invite } = await startTeam();
  const { doc } = open;
  const block = present(addBlock(doc, newId, addDay(doc, newId, { date: date('2030-01-08') }), {}));
  const item = present(addItem(doc, newId, block, { title: 'Roof' }));
  // Smaller files come first, so the deleted one would be here before the other.
  const [deleted, shown] = [await picture(ana, open, item, 'x'), await picture(ana, open, item, 'the roof')];
  append(doc, item, shown, deleted);
  deleteLast(doc, item, 1);
  await eventually(async () =>
    withLog(await targetOf(ana, invite, invite), (log) => orThrow(log.requests.listBlobs(''))),
  ).toHaveLength(4);
  await ana.synced(id);
  await ben.join(invite);
  await arrived(ben, id);
  const { files } = await ben.open(id);
  const bySize = readMeeting(doc).attachments.toSorted((a, b) => Number(a.size) - Number(b.size));
  const states = () => bySize.map(({ sha256 }) => files.states.getState().get(present(sha256)));
  await eventually(() => states()[1]?.here).toBe(true);
  expect(states()[0]).toMatchObject({ here: false, fetched: null });
  append(doc, item, deleted);
  await eventually(() => states()[0]?.here).toBe(true);
});
