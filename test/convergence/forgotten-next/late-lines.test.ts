// Ben writes minutes offline while Ana moves the meeting on to a confidential item.

import { expect, test } from 'vitest';
import { readFacts } from '../../../renderer/features/publish/questions/read-facts.ts';
import { noteLineStarts } from '../../../renderer/session/meeting/text/note-line-starts.ts';
import { answerDoubt } from '../../../shared/doc/commands/answer-doubt.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { countConflicts } from '../../../shared/doc/conflicts.ts';
import { lateDoubts } from '../../../shared/doc/late-doubts.ts';
import { keepLineHere } from '../../../shared/doc/moved-lines.ts';
import { purgeDeletedText } from '../../../shared/doc/purge.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { fork, meet } from '../../shared/doc/peers.ts';
import { action, para } from '../../shared/publish/sample-record.ts';
import { append, splice } from '../../shared/text/edit.ts';
import { ITEMS, noteTaker } from './note-taker.ts';

const [A, B, C] = ITEMS;
type Writer = ReturnType<typeof noteTaker>;
const printed = ({ print }: Writer): string[] =>
  ['Rota', 'weekly', 'Bonus', 'Payroll', 'Fete'].filter((word) => print().includes(word));

/** B is confidential, and live from minute 10 to minute 20. */
function meeting(isOffline: boolean): { readonly ana: Writer; readonly ben: Writer } {
  const ana = noteTaker();
  editItem(ana.doc, B, { confidential: true });
  ana.press({ type: 'start', item: A }, 0);
  const ben = noteTaker(fork(ana.doc));
  noteLineStarts(ben.doc, ben.open.meeting.getState, ben.clock.now);
  ben.clock.minutes = 9;
  ben.write(A, para('Rota'));
  ana.press({ type: 'next', from: A, to: B }, 10);
  if (!isOffline) meet(ana.doc, ben.doc);
  ben.clock.minutes = 11;
  append(ben.text(A), 0, ' weekly');
  ben.write(A, para('Bonus'));
  ben.write(A, action('task', 'Payroll'));
  ana.press({ type: 'next', from: B, to: C }, 20);
  ben.clock.minutes = 21;
  ben.write(A, para('Fete'));
  meet(ana.doc, ben.doc);
  return { ana, ben };
}

test('lines begun offline while a confidential item was live are withheld, on both devices', () => {
  const { ana, ben } = meeting(true);
  append(ben.text(A), 1, ' 900');
  meet(ana.doc, ben.doc);
  purgeDeletedText(ana.doc);
  for (const each of [ana, ben])
    expect([printed(each), lateDoubts(each.doc).length]).toEqual([['Rota', 'weekly', 'Fete'], 2]);
  expect(countConflicts(ana.doc, A)).toBe(0);
  expect(JSON.stringify(readRecord(ana.doc))).toMatch(/Fete.*Bonus 900.*Payroll/);
});

test('late lines are doubts and no conflicts, and each is printed or left out by its answer', () => {
  const { ana } = meeting(true);
  const { doc, services } = ana;
  expect(readFacts(doc, services.me).conflicts).toEqual([]);
  const doubts = lateDoubts(doc);
  expect(doubts).toMatchObject([
    { owner: A, line: 'Bonus', print: null },
    { owner: A, line: 'Payroll', print: null },
  ]);
  for (const doubt of doubts) answerDoubt(doc, doubt, doubt.line === 'Bonus');
  expect(lateDoubts(doc).map(({ print }) => print)).toEqual([true, false]);
  expect(printed(ana)).toEqual(['Rota', 'weekly', 'Bonus', 'Fete']);
  for (const doubt of lateDoubts(doc)) answerDoubt(doc, doubt, !doubt.print);
  expect(lateDoubts(doc).map(({ print }) => print)).toEqual([false, true]);
  expect(printed(ana)).toEqual(['Rota', 'weekly', 'Payroll', 'Fete']);
});

test('one press releases a late line, and Undo withholds it again', () => {
  const { ana } = meeting(true);
  keepLineHere(ana.text(A), 1);
  expect(printed(ana)).toEqual(['Rota', 'weekly', 'Bonus', 'Fete']);
  ana.undo.undo();
  expect(printed(ana)).toEqual(['Rota', 'weekly', 'Fete']);
});

test('a line is not withheld if its writer knew of the move, or once the item is public', () => {
  const { ana } = meeting(true);
  editItem(ana.doc, B, { confidential: false });
  for (const each of [ana, meeting(false).ana])
    expect([printed(each).length, lateDoubts(each.doc).length]).toEqual([5, 0]);
});

/** Ben has written one line in A, and then the meeting moves on to B. */
function afterMove(isOffline: boolean): {
  readonly ana: Writer;
  readonly ben: Writer;
  type(words: string): void;
} {
  const ana = noteTaker();
  editItem(ana.doc, B, { confidential: true });
  ana.press({ type: 'start', item: A }, 0);
  const ben = noteTaker(fork(ana.doc));
  noteLineStarts(ben.doc, ben.open.meeting.getState, ben.clock.now);
  const type = (words: string): void => {
    for (const letter of words) append(ben.text(A), 0, letter);
  };
  ben.clock.minutes = 9;
  ben.write(A, para('Rota agred.'));
  type(' it is');
  ana.press({ type: 'next', from: A, to: B }, 10);
  if (!isOffline) meet(ana.doc, ben.doc);
  ben.clock.minutes = 11;
  return { ana, ben, type };
}

test.each([true, false])(
  'a sentence begun after the move withholds its older line (offline: %s)',
  (isOffline) => {
    const { ana, ben, type } = afterMove(isOffline);
    type(' weekly. bonus for Kim');
    meet(ana.doc, ben.doc);
    splice(ana.text(A), 0, 'Rota agred. it is weekly. '.length, 1, 'B');
    purgeDeletedText(ana.doc);
    expect([printed(ana), lateDoubts(ana.doc).length]).toEqual([[], 1]);
    keepLineHere(ana.text(A), 0);
    expect(printed(ana)).toEqual(['Rota', 'weekly', 'Bonus']);
  },
);

test('a sentence that is put in front of an older one after the move withholds its line', () => {
  const { ana, ben } = afterMove(true);
  for (const [i, letter] of [...'Bonus. '].entries()) splice(ben.text(A), 0, i, 0, letter);
  meet(ana.doc, ben.doc);
  expect(printed(ana)).toEqual([]);
});

test('finishing a sentence, fixing typos and a sentence that was taken back withhold nothing', () => {
  const { ana, ben, type } = afterMove(true);
  splice(ben.text(A), 0, 'Rota agred. '.length, 1, 'I');
  splice(ben.text(A), 0, 'Rota agre'.length, 0, 'e');
  type(' weekly at 9.30. No');
  splice(ben.text(A), 0, 'Rota agreed. It is weekly at 9.30. '.length, 2, '');
  meet(ana.doc, ben.doc);
  expect(ana.print()).toContain('Rota agreed. It is weekly at 9.30.');
});
