// @vitest-environment happy-dom
// What people do to one thread while they cannot see each other.
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { addReply, editComment, markThread } from '../../../../shared/doc/commands/comments.ts';
import { openSuggestions } from '../../../../shared/doc/comments/read-threads.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import { reasonOf } from '../../../../shared/domain/comments/notifications.ts';
import type { CommentId, MeetingId } from '../../../../shared/domain/ids.ts';
import { readMeetingJson } from '../../../../shared/import/meeting-json.ts';
import { writeMeetingJson } from '../../../../shared/publish/write-meeting-json.ts';
import { newId, present } from '../../../shared/doc/peers.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { accept, signed, suggest, threadOf } from './steps.ts';

function suggested() {
  const start = startWith(['We pay 4000.']);
  const [ana, ben] = [new Peer(start, 1), new Peer(start, 2)];
  const id = suggest(ben.select('4000'), '5000');
  sync(ana, ben);
  return { ana, ben, id };
}

const close = (peer: Peer, id: CommentId, action: 'resolve' | 'reject' | 'accept', at = 1) =>
  action === 'accept' ? accept(peer, id, at) : markThread(peer.doc, newId, id, action, signed(peer, at));

const onHome = (peer: Peer) =>
  (readRegister('m' as MeetingId, peer.doc).comments ?? [])
    .filter((line) => reasonOf(line, (ids) => ids.includes(signed(peer).author)))
    .map(({ text }) => text);

test.each(['resolve', 'reject', 'accept'] as const)(
  'D161: a reply that "%s" did not see leaves the thread open and reaches Home, whatever the clocks say',
  (action) => {
    for (const at of [10, 1000]) {
      const { ana, ben, id } = suggested();
      addReply(ben.doc, newId, id, { ...signed(ben, 100), text: 'Wait' });
      close(ana, id, action, at);
      sync(ana, ben);
      expect(threadOf(ana, id)).toMatchObject({ state: 'open', rest: [{ action }, { text: 'Wait' }] });
      expect(onHome(ana)).toEqual(['Wait']);
      expect(openSuggestions(ana.doc)).toHaveLength(action === 'accept' ? 0 : 1);

      const [read, doc] = [readMeetingJson(writeMeetingJson(readRecord(ana.doc))), new Y.Doc()];
      writeRecord(doc, present(read.ok ? read.value : null));
      expect(threadOf({ doc }, id).state).toBe('open');

      close(ana, id, 'resolve');
      expect([threadOf(ana, id).state, onHome(ana)]).toEqual([
        action === 'accept' ? 'accepted' : 'resolved',
        [],
      ]);
    }
  },
);

test('an edit that the resolver did not see leaves it open, and one to a resolved thread does not reopen it', () => {
  const { ana, ben, id } = suggested();
  editComment(ben.doc, id, 'Or rather not', [], { newId, signature: signed(ben) });
  close(ana, id, 'resolve', 1000);
  sync(ana, ben);
  expect(threadOf(ana, id).state).toBe('open');
  close(ana, id, 'resolve');
  editComment(ana.doc, id, 'Or rather not.', [], { newId, signature: signed(ana) });
  expect(threadOf(ana, id).state).toBe('resolved');
});

test('two who resolve it apart agree', () => {
  const { ana, ben, id } = suggested();
  for (const peer of [ana, ben]) close(peer, id, 'resolve');
  sync(ana, ben);
  expect(threadOf(ana, id).state).toBe('resolved');
});

test.each([10, 1000])(
  'accepted by one and rejected by another at %i, it is disputed until resolved',
  (at) => {
    const { ana, ben, id } = suggested();
    accept(ana, id, 100);
    close(ben, id, 'reject', at);
    expect([threadOf(ben, id).state, accept(ben, id)]).toEqual(['rejected', 'gone']);
    sync(ana, ben);
    expect([ben.marked, openSuggestions(ben.doc)]).toEqual([['We pay 5000.'], []]);
    expect(threadOf(ben, id)).toMatchObject({ state: 'open', isAccepted: true, isDisputed: true });
    close(ben, id, 'resolve');
    expect(threadOf(ben, id)).toMatchObject({ state: 'accepted', isDisputed: false });
  },
);

test('a rejection that was reopened is no dispute, and a reply reopens what was accepted', () => {
  const { ana, id } = suggested();
  close(ana, id, 'reject');
  markThread(ana.doc, newId, id, 'reopen', signed(ana));
  accept(ana, id);
  expect(threadOf(ana, id).state).toBe('accepted');
  addReply(ana.doc, newId, id, { ...signed(ana), text: 'Was that right?' });
  expect(threadOf(ana, id)).toMatchObject({ state: 'open', isDisputed: false });
});
