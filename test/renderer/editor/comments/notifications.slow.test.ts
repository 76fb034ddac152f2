// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { addReply, markThread } from '../../../../shared/doc/commands/comments.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import { mentionsIn, typedMention } from '../../../../shared/domain/comments/mentions.ts';
import { reasonOf } from '../../../../shared/domain/comments/notifications.ts';
import type { MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import { newId } from '../../../shared/doc/peers.ts';
import { Peer, startWith } from '../merge/peer.ts';
import { comment, signed } from './steps.ts';

const PEOPLE = ['Ana', 'Ana Lind', 'Ben', 'Cy'].map((name) => ({ id: name as PersonId, name }));

test.each([
  ['@Ana Lind, is it?', ['Ana Lind']],
  ['@ana and @Ben. @Ana?', ['Ana', 'Ben']],
  ['@Anabel, me@Ben.example, @', []],
])('"%s" mentions %j', (text, ids) => {
  expect(mentionsIn(text, PEOPLE)).toEqual(ids);
});

test('people are offered while a name is typed, and not within an address', () => {
  expect(['Ask @', 'Ask @Ana L', 'me@be', '@Ana Lind is'].map(typedMention)).toEqual([
    '',
    'Ana L',
    null,
    null,
  ]);
});

test('mentions and replies reach the others in a thread until it is resolved', () => {
  const peer = new Peer(startWith(['We pay 4000.']), 1);
  const id = comment(peer.select('4000'));
  const say = (author: string, text: string) =>
    addReply(peer.doc, newId, id, {
      ...signed(peer),
      author: author as PersonId,
      text,
      mentions: mentionsIn(text, PEOPLE),
    });
  const shownTo = (me: string) =>
    (readRegister('m' as MeetingId, peer.doc).comments ?? []).flatMap((line) => {
      const reason = reasonOf(line, (ids) => ids.includes(me as PersonId));
      return reason ? `${reason}: ${line.text}` : [];
    });
  say('Ana', '@Ben?');
  say('Ben', 'Yes');
  say('Ana', 'Thanks');
  expect(['Ana', 'Ben', 'Cy'].map(shownTo)).toEqual([
    ['reply: Yes'],
    ['mention: @Ben?', 'reply: Thanks'],
    [],
  ]);
  markThread(peer.doc, newId, id, 'resolve', signed(peer));
  expect(shownTo('Ben')).toEqual([]);
});
