// Ben writes minutes offline while Ana moves the meeting on to a confidential item.

import { expect, test } from 'vitest';
import { findQuestions } from '../../../renderer/features/publish/questions/find-questions.ts';
import { readFacts } from '../../../renderer/features/publish/questions/read-facts.ts';
import { noteLineStarts } from '../../../renderer/session/meeting/text/note-line-starts.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { countConflicts } from '../../../shared/doc/conflicts.ts';
import { keepLineHere } from '../../../shared/doc/moved-lines.ts';
import { purgeDeletedText } from '../../../shared/doc/purge.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { fork, meet } from '../../shared/doc/peers.ts';
import { action, para } from '../../shared/publish/sample-record.ts';
import { append } from '../../shared/text/edit.ts';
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
    expect([printed(each), countConflicts(each.doc, A)]).toEqual([['Rota', 'weekly', 'Fete'], 2]);
  expect(JSON.stringify(readRecord(ana.doc))).toMatch(/Fete.*Bonus 900.*Payroll/);
});

test('Publish says that late lines are left out, and points to their item', () => {
  const { doc, services } = meeting(true).ana;
  const [first] = findQuestions(readRecord(doc), { what: 'minutes' }, readFacts(doc, services.me));
  expect(first).toMatchObject({ places: [{ item: A }], text: expect.stringMatching(/^Lines are left out/) });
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
    expect([printed(each).length, countConflicts(each.doc, A)]).toEqual([5, 0]);
});
