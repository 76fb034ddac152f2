import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { syncKey } from '../../../../renderer/editor/binding/sync-state.ts';
import { undoManagerOf } from '../../../../renderer/editor/undo.ts';
import { openUndo } from '../../../../renderer/session/meeting/undo.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import { itemsOf } from '../../../../shared/doc/locate.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { publicationOf } from '../../../../shared/publish/published.ts';
import { present } from '../../../shared/doc/peers.ts';
import { NOW, para, sampleRecord } from '../../../shared/publish/sample-record.ts';

test('Undo takes back what was done after publishing, and nothing from before', () => {
  const doc = new Y.Doc();
  writeRecord(doc, sampleRecord());
  const undo = openUndo(doc, () => true);
  editMeta(doc, { title: 'As published' });
  publishMinutes(doc, () => 'v1', { at: NOW, by: 'Ana', ...publicationOf(readRecord(doc)) });
  editMeta(doc, { title: 'Corrected' });
  expect([undo.undo(), undo.undo(), undo.state.getState().canUndo]).toEqual([true, false, false]);
  expect(readRecord(doc).meta.title).toBe('As published');
});

test.each([
  [5, true],
  [20, false],
])('%i minutes after End, Undo reopens the meeting: %s', (minutes, reopens) => {
  const doc = new Y.Doc();
  writeRecord(doc, sampleRecord());
  let now: number = NOW;
  const undo = openUndo(
    doc,
    () => true,
    () => now,
  );
  editMeta(doc, { title: 'As held' });
  appendRunEvent(doc, { id: 'over', type: 'end', at: NOW, by: '' } as never);
  now += minutes * 60_000;
  expect([undo.undo(), undo.state.getState().canUndo]).toEqual([reopens, reopens]);
});

test('Undo in a text takes back no word that was published', () => {
  const doc = new Y.Doc();
  writeRecord(doc, sampleRecord());
  const text = present(itemText(doc, present(itemsOf(readRecord(doc))[0]).id, 'minutes'));
  const manager = undoManagerOf(text);
  doc.transact(() => writeRichText(text, { type: 'doc', content: [para('Miller signed')] }), syncKey);
  expect(manager.canUndo()).toBe(true);
  publishMinutes(doc, () => 'v1', { at: NOW, by: 'Ana', ...publicationOf(readRecord(doc)) });
  expect(manager.canUndo()).toBe(false);
});
