// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { LINE_FORMS } from '../../../../renderer/editor/typed/line-forms.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import {
  addReply,
  editComment,
  markThread,
  removeComment,
} from '../../../../shared/doc/commands/comments.ts';
import { addItem, editItem, removeItem } from '../../../../shared/doc/commands/items.ts';
import { makeRound } from '../../../../shared/doc/commands/make-round.ts';
import { eraseCommentCopies } from '../../../../shared/doc/comments/erase-comments.ts';
import { readThreads } from '../../../../shared/doc/comments/read-threads.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { encodeWithoutDeleted, restoreWithheld } from '../../../../shared/doc/without-deleted.ts';
import { readMeetingJson } from '../../../../shared/import/meeting-json.ts';
import { embeddedRecord } from '../../../../shared/publish/embedded-record.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { sealRecord } from '../../../../shared/publish/published.ts';
import { redact } from '../../../../shared/publish/redact.ts';
import { writeMeetingJson } from '../../../../shared/publish/write-meeting-json.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { fork, newId, present } from '../../../shared/doc/peers.ts';
import { fromOutline } from '../../../shared/text/outline.ts';
import { send } from '../at-random/hands.ts';
import { openEditor } from '../at-random/open-editor.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { comment, signed, suggest, threadOf, wordsOf } from './steps.ts';

const LINES = ['Roof first', 'We pay the roofer 4000 in May', 'Then the garden'];

function commented(schema: 1 | 2 = 2) {
  const start = startWith(LINES, schema);
  const [ana, ben] = [new Peer(start, 1), new Peer(start, 2)];
  return { ana, ben, id: comment(ana.select('roofer 4000')) };
}

const bytesOf = (update: Uint8Array) => new TextDecoder().decode(update);

const EDITS: Record<string, [edit: (peer: Peer) => unknown, words: string]> = {
  'typing around it': [
    (peer) => peer.before('roofer').type('new ').after('4000').type(' euros'),
    'roofer 4000',
  ],
  'typing in it': [(peer) => peer.before('4000').type('about '), 'roofer about 4000'],
  'a split': [(peer) => peer.before('4000').press('Enter'), 'roofer \n4000'],
  'a join': [(peer) => peer.before('We').press('Backspace'), 'roofer 4000'],
  'a move': [(peer) => peer.before('We').press('Alt-Shift-ArrowUp'), 'roofer 4000'],
  'cut and paste': [
    (peer) => peer.select('the roofer 4000 ').clip('cut').before('garden').clip('paste'),
    'roofer 4000',
  ],
  'cutting out a part': [
    (peer) => peer.select('4000 ').clip('cut').before('We').clip('paste'),
    '4000\nroofer ',
  ],
  'typing the same words again': [(peer) => peer.select('roofer 4000').type('roofer 4000'), 'roofer 4000'],
  ...Object.fromEntries(
    LINE_FORMS.map(({ id, make }) => [
      `making the line a ${id}`,
      [(peer: Peer) => make(peer.before('pay').editor.chain()).run(), 'roofer 4000'],
    ]),
  ),
};

test.each(Object.entries(EDITS))(
  'D160: a comment made apart stays with its words through %s',
  (_, [edit, words]) => {
    for (const schema of [1, 2] as const) {
      const { ana, ben, id } = commented(schema);
      edit(ben);
      sync(ana, ben);
      expect([wordsOf(ana, id), wordsOf(ben, id)]).toEqual([words, words]);
    }
  },
);

test('a comment keeps a quotation when its words are deleted, and has them again after undo', () => {
  const { ana, id } = commented();
  asOneStep(ana.editor.state, () => ana.select('the roofer 4000 ').press('Backspace'));
  expect(threadOf(ana, id)).toMatchObject({ quote: 'roofer 4000', passage: { words: '', isChanged: true } });
  ana.editor.commands.undo();
  expect(threadOf(ana, id).passage).toMatchObject({ words: 'roofer 4000', isChanged: false });
});

test.each([false, true])(
  'a comment follows cut text to another item, unless its item is confidential (%s)',
  (confidential) => {
    const { ana, id } = commented();
    editItem(ana.doc, ana.item, { confidential });
    const other = present(addItem(ana.doc, newId, present(readMeeting(ana.doc).days[0]?.blocks[0]).id, {}));
    const there = openEditor(present(itemText(ana.doc, other, 'minutes')), newId);
    ana.select(present(LINES[1])).clip('cut');
    send(there.editor, 'paste', ana.clipboard);
    const moved = confidential ? { item: ana.item, words: '' } : { item: other, words: 'roofer 4000' };
    expect(threadOf(ana, id)).toMatchObject({ passage: moved, isConfidential: confidential });
    there.editor.commands.undo();
    ana.editor.commands.undo();
    expect(threadOf(ana, id).passage).toMatchObject({ item: ana.item, words: 'roofer 4000' });
    there.dispose();
  },
);

test('a comment follows its line into the slot of a round', () => {
  const { ana, id } = commented();
  const line = {
    name: 'minutes',
    id: present(layoutOf(ana.text).lines[1]?.segments[0]).id,
    isTitle: false,
  } as const;
  const slot = { key: 'a', title: 'Roof', presenters: [], duration: '', lines: [line] };
  makeRound(ana.doc, ana.item, [{ ...slot, minutes: fromOutline(LINES.slice(1, 2)) }]);
  expect(threadOf(ana, id)).toMatchObject({ title: 'Roof', passage: { words: 'roofer 4000' } });
});

test('commenting is no edit, is in no copy, and outlasts a restore', () => {
  const ana = new Peer(startWith(LINES), 1);
  const [version, before] = [fork(ana.doc), readRecord(ana.doc)];
  const id = comment(ana.select('4000'));
  suggest(ana.select('May'), 'June');
  const after = readRecord(ana.doc);
  expect(sealRecord(after)).toBe(sealRecord(before));
  const options = {
    ...defaultPublishOptions('minutes', signed(ana).at),
    proposals: true,
    comments: true,
    confidential: true,
  };
  expect(embeddedRecord(redact(after, options))).toEqual(embeddedRecord(redact(before, options)));
  restoreVersion(ana.doc, version, newId);
  expect(wordsOf(ana, id)).toBe('4000');
});

test('D161: a reply made apart outlasts the deletion of its thread, and a reply reopens', () => {
  const { ana, ben, id } = commented();
  sync(ana, ben);
  removeComment(ana.doc, id);
  expect(readThreads(ana.doc)).toEqual([]);
  markThread(ben.doc, newId, id, 'resolve', signed(ben));
  expect(threadOf(ben, id).state).toBe('resolved');
  addReply(ben.doc, newId, id, { ...signed(ben), text: 'It is' });
  sync(ana, ben);
  expect(threadOf(ana, id)).toMatchObject({
    state: 'open',
    first: { text: '' },
    rest: [{}, { text: 'It is' }],
  });
});

test('comments on a deleted item can still be read, and are in no file', () => {
  const { ana, id } = commented();
  removeItem(ana.doc, ana.item);
  expect(threadOf(ana, id)).toMatchObject({ isItemDeleted: true, quote: 'roofer 4000' });
  expect(readRecord(ana.doc).comments).toEqual([]);
  expect(bytesOf(present(encodeWithoutDeleted(ana.doc)))).not.toMatch(/roofer|Is that so/);
});

test('D80: threads and their places survive JSON', () => {
  const { ana, id } = commented();
  addReply(ana.doc, newId, id, { ...signed(ana), text: '@Ben yes', mentions: ['ben' as never] });
  markThread(ana.doc, newId, id, 'resolve', signed(ana));
  suggest(ana.select('the garden'), '');
  suggest(ana.select('in May'), 'in June');
  ana.select('May').type('July');
  const json = writeMeetingJson(readRecord(ana.doc));
  const [read, doc] = [readMeetingJson(json), new Y.Doc()];
  writeRecord(doc, present(read.ok ? read.value : null));
  expect(readRecord(doc).comments).toHaveLength(5);
  expect(readRecord(doc).comments).toEqual(readRecord(ana.doc).comments);
});

test('D162: erasing takes quotations of deleted words and deleted comments, also from a file', () => {
  const { ana, id } = commented();
  const kept = comment(ana.select('garden'), { text: 'First hunter2' });
  editComment(ana.doc, kept, 'Which one?');
  removeComment(ana.doc, comment(ana.select('Roof'), { text: 'hunter2', replacement: 'hunter2' }));
  ana.select('4000').press('Backspace');
  const whole = Y.encodeStateAsUpdate(ana.doc);
  expect(bytesOf(whole)).toMatch(/hunter2/);
  expect(bytesOf(present(encodeWithoutDeleted(ana.doc)))).not.toMatch(/4000|hunter2/);

  purgeDeletedText(ana.doc);
  ana.doc.transact(() => eraseCommentCopies(ana.doc));
  restoreWithheld(ana.doc, [Y.encodeStateAsUpdate(ana.doc), whole]);
  expect(bytesOf(Y.encodeStateAsUpdate(fork(ana.doc)))).not.toMatch(/4000|hunter2/);
  expect([wordsOf(ana, id), threadOf(ana, kept).quote]).toEqual(['roofer ', 'garden']);
});
