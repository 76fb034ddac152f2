// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { purgeExpired } from '../../../../renderer/session/meeting/text/deleted-text.ts';
import { copyMeeting } from '../../../../shared/doc/copy-meeting.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { Peer, startWith, sync } from './peer.ts';

const holds = (doc: Y.Doc, words: string) => Buffer.from(Y.encodeStateAsUpdate(doc)).includes(words);

test.each([1, 2] as const)(
  'a purge takes deleted text of schema %i out of the bytes, and ends undo there',
  (schema) => {
    const peer = new Peer(startWith(['the secret plan'], schema), 1).select('secret').type('open');
    expect(holds(peer.doc, 'ecret')).toBe(true);
    purgeDeletedText(peer.doc);
    expect(holds(peer.doc, 'ecret')).toBe(false);
    peer.editor.commands.undo();
    expect(peer.after('open').type('ed').outline).toEqual(['the opened plan']);
  },
);

test('a copy of a meeting has no deleted text', () => {
  const copy = new Y.Doc();
  copyMeeting(
    new Peer(startWith(['the secret plan']), 1).select('secret').press('Backspace').doc,
    copy,
    0 as never,
  );
  expect([holds(copy, 'plan'), holds(copy, 'secret')]).toEqual([true, false]);
});

test('an open conflict keeps its readings', () => {
  const start = startWith(['pay 40000']);
  const [a, b] = [new Peer(start, 1).select('40000').type('1'), new Peer(start, 2).select('40000').type('2')];
  sync(a, b);
  purgeDeletedText(a.doc);
  expect(findFindings(a.text)).toHaveLength(1);
});

test('a deletion is purged 30 days after this device noted it', async () => {
  const kept = new Map();
  const settings = {
    get: async (key: string) => kept.get(key),
    put: async (key: string, value: unknown) => void kept.set(key, value),
  };
  const peer = new Peer(startWith(['first and second']), 1).select('first').press('Backspace');
  const openOnDay = async (day: number) => {
    await purgeExpired(settings, { id: 'm' as never, doc: peer.doc, mayEdit: () => true }, day * 86_400_000);
    return ['first', 'second'].filter((word) => holds(peer.doc, word));
  };
  await openOnDay(0);
  peer.select('second').press('Backspace');
  expect([await openOnDay(29), await openOnDay(30), await openOnDay(60)]).toEqual([
    ['first', 'second'],
    ['second'],
    [],
  ]);
});
