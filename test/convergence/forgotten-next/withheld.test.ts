import { expect, test } from 'vitest';
import { encodeStateAsUpdate } from 'yjs';
import { renderOutput } from '../../../electron/cli/render-output.ts';
import type { ActionEntry } from '../../../renderer/features/actions/model/action-entry.ts';
import { applyChanges } from '../../../renderer/session/actions/change-actions.ts';
import { changesBetween } from '../../../shared/doc/changes-between.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { copyText } from '../../../shared/doc/copy-text.ts';
import { lateDoubts } from '../../../shared/doc/late-doubts.ts';
import { keepLineHere } from '../../../shared/doc/moved-lines.ts';
import { purgeDeletedText } from '../../../shared/doc/purge.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { conflictsIn, resolveConflict } from '../../../shared/text/crdt/conflicts.ts';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { fork, meet, newId, present } from '../../shared/doc/peers.ts';
import { action, para } from '../../shared/publish/sample-record.ts';
import { append } from '../../shared/text/edit.ts';
import { ITEMS, minute, noteTaker } from './note-taker.ts';

const [A, B, C] = ITEMS;
type Writer = ReturnType<typeof noteTaker>;

/** Ana moves a line to a confidential item while Ben edits. */
function repairedDuring(edit: (ben: Writer) => void, first = 'Raise by'): Writer {
  const ana = noteTaker();
  editItem(ana.doc, B, { confidential: true });
  ana.write(A, para('Rota'), para('Raise by'));
  const ben = noteTaker(fork(ana.doc));
  edit(ben);
  ana.split(first, B);
  meet(ana.doc, ben.doc);
  return ana;
}

const addLines = (ben: Writer): void => ben.write(A, para('Bonus'), action('task', 'Payroll'));
const printed = (ana: Writer): string[] =>
  ['Rota', 'Raise', 'euros', 'Bonus', 'Payroll', 'Later'].filter((word) => ana.print().includes(word));

test('lines added below the moved ones are in the record, but print only once each is kept', () => {
  const ana = repairedDuring(addLines);
  expect([printed(ana), lateDoubts(ana.doc).length]).toEqual([['Rota'], 2]);
  expect(JSON.stringify(readRecord(ana.doc))).toMatch(/Raise by.*Bonus.*Payroll/);
  keepLineHere(ana.text(A), 1);
  expect(printed(ana)).toEqual(['Rota', 'Bonus']);
  ana.undo.undo();
  expect(printed(ana)).toEqual(['Rota']);
  ana.split('Bonus', B);
  expect([ana.words(A), lateDoubts(ana.doc).length]).toEqual([['Rota'], 0]);
});

test('a moved line that was edited meanwhile prints neither before nor after its conflict is resolved', () => {
  const ana = repairedDuring((ben) => append(ben.text(A), 1, ' 900 euros'));
  expect(printed(ana)).toEqual(['Rota']);
  const conflict = present(layoutOf(ana.text(B)).lines.flatMap((line) => conflictsIn(ana.doc, line))[0]);
  ana.doc.transact(() => resolveConflict(ana.text(B), conflict, present(conflict.readings[1])));
  expect([printed(ana), ana.words(A), ana.words(B)]).toEqual([['Rota'], ['Rota'], ['Raise by 900 euros']]);
});

test('a purge, a copy or another repair does not disclose a withheld line', () => {
  const ana = repairedDuring(addLines);
  purgeDeletedText(ana.doc);
  ana.doc.transact(() => copyText(ana.text(A), ana.text(C), newId));
  expect(ana.split('Rota', C)).toBe('disputed');
  expect(printed(ana)).toEqual(['Rota']);
});

test('History lists a withheld line', () => {
  const stateOf = ({ doc }: Writer) => ({ doc, record: readRecord(doc) });
  const changes = changesBetween(stateOf(noteTaker()), stateOf(repairedDuring(addLines)), new Map());
  expect(JSON.stringify(changes)).toContain('Payroll');
});

test.each(['Rota', 'Raise by'])('a line written after a repair from "%s" on prints', (first) => {
  const ana = repairedDuring(() => {}, first);
  ana.write(A, para('Later'));
  expect(printed(ana)).toContain('Later');
});

test('nothing is withheld while the repair is undone, or once its item is public', () => {
  const ana = repairedDuring(addLines);
  const all = ['Rota', 'Raise', 'Bonus', 'Payroll'];
  ana.undo.undo();
  expect(printed(ana)).toEqual(all);
  ana.undo.redo();
  expect(printed(ana)).toEqual(['Rota']);
  editItem(ana.doc, B, { confidential: false });
  expect(printed(ana)).toEqual(all);
});

test('undoing a repair does not disclose what a colleague typed in the confidential item', () => {
  const ana = repairedDuring(() => {});
  const ben = noteTaker(fork(ana.doc));
  append(ben.text(B), 0, ' 900 euros');
  meet(ana.doc, ben.doc);
  ana.undo.undo();
  expect([printed(ana), ana.words(B).join()]).toEqual([
    ['Rota', 'Raise'],
    expect.stringContaining('900 euros'),
  ]);
});

test('a withheld action item can be reworded and ticked from Actions, and stays withheld', () => {
  const ana = repairedDuring(addLines);
  const listed = () => {
    const of = readRegister('meeting' as MeetingId, ana.doc);
    return { ...present(of.actions[0]), of } as unknown as ActionEntry;
  };
  const patch = { text: 'Later', status: 'done' } as const;
  applyChanges(ana.doc, [{ entry: listed(), patch }]);
  expect(listed()).toMatchObject({ ...patch, item: B });
  expect(printed(ana)).toEqual(['Rota']);
});

test('the command line warns of withheld lines in a file with its history', async () => {
  const { doc } = repairedDuring(addLines);
  const history = { meeting: 'meeting' as MeetingId, state: encodeStateAsUpdate(doc) };
  const meeting = { record: readRecord(doc), attachments: new Map(), history };
  const command = { format: 'md', what: 'minutes', paper: 'A4', status: null, days: null } as never;
  const warnings: string[] = [];
  await renderOutput(meeting, command, minute(60), (warning) => warnings.push(warning));
  expect(warnings).toEqual([
    expect.stringMatching(/^A line that may belong to a confidential item.*"Bonus"$/),
    expect.stringMatching(/^A line that may belong to a confidential item.*Payroll"$/),
  ]);
});
