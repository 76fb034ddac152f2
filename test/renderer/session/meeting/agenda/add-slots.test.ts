import { expect, test } from 'vitest';
import { addSlots } from '../../../../../renderer/session/meeting/agenda/add-slots.ts';
import { addPerson } from '../../../../../shared/doc/commands/people.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import { createUndoManager } from '../../../../../shared/doc/undo.ts';
import { createScene, newId, outline } from '../../../../shared/doc/peers.ts';

test('lines pasted into a round are one step; who is new in one is known in the next, who is unclear waits', () => {
  const { doc, item } = createScene();
  const round = item({ kind: 'round', title: 'Groups' });
  for (const name of ['Ben Osei', 'Ben Cruz']) addPerson(doc, newId, { name });
  const undo = createUndoManager(doc);
  const lines = ['10m Loans @Ada', 'Archive @ben', '5m Fines @Ada'];
  expect(addSlots(doc, newId, round, lines, readMeeting(doc).people)).toEqual(['Archive @ben']);
  expect(outline(doc)).toEqual(['Morning: Groups (Loans, Fines)']);
  const { people, days } = readMeeting(doc);
  expect(people.map(({ name }) => name)).toEqual(['Ben Osei', 'Ben Cruz', 'Ada']);
  const ada = people.at(-1)?.id;
  expect(days[0]?.blocks[0]?.items[0]?.slots.map(({ presenters }) => presenters)).toEqual([[ada], [ada]]);
  undo.undo();
  expect(outline(doc)).toEqual(['Morning: Groups']);
  expect(readMeeting(doc).people).toHaveLength(2);
});
