// Words written in a closed session are never encrypted under a key that a link to the meeting or its series gives.
// Every encryption on every device is recorded, which covers the relay's records, its history, files and presence.

import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { beforeEach, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { readMemories } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { keepFiles } from '../../../../renderer/session/meeting/files/attach-files.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { blobNamesOf } from '../../../../renderer/sync/relay/blob-names.ts';
import { decrypt } from '../../../../renderer/sync/relay/cipher.ts';
import { openRoom } from '../../../../renderer/sync/relay/closed-entries.ts';
import { relayKeysOf, rosterKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { orThrow, withLog } from '../../../../renderer/sync/relay/room-admin.ts';
import { accessForMeeting } from '../../../../renderer/sync/relay/series-entry.ts';
import { readSigned } from '../../../../shared/doc/closed/closed-items.ts';
import { appendAction } from '../../../../shared/doc/commands/append-action.ts';
import { addReply, commentOnPassage } from '../../../../shared/doc/commands/comments.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { addProposal, mergeProposal } from '../../../../shared/doc/commands/proposals.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { selectWords } from '../../../../shared/doc/comments/anchors.ts';
import { readThreads } from '../../../../shared/doc/comments/read-threads.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { parseEntry } from '../../../../shared/domain/closed/entries.ts';
import type { ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import type { Invite, RoomAccess } from '../../../../shared/invite/invite.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import { newId, present, type } from '../../../shared/doc/peers.ts';
import { type Device, eventually, startDevice, startServer, without } from '../access/team.ts';
import { arrived, MEETING, memberOf, SERIES, targetOf } from '../access/weekly-team.ts';
import { NEWS, rewrite } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import {
  boardRecord,
  closedOn,
  closeFor,
  done,
  idsOf,
  note,
  onDisk,
  PAY,
  plantedIn,
  readersOf,
  readOn,
  sessionOf,
  shownIn,
  startBoard,
  stateOf,
  storedIn,
} from './board.ts';

const encrypted = vi.hoisted(() => [] as { key: string; plain: Uint8Array }[]);

vi.mock('../../../../renderer/sync/relay/cipher.ts', async (original) => {
  const cipher = await original<typeof import('../../../../renderer/sync/relay/cipher.ts')>();
  const encrypt: typeof cipher.encrypt = (key, context, plain, mark) => {
    encrypted.push({ key: key.join(), plain });
    return cipher.encrypt(key, context, plain, mark);
  };
  return { ...cipher, encrypt };
});

vi.setConfig({ testTimeout: 180_000 });
beforeEach(() => {
  testPage();
  encrypted.length = 0;
});

/** What was ever encrypted under a key that the device has, can unseal, or can derive for these meetings. */
async function readableBy(device: Device, ids: readonly MeetingId[], more: readonly RoomAccess[] = []) {
  const invites = [...(await readMemories(device.library)).values()].flatMap(
    ({ room }) => room?.invite ?? [],
  );
  const series = invites.flatMap((invite) => invite.series ?? []);
  const signed = await Promise.all(
    invites.map(({ meeting }) => device.library.readWith(meeting, readSigned).catch(() => [])),
  );
  const entries = signed.flat().flatMap(([, json]) => parseEntry(json) ?? []);
  const rooms = [
    ...[...invites, ...series, ...more],
    ...series.flatMap((access) => (access.writeKey ? [] : ids.map((id) => accessForMeeting(access, id)))),
    ...entries.flatMap(({ room }) => openRoom(entries, room, [device.hub.device])?.access ?? []),
  ];
  const keys = rooms
    .flatMap((access) => [relayKeysOf(access), rosterKeysOf(access)])
    .flatMap((each) => [each.contentKey.join(), blobNamesOf(each).key.join()]);
  return plantedIn(encrypted.filter(({ key }) => keys.includes(key)));
}

/** The records and files that the relay gives to whoever has the link now. */
async function onRelay(device: Device, invite: Invite, pattern?: RegExp): Promise<readonly string[]> {
  return withLog(await targetOf(device, invite, invite), async ({ keys, requests }, entries) => {
    const names = await orThrow(requests.listBlobs(''));
    const read = async (name: string) => {
      const reply = await requests.getBlob(name);
      return reply.ok && decrypt(blobNamesOf(keys).key, name, reply.value);
    };
    return plantedIn([entries, await Promise.all(names.map(read))], pattern);
  });
}

const BEFORE = [
  'Comment',
  'FileName',
  'Minutes',
  'Person',
  'Prep',
  'Proposal',
  'Remark',
  'Reply',
  'Task',
  'Ticket',
  'Title',
].map((kind) => `zq${kind}`);

async function plant({ services }: Device, open: OpenMeeting): Promise<void> {
  const { doc } = open;
  const by = { by: 'Ana', at: services.now() };
  editItem(doc, PAY, { presenterNote: 'zqRemark', tickets: ['zqTicket'] });
  type(itemText(doc, PAY, 'prep'), 'zqPrep');
  note(open, 'zqDeleted');
  rewrite(doc, PAY, () => []);
  note(open, 'zqMinutes are kept');
  const passage = present(selectWords(present(itemText(doc, PAY, 'minutes')), [[0, 0, 9]]));
  addReply(doc, newId, commentOnPassage(doc, newId, passage, { ...by, text: 'zqComment' }), {
    ...by,
    text: 'zqReply',
  });
  const assignees = [addPerson(doc, newId, { name: 'zqPerson', kind: 'named' })];
  appendAction(doc, newId, PAY, { text: 'zqTask', assignees, due: null });
  mergeProposal(doc, addProposal(doc, newId, { title: 'zqProposal' }), PAY);
  await keepFiles(open, services, [new File(['zqFileBytes'], 'zqFileName.pdf')], PAY);
  const talk = 'WEBVTT\n\n00:00:01.000 --> 00:00:04.000\n<v Ana>zqTalk\n';
  await keepFiles(open, services, [new File([talk], 'call.vtt')], null);
  note(open, 'Everybody reads this', NEWS);
  const options = defaultPublishOptions('minutes', services.now());
  publishMinutes(doc, newId, freezeVersion(readRecord(doc), { by: 'Ana', options }));
}

test('D190: nobody but the ticked people finds a word of a closed item, whatever link they have', async () => {
  const [server, ana] = [await startServer(), await startDevice('Ana')];
  const id = await ana.library.create((doc) => writeRecord(doc, boardRecord()));
  const open = await ana.open(id);
  await setRepeat(ana.services, open, parseRecurrence('2030-01-01/weekly/1'), new Set([NEWS]));
  await open.sync.share([server.address]);
  const link = await open.sync.inviteFor(SERIES);
  const admit = async (name: string, invite: Invite): Promise<Device> => {
    const device = await startDevice(name);
    await device.join(invite);
    await Promise.all([arrived(device, id), memberOf(ana, id, name)]);
    return device;
  };
  const [ben, ...outsiders] = await Promise.all([
    admit('Ben', link),
    admit('Cy', link),
    admit('Gus', await open.sync.inviteFor(MEETING)),
    admit('Sam', link),
    admit('Vi', await open.sync.inviteFor({ role: 'view', scope: 'meeting' })),
  ]);
  await plant(ana, open);
  await eventually(() => onRelay(ana, link)).toEqual(
    [...BEFORE, 'zqDeleted', 'zqFileBytes', 'zqTalk'].sort(),
  );
  const doubts = (await open.closed.candidates()).map(({ name, doubt }) => `${name} ${doubt}`).sort();
  expect(doubts).toEqual(['Ana null', 'Ben null', 'Cy null', 'Gus guest', 'Sam unlisted', 'Vi viewer']);
  expect(await open.closed.preview(PAY)).toMatchObject({
    refusal: null,
    hasWords: true,
    versions: 1,
    files: ['zqFileName.pdf', 'call.vtt'],
  });
  expect(await open.closed.close(PAY, [])).toEqual({ ok: false, error: 'published' });

  const session = await closeFor(open, ['Ben']);
  expect([shownIn(session), storedIn(open)]).toEqual([BEFORE, []]);
  expect(readThreads(session.doc).map(({ passage }) => passage?.words)).toEqual(['zqMinutes']);
  expect(agendaItems(readRecord(open.doc).days).find((each) => each.id === PAY)).toMatchObject({
    title: 'Closed session',
    duration: '20',
    confidential: true,
  });
  note(session, 'zqAfter');
  session.sync.setPlace({ view: 'zqAfter', item: PAY });
  await keepFiles(session, ana.services, [new File(['zqSecond'], 'zqThird.pdf')], PAY);
  const late = await keepFiles(
    open,
    ana.services,
    [new File(['WEBVTT\n\n00:01.000 --> 00:02.000\nzqLate\n'], 'more.vtt')],
    null,
  );
  expect([late.files.length, late.problems.length]).toEqual([0, 1]);

  const all = [...BEFORE, 'zqAfter', 'zqThird'].sort();
  await eventually(() => readOn(ben, id)).toEqual(all);
  await eventually(() => onDisk(ben)).toEqual([...all, 'zqFileBytes', 'zqSecond', 'zqTalk'].sort());
  expect(await readableBy(ben, [])).toEqual(expect.arrayContaining(['zqAfter', 'zqSecond', 'zqThird']));
  await eventually(() => onRelay(ana, link)).toEqual([]);
  const newcomer = await admit('Nia', link);
  for (const device of [...outsiders, newcomer]) {
    const theirs = await device.open(id);
    await eventually(() => [stateOf(theirs)?.status, readersOf(theirs), storedIn(theirs)]).toEqual([
      'outsider',
      ['Ana Ben'],
      [],
    ]);
    expect(JSON.stringify(readRecord(theirs.doc))).toContain('Everybody reads this');
    const found = [...(await readableBy(device, [id, session.id])), ...(await onDisk(device))];
    expect(found.filter((word) => ['zqAfter', 'zqSecond', 'zqThird', 'zqLate'].includes(word))).toEqual([]);
    expect(await closedOn(device, id)).toEqual([]);
  }
  expect(await onDisk(newcomer)).toEqual([]);
});

test('an item of a meeting that 0.9.0 stored and published is closed before any link exists, and no key ever covers its words', async () => {
  const files = unzipSync(
    readFileSync(new URL('../../../fixtures/released-37cee029/week-1.quorum', import.meta.url)),
  );
  const entry = (prefix: string) =>
    present(Object.entries(files).find(([name]) => name.startsWith(prefix)))[1];
  const [server, ana, cy] = [await startServer(), await startDevice('Ana'), await startDevice('Cy')];
  const [fees, words] = ['OJ4ovQtywXrkWV_R2f79Mw' as ItemId, /season ticket|fee stays|IHDR/g];
  const id = await ana.library.create((doc) => Y.applyUpdate(doc, entry('history/')));
  await ana.library.shelf(id).put(new Uint8Array(entry('attachments/')), 'image/png');
  const open = await ana.open(id);
  editItem(open.doc, fees, { confidential: true });
  expect(open.closed.store.getState().unanswered).toEqual([fees]);
  const session = await closeFor(open, [], fees);
  expect(open.closed.store.getState().unanswered).toEqual([]);
  expect(storedIn(session, words)).toEqual(['fee stays', 'season ticket']);
  const invite = await open.sync.share([server.address]);
  await cy.join(invite);
  await eventually(() => onDisk(cy, /barge/g)).toEqual(['barge']);
  await eventually(() => plantedIn(encrypted, words)).toEqual(['IHDR', 'fee stays', 'season ticket']);
  const keys = [relayKeysOf(invite).contentKey.join(), blobNamesOf(relayKeysOf(invite)).key.join()];
  expect(
    plantedIn(
      encrypted.filter(({ key }) => keys.includes(key)),
      words,
    ),
  ).toEqual([]);
  expect(await onDisk(cy, words)).toEqual([]);
});

test('D192: a reader who is taken off the session gets nothing more, and neither does its founder once he has lost the meeting', async () => {
  const { ana, id, open, others } = await startBoard(['Ben', 'Cy']);
  const [ben, cy] = others;
  const his = await ben.open(id);
  await Promise.all(['Ana', 'Cy'].map((name) => memberOf(ben, id, name)));
  const session = await closeFor(his, ['Ana', 'Cy']);
  await eventually(() => readOn(cy, id)).toEqual(['zqTitle']);
  const held = await Promise.all(
    [ben, cy].map(async (device) => present(await device.room(session.id)).invite),
  );

  const hers = await sessionOf(open);
  await done(open.closed.remove(session.id, await idsOf(open, 'Cy')));
  note(hers, 'zqSecond');
  await eventually(() => shownIn(session)).toEqual(['zqSecond', 'zqTitle']);
  await eventually(async () => (await cy.room(session.id))?.ended).toBe('removed');
  expect(await readableBy(cy, [], held)).toEqual(['zqTitle']);

  await open.sync.changeAccess(without(await memberOf(ana, id, 'Ben')));
  await eventually(() => readersOf(open)).toEqual(['Ana']);
  note(hers, 'zqThird');
  await eventually(() => plantedIn(encrypted)).toContain('zqThird');
  expect(await readableBy(ben, [], held)).toEqual(['zqSecond', 'zqTitle']);
});
