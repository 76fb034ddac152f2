// @vitest-environment happy-dom
// Concurrent edits whose exact result is known, with either person winning ties, on texts of both schemas.
import { describe, expect, test } from 'vitest';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { TABLE_ACTS } from '../../../../renderer/editor/table/tables.ts';
import { editAction, noteProgress } from '../../../../shared/doc/commands/actions.ts';
import { noteWriter } from '../../../../shared/doc/writers.ts';
import { Peer, startWith, sync } from './peer.ts';

type Act = (peer: Peer) => unknown;

const decide: Act = (peer) => peer.before('Budget').editor.commands.convertLine('decision');
const number: Act = (peer) => peer.before('one').editor.commands.toggleOrderedList();
const replace = (old: string, words: string) => (peer: Peer) => peer.select(old).type(words);
const remove = (words: string) => (peer: Peer) => peer.select(words).press('Backspace');
const add = (after: string, words: string) => (peer: Peer) => peer.after(after).type(words);
const removeLine = (words: string) => (peer: Peer) => deleteLines(peer.before(words).editor);
const moveTwo: Act = (peer) =>
  peer.select('two words').clip('cut').press('Backspace').after('three').press('Enter').clip('paste');

const CLEAN: readonly [name: string, start: string[], a: Act, b: Act, merged: string[]][] = [
  [
    'a deletion in a converted line',
    ['Budget was not approved'],
    remove('not '),
    decide,
    ['! Budget was approved'],
  ],
  [
    'a new figure in a converted line',
    ['- Budget 40000'],
    replace('40000', '25000'),
    decide,
    ['! Budget 25000'],
  ],
  ['a typed prefix', ['Go on'], remove(' on'), (b) => b.before('Go').type('d: '), ['! Go']],
  [
    'bullets in a list being numbered',
    ['- one', '- two'],
    (a) => a.after('one').press('Enter').type('x'),
    number,
    ['1 one', '2 x', '3 two'],
  ],
  ['an emptied bullet', ['- one', '- two'], remove('two'), number, ['1 one', '2 ']],
  [
    'typing at the end of a split line',
    ['left right'],
    add('right', ' more'),
    (b) => b.before('right').press('Enter'),
    ['left ', 'right more'],
  ],
  [
    'typing at the end, and a line below',
    ['one'],
    add('one', ' more'),
    (b) => b.after('one').press('Enter').type('two'),
    ['one more', 'two'],
  ],
  [
    'typing in a joined line',
    ['It ', 'is cold'],
    add('cold', ' now'),
    (b) => b.before('is').press('Backspace'),
    ['It is cold now'],
  ],
  [
    'words on both sides of a replacement',
    ['pay 40000'],
    replace('40000', '25000'),
    (b) => add('pay ', 'only ')(add('40000', ' euros')(b)),
    ['pay only 25000 euros'],
  ],
  [
    'neighbouring words',
    ['on Monday morning'],
    replace('Monday', 'Friday'),
    replace('morning', 'evening'),
    ['on Friday evening'],
  ],
  [
    'an action made of a line being joined',
    ['one', 'two'],
    (a) => a.before('two').type('a: '),
    (b) => b.before('two').press('Backspace'),
    ['one', '@ two'],
  ],
  [
    'Delete at the end of a nested list',
    ['- one', '  - sub', 'two words here'],
    (a) => a.after('sub').press('Delete'),
    add('two', '!'),
    ['- one', '  - subtwo! words here'],
  ],
  [
    'a word moved out of a nested bullet',
    ['- one', '  - big sub', 'the end'],
    (a) => a.select('big ').clip('cut').before('end').clip('paste'),
    add('end', '!'),
    ['- one', '  - sub', 'the big end!'],
  ],
  ['the same deletion', ['was not so'], remove('not '), remove('not '), ['was so']],
  [
    'one emoji for its neighbour',
    ['ok 😀'],
    (a) => a.select('😀').editor.commands.insertContent('😁'),
    add('ok', '!'),
    ['ok! 😁'],
  ],
  [
    'a bullet under a moved branch',
    ['- one', '- two', '  - sub'],
    (a) => add('sub', '!')(a).press('Enter').type('new'),
    (b) => b.before('two').press('Alt-Shift-ArrowUp'),
    ['- two', '  - sub!', '  - new', '- one'],
  ],
  [
    'edits in a line that is cut and pasted',
    ['one', 'two words', 'three'],
    replace('words', 'figures'),
    moveTwo,
    ['one', 'three', 'two figures'],
  ],
  ['the same cut and paste', ['one', 'two words', 'three'], moveTwo, moveTwo, ['one', 'three', 'two words']],
  [
    'an action under a deleted bullet',
    ['- one', '- two'],
    (a) => a.after('two').press('Enter', 'Tab').type('a: call'),
    removeLine('two'),
    ['- one', '@ call'],
  ],
  [
    'a note on a moved action',
    ['one', '@ call'],
    (a) => noteProgress(a.doc, a.item, 'call' as never, { date: null, by: null, text: 'rang' } as never),
    (b) => b.before('call').press('Alt-Shift-ArrowUp'),
    ['@ call', '+ rang', 'one'],
  ],
];

const CONFLICTS: readonly [name: string, line: string, a: Act, b: Act][] = [
  ['one figure', 'pay 40000 now', replace('40000', '25000'), replace('40000', '30000')],
  [
    'different digits of a figure',
    'pay 40000 now',
    (a) => a.after('40').press('Backspace').type('5'),
    replace('4', '3'),
  ],
  [
    'overlapping phrases',
    'on Monday morning then',
    replace('Monday morning', 'Tuesday'),
    replace('morning', 'late evening'),
  ],
  [
    'a word retyped and deleted',
    'it is red here',
    (a) => a.after('red').press('Backspace', 'Backspace', 'Backspace').type('blue'),
    remove('red '),
  ],
  ['words inside a deleted phrase', 'so we all agree now', add('we ', 'nearly '), remove('we all agree ')],
  ['typing in a deleted line', 'The hall is cold', add('cold', ', 12 degrees'), removeLine('hall')],
  ['typing in an emptied line', 'The hall is cold', add('cold', ' today'), remove('The hall is cold')],
];

describe.each([
  [2, 1, 2],
  [2, 2, 1],
  [1, 1, 2],
  [1, 2, 1],
] as const)('schema %i, clients %i and %i', (schema, one, other) => {
  function apart(lines: readonly string[], first: Act, second: Act) {
    const start = startWith(lines, schema);
    const [a, b] = [new Peer(start, one), new Peer(start, other)];
    noteWriter(a.doc, one, { user: 'a', name: 'Anna' });
    noteWriter(b.doc, other, { user: 'b', name: 'Ben' });
    first(a);
    second(b);
    const own = { Anna: a.outline, Ben: b.outline };
    sync(a, b);
    expect(a.content).toEqual(b.content);
    return { a, b, own };
  }

  function choose(peer: Peer, name: string) {
    const { versions = [], choices = [] } = findFindings(peer.text)[0] ?? {};
    const choice =
      versions.find((version) => version.name === name)?.choice ??
      choices.find(({ label }) => label === name);
    if (!choice) throw new Error(`${name} is not offered for ${peer.outline}`);
    peer.doc.transact(choice.apply);
    expect(findFindings(peer.text)).toEqual([]);
    return peer.outline;
  }

  test.each(CLEAN)('D68: %s', (_, lines, first, second, merged) => {
    const { a } = apart(lines, first, second);
    expect(a.outline).toEqual(merged);
    expect(findFindings(a.text)).toEqual([]);
  });

  test.each(['', '- '])('D6: two who type into the empty line "%s" get a line each', (sign) => {
    const { a } = apart(
      [sign],
      (peer) => peer.type('approved today'),
      (peer) => peer.type('Roof repair'),
    );
    expect(a.outline.toSorted()).toEqual([`${sign}Roof repair`, `${sign}approved today`]);
  });

  test('D65: a row and a column added apart fit together', () => {
    const { a, b } = apart(
      [''],
      (peer) => peer.editor.commands.insertTable() && peer.type('A').press('Tab').type('B'),
      () => {},
    );
    const act = (peer: Peer, id: string) => TABLE_ACTS.find((one) => one.id === id)?.run(peer.editor);
    act(a.before('B'), 'row-below');
    act(b.before('A'), 'column-right');
    sync(a.type('b'), b.type('N'));
    expect(a.outline.slice(0, 2)).toEqual(['|A|N|B||', '|||b||']);
  });

  test('the caret follows its words through a split, a conversion and a move', () => {
    const { a, b } = apart(
      ['Budget is fine', 'end'],
      (peer) => peer.after('fine'),
      (peer) => peer.before('is').press('Enter'),
    );
    sync(a.type('!'), b.before('is').type('d: ').press('Alt-Shift-ArrowDown'));
    expect(a.type('?').outline).toEqual(['Budget ', 'end', '! is fine!?']);
  });

  test.each(CONFLICTS)('D69: %s is a conflict, and each reading can be chosen', (_, line, first, second) => {
    const { a, b, own } = apart([line, 'end'], first, second);
    expect([own.Anna, own.Ben]).toContainEqual(a.outline);
    expect(a.marked.join()).toContain('«');
    expect(choose(a, 'Ben')).toEqual(own.Ben);
    expect(choose(b, 'Anna')).toEqual(own.Anna);
    sync(a, b);
    expect([own.Anna, own.Ben].map((lines) => lines.join(''))).toContain(a.outline.join(''));
  });

  test('D69: changing the same words one after the other is no conflict', () => {
    const { a, b } = apart(['pay 40000 now'], replace('40000', '25000'), () => {});
    sync(replace('25', '31')(b), a);
    sync(add('31000', '0')(a), b);
    expect(a.outline).toEqual(['pay 310000 now']);
    expect(findFindings(a.text)).toEqual([]);
  });

  test('near-identical actions are combined with the fields of both, or kept', () => {
    const write =
      (words: string, patch: object): Act =>
      (peer) =>
        editAction(peer.type(`a: ${words}`).doc, peer.item, `id${peer.doc.clientID}-1` as never, patch);
    const { a, b } = apart(
      [''],
      write('Book the room', { due: '2027-01-04' }),
      write('book the big room', { assignees: ['ben'] }),
    );
    expect(choose(b, 'Keep both')).toHaveLength(2);
    expect(choose(a, 'Combine')).toEqual(['@ book the big room']);
    expect(a.content.content[0]).toMatchObject({ attrs: { due: '2027-01-04', assignees: ['ben'] } });
  });
});
