// @vitest-environment happy-dom
// What ends a motion is read as its result only where it cannot be mistaken.

import { expect, test } from 'vitest';
import { motionsOf, recordByHand, recordResult } from '../../../renderer/editor/motions/motions.ts';
import { applyVote } from '../../../renderer/editor/motions/typed-votes.ts';
import { motionWords } from '../../../shared/domain/voting/motion-words.ts';
import { UNKNOWN_FLOOR } from '../../../shared/domain/voting/quorum.ts';
import { parseCount } from '../../../shared/domain/voting/record-vote.ts';
import { writingOn } from '../../../shared/grammar/writing.ts';
import { Peer, startWith } from './merge/peer.ts';

const fresh = (): Peer => new Peer(startWith([]), 1);
const results = ({ editor }: Peer): string[] =>
  motionsOf(editor.state.doc).map(({ motion }) => motionWords(motion.attrs, 'en', () => '').result);
const hints = ({ editor }: Peer): number =>
  editor.view.dom.querySelectorAll('[data-tone=hint]:not([hidden])').length;

/** The wording and the result, with five voters present. */
function read(line: string): readonly unknown[] {
  const peer = new Peer(startWith([`M ${line}`]), 1).after(line);
  const floor = { voters: [], conditions: { ...UNKNOWN_FLOOR.conditions, present: 5 } };
  const { tr } = peer.editor.state;
  applyVote(tr, { newId: () => 'id', floor: () => floor }, writingOn(null, []));
  peer.editor.view.dispatch(tr);
  return [peer.outline[0]?.slice(2), ...results(peer)];
}

const CARRIED = 'Carried: 3 for, 1 against, 1 abstention';
const ENDINGS: Readonly<Record<string, readonly string[]>> = {
  'Carried unanimously': [', carried unanimously', ' einstimmig angenommen', ' – adoptée à l’unanimité'],
  [CARRIED]: [
    ...[' 3-1-1.', ' (3-1-1)', ' 3:1:1', ', carried 3-1-1', ', mit 3:1:1 angenommen', ': carried (3-1-1)'],
    ...[', 3 Ja, 1 Nein, 1 Enthaltung', ', 3 voix pour, 1 contre et 1 abstention'],
    '; Aprobada: 3 votos a favor, 1 en contra, 1 abstención',
  ],
  'Carried: 4 for, 1 against, 0 abstentions': [', 4-1', ', carried 4-1'],
  'Lost: 1 for, 3 against, 1 abstention': [', lost 1-3-1', ', not carried 1-3-1'],
  Withdrawn: [', withdrawn', ' (zurückgezogen)', ', retirée', ', retirada'],
  Postponed: [', postponed', ', vertagt', ', reportée', ', aplazada'],
};

test.each(Object.entries(ENDINGS).flatMap(([result, all]) => all.map((ending) => [ending, result])))(
  '"Sell%s" is %s',
  (ending, result) => expect(read(`Sell${ending}`)).toEqual(['Sell', result]),
);

test.each(['Adopt plan A 3-1-1', 'Play a 4-4-2 3-1-1', 'Play a 4-4-2, 3-1-1'])(
  '"%s" ends in a count',
  (line) => expect(read(line)).toEqual([line.replace(/,? 3-1-1$/, ''), read('Sell 3-1-1')[1]]),
);

test.each([
  ...['Bar, nicht einstimmig', 'Wahl des Vorstands erfolgt einstimmig', 'Bar nicht einstimmig angenommen'],
  ...['Sell, lost 3-1-1', 'Sell lost 3-1-1', 'Sell, carried 1-3-1', 'Sell, rejected by the board 3-1-1'],
  ...['Sell, withdrawn 3-1-1', 'Sell, postponed unanimously', 'Sell was rejected, unanimously'],
  ...['Vendre, rejetée 3-1-1', 'Vender, rechazada 3-1-1', 'Verkauf, abgelehnt 3:1:1'],
  ...['Loans must be approved unanimously', 'Keep the offer withdrawn', 'Raise it to 40 euros 4-1'],
  ...['Sell. No (unanimous)', 'Sell, all opposed, unanimous', 'Sell. Vote: no. Unanimous.'],
  ...['Open, 9-5', 'Admit children, 2-3', 'Start, 10:30:15', 'Pay by 12-11-27'],
  ...['Play a 4-4-2', 'Drop the 3-5-2', 'Switch to 4-3-3', 'Wir spielen ein 4-4-2', 'Jouer un 4-3-3'],
  ...['Order part 10-20-30', 'Our team plays 4-4-2', 'Use formation 3-5-2', 'Bestellt wird Modell 3-1-1'],
])('"%s" stays words', (line) => expect(read(line)).toEqual([line, '']));

test.each(['That the offer be rejected', 'Replace the lost keys', 'Accounts approved'])(
  '"%s" keeps its words before a count',
  (words) => expect(read(`${words} 3-1-1`)).toEqual([words, CARRIED]),
);

test.each([
  ...[', rejected unanimously', ' lost unanimously', ', rejected, unanimously', ', unanimously defeated.'],
  ...[', rejetée à l’unanimité', ' einstimmig abgelehnt', ', rechazada por unanimidad'],
])('"Sell%s" is lost, keeps its words, and gets no figures', (ending) =>
  expect(read(`Sell${ending}`)).toEqual([`Sell${ending}`, 'Lost']),
);

test('a unanimous rejection below a motion stays there', () => {
  const peer = fresh().type('m: Sell').press('Enter').type('Unanimously rejected').press('Enter');
  expect([results(peer), peer.outline[1]]).toEqual([['Lost'], 'Unanimously rejected']);
});

test.each([
  ['3 Ja, 1 Nein, 1 Enthaltung', CARRIED],
  ['Einstimmig angenommen.', 'Carried unanimously'],
  ['Withdrawn', 'Withdrawn'],
  ['4 Ja-Stimmen, keine Nein-Stimme und keine Enthaltungen.', 'Carried: 4 for, 0 against, 0 abstentions'],
  ['10:30', ''],
  ['Lost 3-1-1', ''],
])('a line "%s" below a motion gives "%s"', (line, result) => {
  expect(results(fresh().type('m: Sell').press('Enter').type(line).press('Enter'))).toEqual([result]);
});

test('an amendment that may end in its count gets a hint, and no other count', () => {
  const peer = fresh().type('m: Raise the fee').press('Enter').type('Amendment: Raise it to 40 euros 4-1');
  expect(hints(peer), 'while it is typed').toBe(0);
  peer.press('Enter').type('3-2').press('Enter');
  expect([results(peer), hints(peer), peer.outline[2]]).toEqual([['', ''], 1, '3-2']);
  peer.after('4-1').type('-0').press('Enter');
  expect([results(peer), hints(peer)]).toEqual([['', 'Carried: 4 for, 1 against, 0 abstentions'], 0]);
});

test.each(['Motion', 'Decision', 'Task', 'Info', 'Question', 'Parked'])(
  'Enter at the start of a %s makes an empty line above it',
  (kind) => {
    const peer = fresh().type(`${kind}: Insure the fleet 3-0-0`).press('Enter');
    const lines = peer.content.content;
    peer.before('Insure').press('Enter');
    expect(peer.editor.state.selection.from).toBe(peer.find('Insure'));
    peer.selectRange(1).type('Above');
    expect([peer.outline[0], peer.content.content.slice(1)]).toEqual(['Above', lines]);
  },
);

test.each([
  [['m: Buy a van, carried 4-1 (Bob against)'], 'carried 4-1 (Bob against)'],
  [['m: Buy a cap 4-1-0', 'Motion carried.'], 'Motion carried.'],
])('%j warns while its words disagree with the corrected count', (lines, words) => {
  const peer = lines.reduce((one, line) => one.type(line).press('Enter'), fresh());
  const { view } = peer.editor;
  const warnings = (): string =>
    [...view.dom.querySelectorAll('[data-tone=warning]')].map((one) => one.textContent).join();
  expect(warnings()).toBe('');
  view.dispatch(recordResult(view.state.tr, 0, { count: { yes: 2, no: 3, abstain: 0 } }, UNKNOWN_FLOOR));
  expect(warnings()).toContain(`“${words}”`);
  view.dispatch(view.state.tr.insertText('lost', peer.find(words), peer.find(words) + words.length));
  expect(warnings()).not.toContain('disagrees');
});

test.each([
  ['Repair the roof 3-2', ['3-2'], 'Repair the roof'],
  ['Repair the roof, 3:2.', ['3-2-0'], 'Repair the roof'],
  ['Repair the roof (3–2–1)', ['3-2-1'], 'Repair the roof'],
  ['Repair the roof 3-2', ['4-1', '3-2'], 'Repair the roof'],
  ['Repair the roof 3-2', ['4-1'], 'Repair the roof 3-2'],
  ['Repair roof 13-2', ['3-2'], 'Repair roof 13-2'],
  ['Adopt rule A3-2', ['3-2'], 'Adopt rule A3-2'],
  ['Split it 3-2 with Ann', ['3-2'], 'Split it 3-2 with Ann'],
])('"%s" with the count %j entered by hand reads "%s"', (line, counts, wording) => {
  const peer = new Peer(startWith([`M ${line}`]), 1);
  const { editor } = peer;
  for (const count of counts)
    editor.view.dispatch(recordByHand(editor.state.tr, 0, { count: parseCount(count) }, UNKNOWN_FLOOR));
  expect(peer.outline[0]).toBe(`M ${wording}`);
  expect(motionsOf(editor.state.doc)[0]?.motion.attrs.result?.wording).toBe(wording);
});
