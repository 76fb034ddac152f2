// @vitest-environment happy-dom
// Corrections made apart whose right result is known, with either person winning ties.
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { syncKey } from '../../../../renderer/editor/binding/sync-state.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';

type Act = (peer: Peer) => unknown;

const replace = (old: string, words: string) => (peer: Peer) => peer.select(old).type(words);
const remove = (words: string) => (peer: Peer) => peer.select(words).press('Backspace');
const add = (after: string, words: string) => (peer: Peer) => peer.after(after).type(words);
const purged = (act: Act) => (peer: Peer) => {
  act(peer);
  purgeDeletedText(peer.doc);
};
const erase = (peer: Peer, count: number) => peer.press(...Array(count).fill('Backspace'));
const versionsOf = ({ text }: Peer) =>
  findFindings(text).flatMap(({ versions }) => versions.map(({ parts }) => parts.join('')).sort());

const AGREED: readonly [name: string, start: string, a: Act, b: Act, merged: string][] = [
  ['the same zero', 'Pay 4000', add('4000', '0'), add('4000', '0'), 'Pay 40000'],
  ['a zero in different places', 'Pay 4000', add('4', '0'), add('4000', '0'), 'Pay 40000'],
  [
    'the same figure, typed differently',
    'Pay 1,500',
    replace('1', '2'),
    replace('1,500', '2,500'),
    'Pay 2,500',
  ],
  ['the same word', 'was approved', add('was', ' not'), add('was ', 'not '), 'was not approved'],
  [
    'either of two equal words',
    'on the the roof',
    remove(' the'),
    (b) => erase(b.before('roof'), 4),
    'on the roof',
  ],
  ['the same fix, and more', 'Pay 4000', add('4000', '0 euros'), add('4000', '0'), 'Pay 40000 euros'],
  ['a digit and a word at one place', 'Pay 4000', add('4000', '0'), add('4000', ' euros'), 'Pay 40000 euros'],
  ['the same comma', 'Yes we do', add('Yes', ','), add('Yes', ','), 'Yes, we do'],
  ['the same fix, one purged', 'Pay 1,500', purged(replace('1', '2')), replace('1', '2'), 'Pay 2,500'],
  ['neighbours, one purged', 'was not approved', purged(remove('not ')), replace('v', 'V'), 'was approVed'],
];

const RIVALS: readonly [name: string, start: string, a: Act, b: Act][] = [
  ['different digits', 'Pay 1,500', replace('1', '2'), replace('5', '8')],
  ['a figure with a space in it', 'Pay 1 500 now', replace('1', '2'), replace('5', '8')],
  ['both ends of a word', 'It is approve', add('is ', 'un'), add('approve', 'd')],
  ['a currency and an amount', 'Pay $500', replace('$', '€'), replace('5', '8')],
  ['two figures at one place', 'Pay  euros', add('Pay ', '100'), add('Pay ', '200')],
  ['two answers at one place', 'Due ', add('Due ', 'Monday'), add('Due ', 'Friday')],
  ['two figures after a word', 'Total here', add('Total', ' 12'), add('Total', ' 130')],
  ['two answers at the end', 'Chair:', add(':', ' Ann'), add(':', ' Bob')],
  ['a Japanese word', '予算は承認された', replace('承', '否'), replace('認', '諾')],
  ['a purged figure', 'Pay 40000', purged(replace('40000', '25000')), replace('4', '3')],
  ['both purged', 'Pay 1,500', purged(replace('1', '2')), purged(replace('5', '8'))],
  [
    'a deletion in a line that is cut',
    'was not approved',
    remove('not '),
    (b) => b.select('was not approved').clip('cut'),
  ],
  [
    'a figure in a line that is deleted',
    'Pay 1,500',
    replace('5', '8'),
    (b) => b.select('Pay 1,500').press('Backspace'),
  ],
];

describe.each([
  [2, 1, 2],
  [2, 2, 1],
  [1, 1, 2],
  [1, 2, 1],
] as const)('D69: schema %i, clients %i and %i', (schema, one, other) => {
  function two(...lines: string[]) {
    const start = startWith(lines, schema);
    return [new Peer(start, one).offline(), new Peer(start, other).offline()] as const;
  }

  function meet(a: Peer, b: Peer) {
    sync(a, b);
    expect(a.content).toEqual(b.content);
    for (const peer of [a, b]) expectShown(peer);
    return a.marked;
  }

  function choose(peer: Peer, words: string) {
    const version = findFindings(peer.text)[0]?.versions.find(({ parts }) => parts.join('') === words);
    asOneStep(peer.editor.state, () => peer.doc.transact(() => version?.choice?.apply(), syncKey));
    return peer.marked;
  }

  test.each(AGREED)('%s counts once, and can be edited', (_, line, first, second, merged) => {
    const [a, b] = two(line);
    first(a);
    second(b);
    expect(meet(a, b)).toEqual([merged]);
    b.selectRange(merged.length).press('Backspace').type('X');
    expect(meet(a, b)).toEqual([`${merged.slice(0, -2)}X${merged.slice(-1)}`]);
  });

  test.each(RIVALS)(
    '%s: one version is shown, each can be chosen, and that can be undone',
    (_, line, first, second) => {
      const [a, b] = two(line);
      first(a);
      second(b);
      const own = [...a.outline, ...b.outline];
      const disputed = meet(a, b);
      expect(disputed[0]).toContain('«');
      expect(own).toContain(a.outline[0]);
      expect(versionsOf(a)).toEqual(own.toSorted());
      for (const words of own) {
        expect(choose(a, words)).toEqual([words]);
        expect(meet(a, b)).toEqual([words]);
        a.editor.commands.undo();
        expect(meet(a, b)).toEqual(disputed);
      }
    },
  );

  test('opposite choices made apart are still a conflict, and the same choice is none', () => {
    const [a, b] = two('Pay 1,500');
    replace('1', '2')(a);
    replace('5', '8')(b);
    meet(a, b);
    choose(a, 'Pay 2,500');
    choose(b, 'Pay 1,800');
    meet(a, b);
    expect(versionsOf(a)).toEqual(['Pay 1,800', 'Pay 2,500']);
    for (const peer of [a, b]) choose(peer, 'Pay 2,500');
    expect(meet(a, b)).toEqual(['Pay 2,500']);
  });

  test('two figures for one empty cell are a conflict', () => {
    const [a, b] = two('');
    a.editor.commands.insertTable();
    sync(a.type('Door'), b);
    a.press('Tab').type('250');
    b.after('Door').press('Tab').type('300');
    meet(a, b);
    expect(versionsOf(a)).toEqual(['250', '300']);
  });

  test('a decision that is backspaced away while it is corrected comes back as a decision', () => {
    const [a, b] = two('Keep', '! Pay 4000', 'End');
    erase(a.select('Pay 4000'), 3);
    expect(a.outline).toEqual(['Keep', 'End']);
    replace('4000', '4500')(b);
    expect(meet(a, b)).toEqual(['Keep', '! «Pay 4500»', 'End']);
  });

  test('a raised digit and an added one are a conflict', () => {
    const [a, b] = two('Area 106 m');
    a.select('6').editor.commands.toggleMark('superscript');
    add('106', '0')(b);
    meet(a, b);
    expect(versionsOf(a)).toEqual(['Area 1060 m', 'Area 10⁶ m']);
  });

  test.each([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10])(
    'a sentence stays whole when a merge arrives after %i keys',
    (keys) => {
      for (const [start, theirs] of [
        ['From', ' Ben.'],
        ['From ', 'Ben.'],
        ['From B', 'en and Tom.'],
      ] as const) {
        const [a, b] = two(start);
        add(start, theirs)(b);
        add(start, 'Back again.'.slice(0, keys))(a);
        sync(a, b);
        a.type('Back again.'.slice(keys));
        meet(a, b);
        expect([...a.outline, ...versionsOf(a)].join('\n'), start).toContain('Back again.');
      }
    },
  );

  test('the same new line, typed twice, is shown twice', () => {
    const [a, b] = two('Start');
    for (const peer of [a, b]) peer.after('Start').press('Enter').type('Pay 300');
    expect(meet(a, b)).toEqual(['Start', 'Pay 300', 'Pay 300']);
  });

  test('a phrase does not swallow a word that it begins with', () => {
    const [a, b] = two('It was so');
    add('was ', 'not quite ')(a);
    add('was ', 'not ')(b);
    expect(meet(a, b)[0]).toBeOneOf(['It was not quite not so', 'It was not not quite so']);
  });

  test('a letter typed at a conflict does not discard the other’s phrase', () => {
    const [a, b] = two('Pay soon');
    replace('soon', 'when the roof is done')(a);
    replace('soon', 'in two parts')(b);
    expect(meet(a, b)).toEqual(['Pay «when the roof is done»']);
    a.before('when').type('only ');
    expect(meet(a, b)).toEqual(['Pay only when the roof is done in two parts ']);
  });

  test('the same new phrase, typed twice, is shown twice', () => {
    const [a, b] = two('Done.');
    for (const peer of [a, b]) add('Done.', ' We pay now')(peer);
    expect(meet(a, b)).toEqual(['Done. We pay now We pay now']);
  });

  test.each([0, 1])('joining up a stray Enter keeps what the other typed there (person %i)', (who) => {
    const [a, b] = two('The plan was approve');
    add('approve', 'd by all members')(a);
    b.after('approv').press('Enter');
    meet(a, b);
    (who ? b : a.selectRange(a.find('approv') + 8)).press('Backspace');
    expect(meet(a, b)).toEqual(['The plan was approved by all members']);
  });

  test.each([['One', 'Two lines', 'Three'], ['- One', '  - Two', '@ call Sam', '! Pay 4000'], ['! Only']])(
    'a text that was deleted whole, and that both restore, is there once: %s',
    (...lines) => {
      for (const isPurged of [false, true]) {
        const [a, b] = two(...lines);
        const version = new Peer(a.saved, 3).doc;
        a.editor.commands.selectAll();
        a.press('Backspace');
        if (isPurged) purgeDeletedText(a.doc);
        expect(meet(a, b)).toEqual(['']);
        for (const { doc } of [a, b]) restoreVersion(doc, version, () => 'new');
        expect(meet(a, b)).toEqual(lines);
      }
    },
  );

  test('a space that a merge put at a joint stays when a letter further on is erased', () => {
    const [a, b] = two('Pay now', 'not 1,500');
    a.before('not').press('Backspace');
    add('not', 'e')(b);
    expect(meet(a, b)).toEqual(['Pay now note 1,500']);
    erase(a.after('note'), 2);
    expect(meet(a, b)).toEqual(['Pay now no 1,500']);
  });

  test('a word added to a sentence that a restore takes out is disputed with that sentence', () => {
    const [a, b] = two('The comittee met. Fine.');
    const version = new Peer(a.saved, 3).doc;
    replace('comittee', 'board')(b);
    add('met.', ' Gus later.')(b);
    meet(a, b);
    restoreVersion(a.doc, version, () => 'new');
    add('later', ' on')(b);
    expect(meet(a, b)).toEqual(['The comittee met.« Gus later on.» Fine.']);
  });

  test('sentences added at one place both stay', () => {
    const [a, b] = two('Done. ');
    add('Done. ', 'We pay now')(a);
    add('Done. ', 'Tom objects')(b);
    expect(['Done. We pay now Tom objects', 'Done. Tom objects We pay now']).toContain(meet(a, b)[0]);
  });

  test('a word added at the end of a line that is being joined stays a word', () => {
    const [a, b] = two('It ', 'is cold');
    add('It ', 'now')(a);
    b.before('is').press('Backspace');
    expect(meet(a, b)).toEqual(['It now is cold']);
  });

  test.each([
    ['all of it', replace('40000', '30000')],
    ['one digit', replace('4', '3')],
  ])('the author backspaces over a figure while another corrects %s', (_, correct) => {
    const [a, b] = two('Pay');
    sync(add('Pay', ' 40000')(a), b);
    erase(a, 5).type('25000');
    correct(b);
    expect(['Pay «25000»', 'Pay «30000»']).toContain(meet(a, b)[0]);
    expect(versionsOf(a)).toEqual(['Pay 25000', 'Pay 30000']);
  });

  test('one Backspace is a correction too', () => {
    const [a, b] = two('Pay');
    sync(add('Pay', ' 40000')(a), b);
    erase(a, 1);
    replace('4', '3')(b);
    meet(a, b);
    expect(versionsOf(a)).toEqual(['Pay 30000', 'Pay 4000']);
  });

  test('a merge in the middle of a figure does not settle it', () => {
    const [a, b] = two('Pay 4');
    replace('4', '25')(a);
    replace('4', '3')(b);
    sync(a, b);
    a.type('000 euros');
    meet(a, b);
    expect(versionsOf(a)).toEqual([
      expect.stringMatching(/^Pay 25000 euros$/),
      expect.stringMatching(/^Pay 3\b/),
    ]);
  });

  test('fixing the text by hand settles a conflict, and writing beside it does not', () => {
    const [a, b] = two('Pay 1,500 now');
    replace('1', '2')(a);
    replace('5', '8')(b);
    const [shown = ''] = meet(a, b)[0]?.match(/(?<=«).*(?=»)/) ?? [];
    add('now', '!')(b).after('Pay').type(' only').after(shown).type(' euros');
    expect(meet(a, b)).toEqual([`Pay only «${shown}» euros now!`]);
    erase(b.after(shown), 1).type('1');
    expect(meet(a, b)).toEqual([`Pay only ${shown.slice(0, -1)}1 euros now!`]);
  });

  test('undo after a colleague’s correction is a conflict, and redo ends it', () => {
    const [a, b] = two('Pay 40000');
    asOneStep(a.editor.state, () => replace('40000', '25000')(a));
    sync(a, b);
    sync(replace('5', '6')(b), a);
    a.editor.commands.undo();
    meet(a, b);
    expect(versionsOf(a)).toEqual(['Pay 26000', 'Pay 40000']);
    a.editor.commands.redo();
    expect(meet(a, b)).toEqual(['Pay 26000']);
  });

  test('a sub-bullet stays under its bullet', () => {
    const [a, b] = two('- Budget');
    a.after('Budget').press('Enter', 'Tab').type('rejected');
    b.after('Budget').press('Enter').type('Canteen');
    expect(meet(a, b)).toEqual(['- Budget', '  - rejected', '- Canteen']);
  });

  test('both assignees stay, and the due date is a choice', () => {
    const [a, b] = two('@ call');
    editAction(a.doc, a.item, 'call' as never, { assignees: ['ann'], due: '2027-01-04' } as never);
    editAction(b.doc, b.item, 'call' as never, { assignees: ['ben'], due: '2027-01-05' } as never);
    const dates = ['2027-01-04', '2027-01-05'];
    for (const [i, due] of dates.entries()) {
      expect(meet(a, b)).toEqual(['@ «call»']);
      expect(choose(a, versionsOf(a)[i] ?? '')).toEqual(['@ call']);
      expect(a.content.content[0]).toMatchObject({ attrs: { assignees: ['ann', 'ben'], due } });
      a.editor.commands.undo();
    }
  });

  test.each([false, true])('a version that both restore is there once (purged: %s)', (isPurged) => {
    const lines = ['Pay 4000 now', '- OK', '  - Roof leaks', '', '@ call Sam', 'end'];
    const [a, b] = two(...lines);
    const version = new Peer(a.saved, 3).doc;
    replace('4000', '12')(a);
    for (const words of ['OK', 'call']) deleteLines(a.before(words).editor);
    if (isPurged) purgeDeletedText(a.doc);
    sync(a, b);
    for (const { doc } of [a, b]) restoreVersion(doc, version, () => 'new');
    expect(meet(a, b)).toEqual(lines);
    add('OK', '!')(a);
    deleteLines(b.before('call').editor);
    expect(meet(a, b)).toEqual(['Pay 4000 now', '- OK!', '  - Roof leaks', '', 'end']);
  });

  test.each([
    ['at both ends of a line', 'Pay now', 'Pay ', 'now'],
    ['at one place', 'Pay ', 'Pay ', 'Pay '],
  ])('typing together %s, each key crossing the other’s, is no conflict', (_, line, first, second) => {
    const [a, b] = two(line);
    a.after(first);
    b.after(second);
    const [hers, his] = ['the roof ', first === second ? 'two doors' : ' or later'];
    for (const [i, letter] of [...hers].entries()) {
      a.type(letter);
      b.type(his.charAt(i));
      meet(a, b);
    }
    const words = (text: string) => text.split(/ +/).filter(Boolean).sort();
    expect(words(a.marked.join())).toEqual(words(`${line} ${hers} ${his}`));
  });

  test('a corrected typo is in nobody’s bytes, unless somebody built on it', () => {
    const [a, b] = two('Code');
    erase(add('Code', ' 4711')(a), 4).type('unknown');
    meet(a, b);
    expect(Buffer.from(Y.encodeStateAsUpdate(new Peer(b.saved, 3).doc)).includes('4711')).toBe(false);
  });
});
