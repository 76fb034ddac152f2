// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { syncKey } from '../../../../renderer/editor/binding/sync-state.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { picker } from '../at-random/hands.ts';
import { COMMANDS, goAnywhere, placesOf } from './commands.ts';
import { closeAll, Peer, startWith, sync } from './peer.ts';

function two(...lines: string[]) {
  const start = startWith(lines);
  return [new Peer(start, 1), new Peer(start, 2)] as const;
}

const takeAll = (peer: Peer, way: 'undo' | 'redo') => {
  while (peer.editor.commands[way]());
};

test('D66: undo takes back a bullet, and not what someone else wrote in it or below it', () => {
  const [a, b] = two('- one');
  a.after('one').press('Enter').type('mine');
  sync(a, b);
  b.after('mine').type(' theirs').press('Enter');
  sync(a, b);
  takeAll(a, 'undo');
  expect(a.outline).toEqual(['- one', '-  theirs', '- ']);
  takeAll(a, 'redo');
  expect(a.outline).toEqual(['- one', '- mine theirs', '- ']);
});

test('D66: a decision that someone else wrote in stays one, with its id', () => {
  const [a, b] = two('one');
  a.after('one').editor.commands.makeLine('decision');
  a.type('mine');
  sync(a, b);
  b.after('mine').type(' theirs');
  sync(a, b);
  takeAll(a, 'undo');
  expect(a.content.content[1]).toMatchObject({
    type: 'decision',
    attrs: { id: 'id1-1' },
    content: [{ text: ' theirs' }],
  });
});

test('D66: a word that two people deleted is back, once, when both have undone that', () => {
  const [a, b] = two('was not approved');
  for (const peer of [a, b]) peer.select('not ').press('Backspace');
  takeAll(a, 'undo');
  sync(a, b);
  expect(a.outline).toEqual(['was approved']);
  takeAll(b, 'undo');
  sync(a, b);
  expect(a.outline).toEqual(['was not approved']);
});

test.each(['two', '- two', '@ two', '! two', ''])(
  'D66: the line "%s" that two people deleted is back only when both have undone that',
  (line) => {
    for (const [schema, first, hasHeard] of [1, 2].flatMap((schema) =>
      [0, 1].flatMap((first) => [true, false].map((hasHeard) => [schema as 1 | 2, first, hasHeard] as const)),
    )) {
      const start = startWith(['one', line, 'End'], schema);
      const [a, b] = [new Peer(start, 1 + first), new Peer(start, 2 - first)];
      for (const peer of [a, b]) deleteLines((line ? peer.before('two') : peer.selectRange(6)).editor);
      if (hasHeard) sync(a, b);
      takeAll(a, 'undo');
      sync(a, b);
      expect(a.marked).toEqual(['one', 'End']);
      takeAll(b, 'undo');
      sync(a, b);
      expect(a.marked).toEqual(['one', line, 'End']);
    }
  },
);

test('D66: a line stays deleted for whoever chose that, when the one who deleted it undoes', () => {
  const [a, b] = two('one', '@ two', 'End');
  deleteLines(a.before('two').editor);
  sync(a, b.after('two').type('s'));
  b.doc.transact(() => findFindings(b.text)[0]?.versions[1]?.choice?.apply(), syncKey);
  sync(a, b);
  takeAll(a, 'undo');
  sync(a, b);
  expect(a.marked).toEqual(['one', 'End']);
});

test('D66: undoing everything leaves all that others wrote, and nothing else', async () => {
  for (let seed = 1; seed <= 15; seed += 1) {
    const pick = picker(seed);
    const [a, b] = two('');
    let theirs = 0;
    for (let i = 0; i < 30; i += 1) {
      const peer = goAnywhere(pick(2) ? a : b, pick);
      if (pick(4) === 0) sync(a, b);
      else if (pick(3) === 0) peer.press('Enter');
      else theirs += Number(peer.type(peer === a ? 'w1 ' : 'w2 ') === b);
      await Promise.resolve();
    }
    sync(a, b);
    takeAll(a, 'undo');
    expect(a.outline.join(''), `Seed ${seed}`).toBe('w2 '.repeat(theirs));
    closeAll();
  }
});

test.each([1, 2] as const)(
  'any edits to a text of schema %i are undone and redone exactly',
  { timeout: 120_000 },
  async (schema) => {
    const commands = Object.entries(COMMANDS).filter(([name]) => !/^(?:un|re)do/.test(name));
    for (let seed = 1; seed <= Number(process.env.QUORUM_MEETINGS ?? 15); seed += 1) {
      const pick = picker(seed);
      const peer = new Peer(startWith(['w1 w2 ', '- w3 w4 ', '- w5 w6 ', '@ w7 w8 '], schema), 1);
      const first = peer.content;
      const log = [`Seed ${seed}`];
      for (let i = 0; i < 10 && placesOf(peer).length > 0; i += 1) {
        const [name, command] = commands[pick(commands.length)] ?? [];
        asOneStep(peer.editor.state, () => command?.run(goAnywhere(peer, pick), () => `w1${i} `, pick));
        log.push(`${name}: ${peer.outline.join('¶')}`);
        await Promise.resolve();
      }
      const last = peer.content;
      for (const [way, expected] of [
        ['undo', first],
        ['redo', last],
        ['undo', first],
      ] as const) {
        takeAll(peer, way);
        log.push(`${way}: ${peer.outline.join('¶')}`);
        expect(peer.content, log.join('\n')).toEqual(expected);
      }
      closeAll();
    }
  },
);
