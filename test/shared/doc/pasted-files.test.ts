import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { editEntity, removeEntity } from '../../../shared/doc/change.ts';
import {
  attachFiles,
  attachPasted,
  editAttachment,
  findNamesakes,
} from '../../../shared/doc/commands/attachments.ts';
import { copyMeeting } from '../../../shared/doc/copy-meeting.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { restoreItemOf, restoreVersion } from '../../../shared/doc/restore-version.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import { filesInTexts } from '../../../shared/domain/files/text-files.ts';
import type { AttachmentId, ItemId } from '../../../shared/domain/ids.ts';
import { passagesOf } from '../../../shared/domain/search/passages.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { withoutConfidential } from '../../../shared/publish/without-confidential.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { para } from '../publish/sample-record.ts';
import { createScene, fork, meet, newId, present } from './peers.ts';

const file = (name: string, letter = 'a') => ({
  ...{ name, type: 'image/png', author: 'Mara', date: null, size: 3 },
  sha256: letter.repeat(64),
});
const names = (doc: Y.Doc) => readRecord(doc).attachments.map(({ name }) => name);
const NOW = 1 as Instant;

function show(doc: Y.Doc, item: ItemId, ...files: AttachmentId[]): void {
  const images = files.map((id) => ({ type: 'image', attrs: { file: id, alt: '', width: null } }) as const);
  writeRichText(present(itemText(doc, item, 'minutes')), { type: 'doc', content: [para('Roof'), ...images] });
}

function pasted() {
  const scene = createScene();
  const [item, other] = [scene.item(), scene.item()];
  const { id } = present(attachPasted(scene.doc, newId, [file('payroll.png')], item)[0]);
  show(scene.doc, item, id);
  return { doc: scene.doc, item, other, id };
}

test('D172: a deleted picture is in no record, JSON or search, and the mark is in none either', () => {
  const { doc, item } = pasted();
  const said = () => writeMeetingJson(readRecord(doc)) + JSON.stringify(passagesOf(readRecord(doc)));
  expect(said().match(/payroll/g)?.length).toBeGreaterThan(1);
  expect(said() + JSON.stringify(readRecord(doc))).not.toContain('pasted');
  show(doc, item);
  expect(said()).not.toContain('payroll');
  expect(readMeeting(doc).attachments).toHaveLength(1);
});

const published = (doc: Y.Doc) => withoutConfidential(readRecord(doc)).attachments.map(({ item }) => item);

test.each([
  { secret: [], shown: [1], listed: 1, isPublic: true },
  { secret: [], shown: [0, 1], listed: 0, isPublic: true },
  { secret: [0], shown: [1], listed: 1, isPublic: true },
  { secret: [0], shown: [0, 1], listed: 1, isPublic: true },
  { secret: [1], shown: [1, 2], listed: 2, isPublic: true },
  { secret: [1], shown: [1], listed: 1, isPublic: false },
  { secret: [0, 1], shown: [1], listed: 1, isPublic: false },
])('D172: a picture pasted into item 0 belongs to a text that shows it: %j', (row) => {
  const scene = createScene();
  const items = [scene.item(), scene.item(), scene.item()];
  const { id } = present(attachPasted(scene.doc, newId, [file('a.png')], present(items[0]))[0]);
  for (const at of row.secret) editEntity(scene.doc, 'items', present(items[at]), { confidential: true });
  for (const at of row.shown) show(scene.doc, present(items[at]), id);
  expect(readRecord(scene.doc).attachments).toMatchObject([{ item: items[row.listed] }]);
  expect(published(scene.doc)).toEqual(row.isPublic ? [items[row.listed]] : []);
});

test.each([{ confidential: true }, { pasted: false }])(
  'a file of a confidential item with %j stays withheld when a public text shows it',
  (mark) => {
    const { doc, item, other, id } = pasted();
    editEntity(doc, 'items', item, { confidential: true });
    editEntity(doc, 'attachments', id, mark);
    show(doc, item);
    show(doc, other, id);
    expect(published(doc)).toEqual([]);
  },
);

test('a moved picture takes its name along, and attaching its bytes keeps it in its new item', () => {
  const { doc, item, other, id } = pasted();
  show(doc, item);
  show(doc, other, id);
  attachPasted(doc, newId, [file('payroll.png', 'b')], other);
  expect(readMeeting(doc).attachments.at(-1)?.name).toBe('payroll (2).png');
  expect(attachFiles(doc, newId, [file('Chart.png')], other)).toEqual([{ id, how: 'added' }]);
  show(doc, other);
  expect(readRecord(doc).attachments).toMatchObject([{ name: 'Chart.png', item: other }]);
});

test('a pasted picture goes with its deleted item', () => {
  const { doc, item } = pasted();
  removeEntity(doc, 'items', item);
  expect(names(doc)).toEqual([]);
});

test.each(['an item', 'a version'])('restoring %s brings back its deleted picture', (what) => {
  const { doc, item } = pasted();
  const version = fork(doc);
  show(doc, item);
  if (what === 'an item') restoreItemOf(doc, version, item, newId);
  else restoreVersion(doc, version, newId);
  expect(names(doc)).toEqual(['payroll.png']);
  show(doc, item);
  expect(names(doc)).toEqual([]);
});

test('the undo of the meeting cannot take the file from under a pasted picture', () => {
  const { doc, item } = pasted();
  const undo = createUndoManager(doc);
  attachPasted(doc, newId, [file('payroll.png', 'b')], item);
  expect(undo.canUndo()).toBe(false);
  expect(readMeeting(doc).attachments.map(({ name }) => name)).toEqual(['payroll.png', 'payroll (2).png']);
});

test('attaching the bytes of a pasted picture keeps the file without its picture', () => {
  const { doc, item, id } = pasted();
  expect(attachFiles(doc, newId, [file('Chart.png')], item)).toEqual([{ id, how: 'added' }]);
  show(doc, item);
  expect(names(doc)).toEqual(['Chart.png']);
});

test('neither a duplicate nor an erased meeting has a trace of a deleted picture', () => {
  const { doc, item } = pasted();
  const holds = (of: Y.Doc) => Buffer.from(Y.encodeStateAsUpdate(fork(of))).includes('payroll');
  const duplicate = () => {
    const copy = new Y.Doc();
    copyMeeting(doc, copy, NOW);
    return copy;
  };
  eraseDeletedText(doc, NOW);
  expect([names(doc), names(duplicate())]).toEqual([['payroll.png'], ['payroll.png']]);
  show(doc, item);
  expect([holds(doc), holds(duplicate())]).toEqual([true, false]);
  expect(eraseDeletedText(doc, NOW)).toBe(true);
  expect([holds(doc), readMeeting(doc).attachments]).toEqual([false, []]);
});

test('however two people paste, move and delete pictures apart, the files are those that a text shows', () => {
  const step = fc.tuple(fc.nat(1), fc.nat(1), fc.constantFrom('paste', 'copy', 'delete', 'meet'));
  fc.assert(
    fc.property(fc.array(step, { minLength: 4, maxLength: 14 }), (steps) => {
      const { doc, item, other, id } = pasted();
      const docs = [doc, fork(doc)];
      for (const [index, [who, where, act]] of steps.entries()) {
        const [own, place] = [present(docs[who]), where ? item : other];
        if (act === 'meet') meet(...docs);
        else if (act === 'delete') show(own, place);
        else if (act === 'copy') show(own, place, id);
        else
          show(
            own,
            place,
            present(attachPasted(own, newId, [file('a.png', index.toString(16))], place)[0]).id,
          );
      }
      meet(...docs);
      for (const record of docs.map(readRecord))
        expect(new Set(record.attachments.map((each) => each.id))).toEqual(filesInTexts(record));
    }),
    { numRuns: 40 },
  );
});

function withSlides() {
  const scene = createScene();
  const item = scene.item();
  const [slides] = attachFiles(scene.doc, newId, [file('Slides.pdf'), file('Notes.pdf', 'b')], item);
  return { doc: scene.doc, item, id: present(slides).id, corrected: [file('slides.pdf', 'c')] };
}

test('a file that replaces another takes its place, label and confidentiality, in one step to undo', () => {
  const { doc, item, id, corrected } = withSlides();
  editAttachment(doc, id, { label: 'Draft', confidential: true });
  const [before, undo] = [readRecord(doc).attachments, createUndoManager(doc)];
  attachFiles(doc, newId, corrected, item, findNamesakes(doc, corrected, item));
  expect(readRecord(doc).attachments).toMatchObject([
    { name: 'slides.pdf', sha256: 'c'.repeat(64), label: 'Draft', confidential: true },
    { name: 'Notes.pdf' },
  ]);
  undo.undo();
  expect(readRecord(doc).attachments).toEqual(before);
});

test('files of one name that are all kept get different names', () => {
  const { doc, item, corrected } = withSlides();
  attachFiles(doc, newId, [...corrected, file('Slides.pdf', 'd')], item);
  expect(names(doc)).toEqual(['Slides.pdf', 'Notes.pdf', 'slides (2).pdf', 'Slides (3).pdf']);
});

test('the same bytes, a file of another place and a picture in a text are not offered for replacing', () => {
  const { doc, item, id, corrected } = withSlides();
  expect(findNamesakes(doc, corrected, item)).toMatchObject([{ id }]);
  expect(findNamesakes(doc, [file('Slides.pdf')], item)).toEqual([]);
  expect(findNamesakes(doc, corrected, null)).toEqual([]);
  show(doc, item, id);
  expect(findNamesakes(doc, corrected, item)).toEqual([]);
});
