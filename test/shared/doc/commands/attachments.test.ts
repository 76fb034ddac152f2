import { expect, test } from 'vitest';
import { addAttachment, attachFiles, removeAttachment } from '../../../../shared/doc/commands/attachments.ts';
import { eraseDeletedText } from '../../../../shared/doc/erase.ts';
import { notingDeletion } from '../../../../shared/doc/large-deletions/note.ts';
import { readDeletions } from '../../../../shared/doc/large-deletions/read.ts';
import { restoreDeletion } from '../../../../shared/doc/large-deletions/restore.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { restoreItemOf, restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { para } from '../../publish/sample-record.ts';
import { createScene, fork, newId, present } from '../peers.ts';

const file = (name: string, letter = 'a') => ({
  name,
  type: 'application/pdf',
  author: 'Mara',
  date: null,
  size: 3,
  sha256: letter.repeat(64),
});

test('several files are attached as one step to undo', () => {
  const { doc, item } = createScene();
  const place = item({ title: 'Archive formats' });
  const undo = createUndoManager(doc);
  undo.captureTimeout = 0;
  const attached = attachFiles(doc, newId, [file('a.pdf'), file('b.pdf', 'b')], place);
  expect(attached.map(({ how }) => how)).toEqual(['added', 'added']);
  expect(readMeeting(doc).attachments).toMatchObject([
    { name: 'a.pdf', item: place, author: 'Mara' },
    { name: 'b.pdf', item: place },
  ]);
  undo.undo();
  expect(readMeeting(doc).attachments).toEqual([]);
});

test('a file that was only listed gets its bytes when one of its name is attached, and its item', () => {
  const { doc, item } = createScene();
  const [place, elsewhere] = [item({ title: 'Archive formats' }), item({ title: 'Early loans' })];
  const listed = addAttachment(doc, newId, { name: 'Formats.PDF', label: 'Slides', author: 'Ben' });
  const other = addAttachment(doc, newId, { name: 'formats.pdf', item: elsewhere });
  expect(attachFiles(doc, newId, [file('formats.pdf')], place)).toEqual([{ id: listed, how: 'given' }]);
  expect(readMeeting(doc).attachments).toMatchObject([
    { id: listed, name: 'Formats.PDF', label: 'Slides', author: 'Ben', size: 3, item: place },
    { id: other, sha256: null },
  ]);
});

test('the same file is attached once to an item, and may be attached to another', () => {
  const { doc, item } = createScene();
  const place = item({ title: 'Archive formats' });
  const [first] = attachFiles(doc, newId, [file('a.pdf')], place);
  expect(attachFiles(doc, newId, [file('copy of a.pdf')], place)).toEqual([{ id: first?.id, how: 'there' }]);
  expect(attachFiles(doc, newId, [file('a.pdf')], null)[0]?.how).toBe('added');
});

test('D110: an image stays in the text when its file is removed, and shows it again when that comes back', () => {
  const { doc, item } = createScene();
  const place = item({ title: 'Archive formats' });
  const [kept] = attachFiles(doc, newId, [file('room.png')], place);
  const image = { type: 'image', attrs: { file: kept?.id ?? null, alt: 'The room', width: 60 } } as const;
  writeRichText(present(itemText(doc, place, 'minutes')), { type: 'doc', content: [image] });
  const undo = createUndoManager(doc);
  removeAttachment(doc, present(kept).id);
  const minutes = () => readRecord(doc).days[0]?.blocks[0]?.items[0]?.minutes.content;
  expect(minutes()).toEqual([image]);
  undo.undo();
  expect(minutes()).toEqual([image]);
  expect(readMeeting(doc).attachments).toMatchObject([{ id: kept?.id }]);
});

/** A guest has typed over a text with a picture, and has removed both files of its item. */
function overwritten() {
  const scene = createScene();
  const item = scene.item();
  const [picture] = attachFiles(scene.doc, newId, [file('room.png'), file('b.pdf', 'b')], item);
  const image = { type: 'image', attrs: { file: present(picture).id, alt: '', width: null } } as const;
  const content = [para('The roof leaks. '.repeat(80)), image];
  writeRichText(present(itemText(scene.doc, item, 'minutes')), { type: 'doc', content });
  const doc = fork(scene.doc);
  const text = present(itemText(doc, item, 'minutes'));
  notingDeletion(text, () => writeRichText(text, { type: 'doc', content: [para('x')] }));
  for (const { id } of readMeeting(doc).attachments) removeAttachment(doc, id);
  return { doc, item, version: scene.doc, names: () => readMeeting(doc).attachments.map(({ name }) => name) };
}

test.each(['deleted text', 'an item', 'a version'])(
  'restoring %s brings back its removed files, in one step to undo',
  (what) => {
    const { doc, item, version, names } = overwritten();
    const undo = createUndoManager(doc);
    if (what === 'deleted text') restoreDeletion(doc, present(readDeletions(doc)[0]).id);
    else if (what === 'an item') restoreItemOf(doc, version, item, newId);
    else restoreVersion(doc, version, newId);
    expect(names()).toEqual(what === 'deleted text' ? ['room.png'] : ['room.png', 'b.pdf']);
    undo.undo();
    expect(names()).toEqual([]);
  },
);

test('restoring an item leaves the removed files of other items and of the meeting', () => {
  const scene = createScene();
  const [own, other] = [scene.item(), scene.item()];
  for (const [name, item] of Object.entries({ own, other, meeting: null }))
    attachFiles(scene.doc, newId, [file(name)], item);
  const doc = fork(scene.doc);
  for (const { id } of readMeeting(doc).attachments) removeAttachment(doc, id);
  restoreItemOf(doc, scene.doc, own, newId);
  expect(readMeeting(doc).attachments.map(({ name }) => name)).toEqual(['own']);
});

test('restoring an item does not bring back erased files', () => {
  const { doc, item, version, names } = overwritten();
  eraseDeletedText(doc, 1 as Instant);
  restoreItemOf(doc, version, item, newId);
  expect(names()).toEqual([]);
});
