// @vitest-environment happy-dom
// What people are used to from Google Docs and Word in lists, tables and headings. "^" is typed last, and shows the caret.
import { describe, expect, test } from 'vitest';
import { toggleNumbering } from '../../../../renderer/editor/nodes/renumber.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';

type Case = readonly [name: string, act: (peer: Peer) => unknown, outline: string];

const shown = (peer: Peer) => peer.outline.join('¶');

function check(start: () => Peer, cases: readonly Case[]) {
  test.each(cases)('%s', (_, act, outline) => {
    const peer = start();
    act(peer);
    expect(shown(peer.type('^'))).toBe(outline);
    expectShown(peer);
  });
}

const open = (...lines: string[]) => new Peer(startWith(lines), 1);
const points = () => open('1 a', '1 b', '1 c', '1 d');
const withRemark = () => points().after('b').press('Enter', 'Enter').type('x');
const renumber = (peer: Peer) => peer.editor.commands.command(toggleNumbering);

function paste(peer: Peer, text: string) {
  peer.clipboard.setData('text/plain', text);
  peer.clip('paste');
}

describe('in a numbered list', () => {
  check(points, [
    ['Enter twice', (p) => p.after('b').press('Enter', 'Enter'), '1 a¶2 b¶^¶3 c¶4 d'],
    ['Backspace at the start', (p) => p.before('c').press('Backspace'), '1 a¶2 b¶^c¶3 d'],
    ['Backspace at the first', (p) => p.before('a').press('Backspace'), '^a¶1 b¶2 c¶3 d'],
    ['Shift Tab', (p) => p.before('b').press('Shift-Tab'), '1 a¶^b¶2 c¶3 d'],
    ['Tab', (p) => p.before('b').press('Tab'), '1 a¶  1 ^b¶2 c¶3 d'],
    [
      '"- " in a new sub-point',
      (p) => p.after('d').press('Enter', 'Tab').type('- '),
      '1 a¶2 b¶3 c¶4 d¶  - ^',
    ],
    ['"- " in a new point', (p) => p.after('b').press('Enter').type('- '), '1 a¶2 b¶- ^¶3 c¶4 d'],
    ['a heading', (p) => p.before('c').editor.commands.setHeading({ level: 1 }), '1 a¶2 b¶# ^c¶3 d'],
    ['a decision', (p) => p.before('c').type('d: '), '1 a¶2 b¶! ^c¶3 d'],
    ['pasted lines', (p) => paste(p.after('c').press('Enter'), 'k\nl'), '1 a¶2 b¶3 c¶4 k¶5 l^¶6 d'],
    ['lines pasted into words', (p) => paste(p.before('d'), 'k\nl'), '1 a¶2 b¶3 c¶4 k¶5 l^d'],
    ['Restart numbering', (p) => renumber(p.before('c')), '1 a¶2 b¶1 ^c¶2 d'],
    ['Continue numbering', (p) => renumber(p.before('c')) && renumber(p), '1 a¶2 b¶3 ^c¶4 d'],
  ]);
});

describe('in a numbered list with a remark', () => {
  check(withRemark, [
    ['a new point', (p) => p.after('a').press('Enter'), '1 a¶2 ^¶3 b¶x¶4 c¶5 d'],
    ['a nested point', (p) => p.before('b').press('Tab'), '1 a¶  1 ^b¶x¶2 c¶3 d'],
    ['nesting below it', (p) => p.before('d').press('Tab'), '1 a¶2 b¶x¶3 c¶  1 ^d'],
    [
      'no points above',
      (p) => p.before('b').press('Shift-Tab').before('a').press('Shift-Tab'),
      '^a¶b¶x¶1 c¶2 d',
    ],
    ['a point moved over it', (p) => p.before('b').press('Alt-Shift-ArrowDown'), '1 a¶x¶2 ^b¶3 c¶4 d'],
    ['the remark moved', (p) => p.press('Alt-Shift-ArrowUp'), '1 a¶x^¶2 b¶3 c¶4 d'],
    [
      'one list again',
      (p) => p.press('Backspace', 'Backspace').before('c').press('Tab'),
      '1 a¶2 b¶  1 ^c¶3 d',
    ],
    [
      'Restart numbering',
      (p) => renumber(p.before('c')) && p.after('a').press('Enter'),
      '1 a¶2 ^¶3 b¶x¶1 c¶2 d',
    ],
    [
      'a new list',
      (p) => p.after('d').press('Enter', 'Enter').type('y').press('Enter').type('1. '),
      '1 a¶2 b¶x¶3 c¶4 d¶y¶1 ^',
    ],
  ]);

  test('points that two people add at once all count, also for a reader', () => {
    const { saved } = withRemark();
    const [one, other] = [new Peer(saved, 2), new Peer(saved, 3)];
    one.after('a').press('Enter').type('k');
    other.after('b').press('Enter').type('l');
    sync(one, other);
    expect(shown(new Peer(one.saved, 4))).toBe('1 a¶2 k¶3 b¶4 l¶x¶5 c¶6 d');
    expectShown(other);
  });

  test('numbers go on after a line that is moved in among them', () => {
    expect(shown(open('1 a', '1 b', '! c').before('c').press('Alt-Shift-ArrowUp'))).toBe('1 a¶! c¶2 b');
    expect(shown(open('! c', '1 a', '1 b').before('c').press('Alt-Shift-ArrowDown'))).toBe('1 a¶! c¶2 b');
  });

  test('a separate list keeps its numbers when its first point moves or goes', () => {
    const peer = open('1 a', 'x', '1 b', '1 c').before('c').press('Alt-Shift-ArrowUp');
    expect(shown(peer)).toBe('1 a¶x¶1 c¶2 b');
    expect(shown(peer.before('c').press('Backspace'))).toBe('1 a¶x¶c¶1 b');
  });
});

describe('in an outline', () => {
  check(
    () => open('x', '- a', '  - b', '    - c', '  - d'),
    [
      ['Delete above it', (p) => p.after('x').press('Delete'), 'x^a¶- b¶  - c¶- d'],
      ['Delete above a nested bullet', (p) => p.after('a').press('Delete'), 'x¶- a^b¶  - c¶  - d'],
      ['Enter twice above one', (p) => p.after('b').press('Enter', 'Enter'), 'x¶- a¶  - b¶- ^¶  - c¶  - d'],
      [
        '"1. " in a new bullet',
        (p) => p.after('d').press('Enter').type('1. '),
        'x¶- a¶  - b¶    - c¶  - d¶  1 ^',
      ],
      [
        'a date in one',
        (p) => p.after('d').press('Enter').type('1. Mai '),
        'x¶- a¶  - b¶    - c¶  - d¶  - 1. Mai ^',
      ],
      ['"• "', (p) => p.before('x').type('• '), '- ^x¶- a¶  - b¶    - c¶  - d'],
      ['"1) "', (p) => p.before('x').type('1) '), '1 ^x¶- a¶  - b¶    - c¶  - d'],
    ],
  );
});

describe('at a table', () => {
  const table = () => {
    const peer = open('a', 'z').after('a');
    peer.editor.commands.insertTable();
    return peer.type('k').press('Tab').type('l');
  };
  check(table, [
    ['Backspace below it', (p) => p.before('z').press('Backspace', 'Backspace'), 'a¶|k|l||¶||||¶|||^|¶z'],
    ['Delete above it', (p) => p.after('a').press('Delete', 'Delete'), 'a^¶|k|l||¶||||¶||||¶z'],
    ['Delete in an empty line above', (p) => p.after('a').press('Enter', 'Delete'), 'a¶|^k|l||¶||||¶||||¶z'],
    ['Backspace at the start of a cell', (p) => p.before('l').press('Backspace'), 'a¶|k|^l||¶||||¶||||¶z'],
    ['Shift Tab selects the cell', (p) => p.press('Shift-Tab'), 'a¶|^|l||¶||||¶||||¶z'],
    ['Enter', (p) => p.press('Enter'), 'a¶|k|l/^||¶||||¶||||¶z'],
  ]);
});

test.each([
  ['text/plain', '1. k\n   a. l\n   b. m\n2. n'],
  ['text/plain', '1. k\na) l\nb) m\n2. n'],
  ['text/html', '<ol><li>k<ol type="a"><li>l</li><li>m</li></ol></li><li>n</li></ol>'],
])('lettered sub-points keep their letters when pasted: %s %j', (type, data) => {
  const peer = open('');
  peer.clipboard.setData(type, data);
  expect(shown(peer.clip('paste'))).toMatch(/^1 k¶ {2}a[.)] l¶ {2}b[.)] m¶2 n$/);
});

describe('from cell to cell', () => {
  const column = () => {
    const peer = open('');
    paste(peer, 'a\tb\tc\nd\te\tf\ng\th\ti');
    return peer.selectRange(peer.find('b'), peer.find('h'));
  };
  check(column, [
    ['typing', () => {}, '|a|^|c|¶|d||f|¶|g||i|¶'],
    ['Delete', (p) => p.press('Delete'), '|a|^|c|¶|d||f|¶|g||i|¶'],
    ['Enter', (p) => p.press('Enter'), '|a|/^|c|¶|d||f|¶|g||i|¶'],
    ['up and to the right', (p) => p.selectRange(p.find('d'), p.find('b')), '|^||c|¶|||f|¶|g|h|i|¶'],
    ['cut and paste replaces', (p) => p.clip('cut').after('c').clip('paste'), '|a||^b|¶|d||e|¶|g||h|¶'],
  ]);

  test('the rectangle is copied and formatted', () => {
    const peer = column().clip('copy');
    expect(peer.clipboard.getData('text/plain')).toBe('b\ne\nh');
    peer.editor.commands.toggleBold();
    expect([...peer.editor.view.dom.querySelectorAll('strong')].map((b) => b.textContent)).toEqual([
      ...'beh',
    ]);
  });
});

describe('at a heading', () => {
  check(
    () => open('x', 'ab').before('ab').type('# '),
    [
      ['Enter at its end', (p) => p.after('b').press('Enter'), 'x¶# ab¶^'],
      ['Enter at its start', (p) => p.press('Enter'), 'x¶¶# ^ab'],
      ['Backspace below an empty line', (p) => p.press('Enter', 'Backspace'), 'x¶# ^ab'],
      ['pasted lines', (p) => paste(p.after('b'), 'k\nl'), 'x¶# abk¶l^'],
    ],
  );
});
