// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { purgeExpired } from '../../../../renderer/session/meeting/text/deleted-text.ts';
import { doubtedTime } from '../../../../renderer/storage/doubted-time.ts';
import { copyMeeting } from '../../../../shared/doc/copy-meeting.ts';
import { eraseDeletedText, finishErasure } from '../../../../shared/doc/erase.ts';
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
  let today = 0;
  const openOnDay = async (day: number, isJump = false) => {
    while (!isJump && today < day) await doubtedTime(settings, ++today * 86_400_000);
    await purgeExpired(settings, { id: 'm' as never, doc: peer.doc, mayEdit: () => true }, day * 86_400_000);
    return ['first', 'second'].filter((word) => holds(peer.doc, word));
  };
  await openOnDay(0);
  peer.select('second').press('Backspace');
  expect(await openOnDay(400, true)).toEqual(['first', 'second']);
  expect([await openOnDay(29), await openOnDay(30), await openOnDay(60)]).toEqual([
    ['first', 'second'],
    ['second'],
    [],
  ]);
});

test.each([false, true])(
  'words added to a line that was deleted and purged meanwhile stay (joined: %s)',
  (joins) => {
    const start = startWith(['first', 'the secret plan']);
    const [a, b] = [new Peer(start, 1), new Peer(start, 2).after('plan').type(' of mine')];
    a.select('the secret plan').press('Backspace');
    if (joins) a.press('Backspace');
    purgeDeletedText(a.doc);
    sync(a, b);
    expect([a.outline, b.outline]).toEqual([0, 1].map(() => ['first', ' plan of mine']));
    expect([findFindings(a.text).length, holds(a.doc, 'secret')]).toEqual([1, false]);
    const chosen = [0, 1].map((version) => {
      const peer = new Peer(a.saved, 3 + version);
      peer.doc.transact(() => findFindings(peer.text)[0]?.versions[version]?.choice?.apply());
      return [peer.outline.filter(Boolean), findFindings(peer.text).length];
    });
    expect(chosen).toEqual([
      [['first', ' plan of mine'], 0],
      [['first'], 0],
    ]);
  },
);

test.each(['', ' here'])(
  'an erased word that a late edit brings along unseen is erased again (before "%s")',
  (rest) => {
    const a = new Peer(startWith(['pw']), 1).after('pw').type(` hunter2${rest}`);
    const b = new Peer(a.saved, 2).after('hunter2').type(' says Bob');
    a.select('hunter2').press('Backspace');
    eraseDeletedText(a.doc, 1 as never);
    sync(a, b);
    const shown = a.outline;
    expect([shown.join().includes('hunter2'), holds(a.doc, 'hunter2')]).toEqual([false, true]);
    finishErasure(b.doc);
    sync(a, b);
    expect([a.outline, b.outline]).toEqual([shown, shown]);
    expect([shown.join().includes('says Bob'), holds(a.doc, 'hunter2'), holds(b.doc, 'hunter2')]).toEqual([
      true,
      false,
      false,
    ]);
  },
);

type Correction = (peer: Peer) => unknown;
const replace =
  (old: string, by: string): Correction =>
  (peer) =>
    peer.select(old).type(by);

test.each<[string, string, Correction, Correction?]>([
  ['4000', '4000', replace('0', '0')],
  ['4000', '4500', replace('0', '5')],
  ['4000', '5000', replace('4', '5')],
  ['4001', '4002', replace('1', '2')],
  ['4 000', '5 000', replace('4', '5')],
  ['1,500', '1.500', replace(',', '.')],
  ['4001', '4501', replace('0', '5'), replace('1', '2')],
  ['4001', '4701', replace('0', '7'), replace('7', '8')],
])(
  'a deleted line that a late edit brings back has no part of %s, but its purged correction %s',
  (old, figure, correct, again) => {
    for (const isDeletedByThird of [false, true]) {
      const start = startWith([`Pay ${old} by noon`, 'End']);
      const [a, b, c] = [
        new Peer(start, 1).offline(),
        new Peer(start, 2).offline(),
        new Peer(start, 3).offline(),
      ];
      b.after('noon').type(' today');
      correct(a);
      purgeDeletedText(a.doc);
      again?.(a);
      if (isDeletedByThird) sync(a, c);
      deleteLines((isDeletedByThird ? c : a).after('Pay').editor);
      sync(a, c);
      sync(a, b);
      const line = `Pay ${figure} by noon today`;
      expect([a.marked, b.marked]).toEqual([0, 1].map(() => [`«${line}»`, 'End']));
      b.doc.transact(() => findFindings(b.text)[0]?.versions[0]?.choice?.apply());
      sync(a, b);
      expect(a.marked).toEqual([line, 'End']);
    }
  },
);
