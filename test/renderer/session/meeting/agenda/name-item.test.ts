import { expect, test } from 'vitest';
import { nameItem } from '../../../../../renderer/session/meeting/agenda/name-item.ts';
import { addPerson } from '../../../../../shared/doc/commands/people.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import { createUndoManager } from '../../../../../shared/doc/undo.ts';
import type { Reader } from '../../../../../shared/domain/calendar/time-format.ts';
import type { TimeZone } from '../../../../../shared/domain/time.ts';
import { createScene, itemOf, newId } from '../../../../shared/doc/peers.ts';

const READER: Reader = { ownZone: 'Europe/Berlin' as TimeZone, zoneChoice: 'own' };

test('a first title is read like a new line, in one step; a later one is taken as it stands', () => {
  const { doc, item } = createScene();
  const id = item({ title: '' });
  const undo = createUndoManager(doc);
  nameItem(doc, newId, itemOf(doc, id), '9:30 10m Loans @Ada #DOC-1', READER);
  const presenters = [readMeeting(doc).people[0]?.id];
  expect(itemOf(doc, id)).toMatchObject({
    title: 'Loans',
    start: 570,
    duration: '10m',
    presenters,
    tickets: ['DOC-1'],
  });
  expect(undo.undoStack).toHaveLength(1);
  nameItem(doc, newId, itemOf(doc, id), '5 min talks', READER);
  expect(itemOf(doc, id)).toMatchObject({ title: '5 min talks', duration: '10m' });
});

test('a break keeps its kind and length, and a name that fits two people stays in the title', () => {
  const { doc, item } = createScene();
  for (const name of ['Ben Osei', 'Ben Cruz']) addPerson(doc, newId, { name });
  const [pause, topic] = [item({ title: '', kind: 'break', duration: '15' }), item({ title: '' })];
  nameItem(doc, newId, itemOf(doc, pause), 'Group photo', READER);
  nameItem(doc, newId, itemOf(doc, topic), 'Loans 10m @ben', READER);
  expect(itemOf(doc, pause)).toMatchObject({ title: 'Group photo', kind: 'break', duration: '15' });
  expect(itemOf(doc, topic)).toMatchObject({ title: 'Loans @ben', duration: '10m', presenters: [] });
});
