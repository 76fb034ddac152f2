// @vitest-environment happy-dom
// Replace, Replace all, Replace everywhere and s/wrong/right/ change what the user would point at, and nothing else.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findHits } from '../../../../renderer/editor/find/hits.ts';
import { replaceHit, replaceHits } from '../../../../renderer/editor/find/replace-hits.ts';
import { replaceEverywhere } from '../../../../shared/doc/commands/replace-everywhere.ts';
import { EMPTY_QUERY, type Finder, finderOf } from '../../../../shared/domain/search/find-words.ts';
import { exactFinder } from '../../../../shared/domain/search/replace-words.ts';
import { present } from '../../../shared/doc/peers.ts';
import { closeAll, Peer, startWith } from '../merge/peer.ts';

const open = (line: string) => new Peer(startWith([line, 'End']), 1);
const finder = (words: string) => finderOf({ ...EMPTY_QUERY, words });
const hitsOf = ({ editor }: Peer, find: Finder) => findHits(present(editor.view.dom.parentElement), find);
const firstLine = ({ editor }: Peer) => present(editor.state.doc.firstChild);

const ALL = {
  'Replace all': (peer: Peer, sought: string, words: string) =>
    replaceHits(hitsOf(peer, finder(sought)), finder(sought), words),
  'Replace everywhere': (peer: Peer, sought: string, words: string) =>
    replaceEverywhere(peer.doc, finder(sought), words, []),
};

function correct(peer: Peer, wrong: string, right: string): void {
  const { view, state } = peer.select('End').editor;
  view.dispatch(state.tr.insertText(`s/${wrong}/${right}/`));
  peer.press('Enter');
}

describe.each(Object.entries(ALL))('%s', (_, replace) => {
  test.each([
    ['harbor', 'harbour', 'Harbor dues, HARBOR, harbors', 'Harbour dues, HARBOUR, harbours'],
    ['harbor dues', 'port fees', 'Harbor Dues, Harbor dues', 'Port Fees, Port fees'],
    ['phone', 'iPhone', 'Phone', 'iPhone'],
    ['quorum', 'Quorum', 'QUORUM, quorum', 'Quorum, Quorum'],
    ['IS', 'Isaac', 'IS: Is it? It is', 'Isaac: Is it? It is'],
    ['Andrea', 'Maria', 'Andrea and Andreas', 'Maria and Andreas'],
    ['Jo', 'Joe', 'Joshua', 'Joshua'],
    ['AGM', 'meeting', 'AGM (/minutes/AGM/2021), EGM/AGM', 'meeting (/minutes/AGM/2021), EGM/meeting'],
    ['Will', 'Bill', 'Will will ask', 'Bill will ask'],
    ['Ann', 'Anne', 'Ann, Anne, Annual, Ann’s, Ann-Marie', 'Anne, Anne, Annual, Anne’s, Ann-Marie'],
    ['Ann', 'Anne', 'Anne plans the Annual', 'Anne plans the Annual'],
    ['Ann', 'Ann Lee', 'Ann Lee, Ann Leeds', 'Ann Lee, Ann Lee Leeds'],
    ['mark', 'grade', 'ask @Mark for a mark', 'ask @Mark for a grade'],
    ['can', 'may', 'we can, they can’t', 'we may, they can’t'],
    ['isation', 'ization', 'organisation', 'organization'],
    ['schon', 'bereits', 'schon schön', 'bereits schön'],
    ['Zurich', 'Geneva', 'in Zürich', 'in Geneva'],
    ['15', '20', 'pay 15, 150, 1.15, 15,000, 15 000 at 9:15', 'pay 20, 150, 1.15, 15,000, 15 000 at 9:15'],
    ['15', '20', 'pay 150', 'pay 150'],
    ["O'Dea", "O'Day", 'ask O’Dea', 'ask O’Day'],
    ['O’Dea', 'Day', "ask O'Dea", 'ask Day'],
    ['10 min', '20 min', 'in 10\u00a0min', 'in 20\u00a0min'],
    ['9-5', '8-4', 'open 9–5', 'open 8–4'],
    ['-', '/', 'a-b – c', 'a/b – c'],
    ['budget', 'plan', 'the bud\u00adget', 'the plan'],
    ['ann', 'bo', 'ann: ann@x.org, https://x.org/ann', 'bo: ann@x.org, https://x.org/ann'],
    ['a.b', '$&$1', 'a.b axb', '$&$1 axb'],
    ['予算', '計画', '来年の予算案', '来年の計画案'],
  ])('of "%s" by "%s" turns "%s" into "%s"', (sought, words, line, expected) => {
    const peer = open(line);
    replace(peer, sought, words);
    expect(firstLine(peer).textContent).toBe(expected);
  });

  test('keeps formatting inside a word, and skips and counts code and addresses', () => {
    const peer = open('CO2 and CO2x and CO2! and CO2 levels');
    peer.select('2').editor.commands.setMark('subscript');
    peer.select('CO2!').editor.commands.setMark('code');
    peer.select('CO2 levels').editor.commands.setLink({ href: 'https://example.org/CO2' });
    expect(replace(peer, 'CO2', 'NO2')).toMatchObject({ replaced: 2, similar: 1, code: 1 });
    expect(
      firstLine(peer).children.map(({ text, marks }) => [
        text,
        ...marks.map((mark) => mark.attrs.href ?? mark.type.name),
      ]),
    ).toEqual([
      ['NO'],
      ['2', 'subscript'],
      [' and CO2x and '],
      ['CO2!', 'code'],
      [' and '],
      ['NO2 levels', 'https://example.org/CO2'],
    ]);
  });
});

test.each([
  ['We pay 15 now and 150 later', '15', '20', 'We pay 20 now and 150 later'],
  ['We pay 150 later', '15', '20', 'We pay 150 later'],
  ['on the second floor', 'on', 'in', 'in the second floor'],
  ['Harbor dues', 'harbor', 'harbour', 'Harbour dues'],
  ['the cat. The dog', 'the', 'a', 'a cat. The dog'],
  ['we recieve it', 'ie', 'ei', 'we receive it'],
  ['Ann and Anne', 'Ann', 'Anne', 'Anne and Anne'],
  ['ask O’Dea', "O'Dea", 'Bo', 'ask Bo'],
  ['road map', ' ', '', 'roadmap'],
])('after "%s", s/%s/%s/ gives "%s"', (line, wrong, right, expected) => {
  const peer = open(line);
  correct(peer, wrong, right);
  expect(firstLine(peer).textContent).toBe(expected);
});

test('Replace changes the match on show, also inside a word, and never its own result', () => {
  const [peer, find] = [open('Ann and Annika'), finder('Ann')];
  for (const at of [0, 0, 1, 1]) replaceHit(present(hitsOf(peer, find)[at]), find, 'Anne');
  expect(firstLine(peer).textContent).toBe('Anne and Anneika');
});

test('the matches that Replace steps through are whole words, in the spelling that was looked for', () => {
  const peer = open('Ann will announce ann, Annika and Ann’s plan');
  expect(hitsOf(peer, exactFinder(finder('Ann'))).map(({ startOffset }) => startOffset)).toEqual([0, 34]);
});

test('all ways of replacing change the same whole words, and doing it again changes nothing that is right', () => {
  /** What is looked for, its replacement, how each is written in the text, and what only resembles it. */
  const cases = fc.constantFrom(
    [
      'harbor',
      'harbour',
      { harbor: 'harbour', Harbor: 'Harbour', HARBOR: 'HARBOUR' },
      ['harboring', 'harbór'],
    ],
    ['Ann', 'Anne', { Ann: 'Anne', ANN: 'ANNE' }, ['Anne', 'Annual', 'ann', 'Ann-Marie', 'Ann@x.org']],
    ['15', '20', { 15: '20' }, ['150', '215', '1.15', '15,000', '9:15', '15th']],
    ["O'Dea", '$&', { "O'Dea": '$&', 'O’Dea': '$&' }, ['O’Deas', 'Dea']],
  ) as fc.Arbitrary<[string, string, Record<string, string>, string[]]>;
  const picks = fc.array(fc.nat(20), { maxLength: 7 });
  const glue = fc.constantFrom(' and ', ', ', '; ', '\u00a0or ', ' – ', ') (');
  fc.assert(
    fc.property(cases, picks, fc.nat(20), glue, ([sought, words, meant, similar], picked, one, between) => {
      const forms = Object.keys(meant);
      const pool = [...forms, ...similar];
      const parts = [
        ...picked.map((at) => present(pool[at % pool.length])),
        present(forms[one % forms.length]),
      ];
      parts.push(...parts.splice(0, one % parts.length));
      const lineOf = (all: readonly string[]) => `So ${all.join(between)}.`;
      const expected = lineOf(parts.map((part) => meant[part] ?? part));
      for (const replace of Object.values(ALL)) {
        const peer = open(lineOf(parts));
        expect(replace(peer, sought, words).replaced).toBe(parts.filter((part) => part in meant).length);
        expect(firstLine(peer).textContent).toBe(expected);
        if (words.includes(sought)) expect(replace(peer, sought, words).replaced).toBe(0);
      }
      const peer = open(lineOf(parts));
      for (const _ of parts.filter((part) => part in meant)) {
        correct(peer, sought, words);
        peer.type('End');
      }
      expect(firstLine(peer).textContent).toBe(expected);
      closeAll();
    }),
    { numRuns: 30 },
  );
});
