// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { readTask } from '../../../../renderer/features/actions/model/read-task.ts';
import { readMentions } from '../../../../renderer/session/meeting/agenda/mentions.ts';
import { addPerson, editPerson } from '../../../../shared/doc/commands/people.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { pickerOptions } from '../../../../shared/domain/people/namesakes.ts';
import { searchPeople } from '../../../../shared/domain/people/person-search.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { readName } from '../../../../shared/grammar/known-name.ts';
import { importFile } from '../../../../shared/import/import-file.ts';
import { createScene, date, fork, newId } from '../../../shared/doc/peers.ts';
import { threeWays } from './three-ways.ts';

const NAMES = ['Mia Holt - Acme (MHO)', 'Ann Lee (AL)', 'Al Green (IBM)', 'Ravi Shah (RSH)'];

async function imported(): Promise<MeetingRecord> {
  const text = `# Minutes\n\n## Attendees\n\n- ${NAMES.join('\n- ')}\n\n## 1. News\n\nNone.`;
  const result = await importFile('minutes.md', new TextEncoder().encode(text), {
    newId,
    now: 0 as Instant,
    timeZone: null,
  });
  if (!result.ok) throw new Error(result.error.message);
  return result.value.record;
}

test.each([
  ['Action: MHO to file it', 'action Mia Holt'],
  ['Action: mho to file it', 'action Mia Holt'],
  ['Aufgabe: ablegen (MHO)', 'action Mia Holt'],
  ['Action: AL and RSH to file it', 'action Ann Lee+Ravi Shah'],
  ['Action: Al to file it', 'action Al Green'],
  ['Motion: buy a van\nMoved by RSH, seconded by MHO.', 'motion by Ravi Shah Mia Holt'],
])('%j is %s', async (text, expected) => {
  const ways = await threeWays({ names: NAMES, date: '2026-05-06' }, text);
  expect(ways.map(({ fields }) => fields)).toEqual([expected, expected, expected]);
});

test('an import reads short names', async () => {
  const record = await imported();
  expect(record.people.map(({ shortName, remark }) => [shortName, remark])).toEqual([
    ['MHO', 'Acme'],
    ['AL', ''],
    [undefined, 'IBM'],
    ['RSH', ''],
  ]);
});

test('lists, presenters, speakers and added action items find a short name', async () => {
  const record = await imported();
  const { people } = record;
  const mia = people[0]?.id;
  const found = (typed: string): string =>
    searchPeople(people, typed)
      .map(({ name }) => name)
      .join();
  expect(['mho', 'rs', 'AL', 'al'].map(found)).toEqual([
    'Mia Holt',
    'Ravi Shah',
    'Ann Lee',
    'Ann Lee,Al Green',
  ]);
  expect(pickerOptions(people, [], 'mho')).toEqual([{ id: mia, label: 'Mia Holt', description: 'MHO' }]);
  expect(readMentions('Budget @MHO', people).people).toEqual([mia]);
  expect(readName('MHO', 0, people)?.id).toBe(mia);
  const doc = new Y.Doc();
  writeRecord(doc, record);
  const listed = readRegister('meeting' as MeetingId, doc).people;
  expect(readTask('@mho file it', listed, date('2026-05-06'), newId).assignees).toMatchObject([{ id: mia }]);
});

test('restoring a version takes away a short name that was given since', () => {
  const doc = createScene().doc;
  const id = addPerson(doc, newId, { name: 'Mia Holt' });
  const saved = fork(doc);
  editPerson(doc, id, { shortName: 'MHO' });
  restoreVersion(doc, saved, newId);
  expect(readRecord(doc).people).toEqual(readRecord(saved).people);
});
