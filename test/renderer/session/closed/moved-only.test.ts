// Ben writes under News while offline, and Ana closes Pay or moves on to it.

import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { knownLines } from '../../../../renderer/editor/find/known-lines.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { eraseMoved } from '../../../../renderer/session/closed/move.ts';
import { noteLineStarts } from '../../../../renderer/session/meeting/text/note-line-starts.ts';
import { dropMovedLines } from '../../../../shared/doc/closed/drop-moved-lines.ts';
import { blankWords, readWords } from '../../../../shared/doc/closed/move-words.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { moveMinutes } from '../../../../shared/doc/commands/move-minutes.ts';
import { countConflicts } from '../../../../shared/doc/conflicts.ts';
import { eraseDeletedText } from '../../../../shared/doc/erase.ts';
import { eraseFromVersion } from '../../../../shared/doc/erase-version.ts';
import { lastErasure, readErasures } from '../../../../shared/doc/erasures.ts';
import { PURGE } from '../../../../shared/doc/origins.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { noteWriter } from '../../../../shared/doc/writers.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { ITEMS, noteTaker } from '../../../convergence/forgotten-next/note-taker.ts';
import { closeItem } from '../../../shared/doc/close-item.ts';
import { fork, meet, newId } from '../../../shared/doc/peers.ts';
import { action, NOW, para } from '../../../shared/publish/sample-record.ts';
import { splice } from '../../../shared/text/edit.ts';

const [NEWS, PAY] = ITEMS;
const wordsIn = (text: string) => [...new Set(text.match(/(zq|ok)[A-Z][a-z]{2}/g))].sort();
const stored = (doc: Y.Doc) => wordsIn(Buffer.from(Y.encodeStateAsUpdate(fork(doc))).toString('latin1'));
const shown = (doc: Y.Doc) => wordsIn(JSON.stringify(readRecord(doc)));

function move(doc: Y.Doc): void {
  const words = readWords(doc, [PAY]);
  doc.transact(() => blankWords(doc, [PAY], words, 'en'), PURGE);
  eraseMoved({ newId, now: () => NOW } as never, doc, [PAY]);
}

function withLateLine(line: RichBlock = para('zqLat')) {
  const ana = noteTaker();
  closeItem(ana.doc, PAY, ['ben']);
  ana.press({ type: 'start', item: NEWS }, 0);
  ana.write(NEWS, para('okOld okNew'));
  const ben = noteTaker(fork(ana.doc));
  noteWriter(ben.doc, ben.doc.clientID, { user: 'ben', name: 'Ben' });
  noteLineStarts(ben.doc, ben.open.meeting.getState, ben.clock.now);
  ana.press({ type: 'next', from: NEWS, to: PAY }, 10);
  ben.clock.minutes = 11;
  ben.write(NEWS, line);
  meet(ana.doc, ben.doc);
  return { ana, ben };
}

test.each([false, true])(
  'D191: a move leaves other items’ deleted text and versions alone (after an erasure: %s)',
  (wasErased) => {
    const { doc, write, text } = noteTaker();
    if (wasErased) eraseDeletedText(doc, NOW);
    const asked = lastErasure(doc);
    editItem(doc, NEWS, { title: 'okTit' });
    editItem(doc, PAY, { title: 'zqTit' });
    write(NEWS, para('okOld okNew'));
    write(PAY, para('zqOld zqNew'));
    const [version, ben] = [fork(doc), noteTaker(fork(doc))];
    for (const item of [NEWS, PAY]) splice(ben.text(item), 0, 0, 6, '');
    editItem(ben.doc, NEWS, { title: 'News' });
    meet(doc, ben.doc);
    move(doc);
    eraseFromVersion(version, doc);
    expect([stored(doc), stored(version)]).toEqual([
      ['okNew', 'okOld'],
      ['okNew', 'okOld', 'okTit'],
    ]);
    expect([lastErasure(doc), readErasures(doc).length]).toEqual([asked, wasErased ? 2 : 1]);
    expect(layoutOf(text(NEWS)).lines).toHaveLength(1);
  },
);

test('D191: moving a late line erases it, and no other deleted word of the item that it stood in', () => {
  const { ana, ben } = withLateLine();
  const version = fork(ana.doc);
  splice(ben.text(NEWS), 0, 0, 6, '');
  meet(ana.doc, ben.doc);
  move(ana.doc);
  eraseFromVersion(version, ana.doc);
  for (const each of [ana.doc, version]) expect(stored(each)).toEqual(['okNew', 'okOld']);
  expect(shown(version)).toEqual(['okNew', 'okOld']);
});

test('a version from before a late action item moved shows neither its words nor its due date', () => {
  const { ana } = withLateLine(action('late', 'zqAct', { due: '2027-02-05' as CalendarDate }));
  const version = fork(ana.doc);
  move(ana.doc);
  eraseFromVersion(version, ana.doc);
  dropMovedLines(version, ana.doc);
  expect(JSON.stringify(readRecord(version))).not.toContain('2027-02-05');
  expect(shown(version)).toEqual(['okNew', 'okOld']);
});

test('D191: lines that were moved into the item before it closed are erased where they came from', () => {
  const { doc, write, text, press } = noteTaker();
  press({ type: 'start', item: NEWS }, 0);
  write(NEWS, para('okNew'));
  write(NEWS, para('zqNew'));
  const segment = layoutOf(text(NEWS)).lines[1]?.segments[0]?.id ?? '';
  moveMinutes(doc, { item: NEWS, segment }, PAY, 'below');
  move(doc);
  expect(stored(doc)).toEqual(['okNew']);
});

test('D191: a late line for a closed session is in no record, search or list of conflicts until it has moved', () => {
  const { ana, ben } = withLateLine();
  for (const { doc, text } of [ana, ben])
    expect([
      shown(doc),
      countConflicts(doc, NEWS),
      findFindings(text(NEWS)),
      knownLines(new Map()).read(text(NEWS)),
    ]).toEqual([['okNew', 'okOld'], 0, [], ['okOld okNew']]);
  expect(JSON.stringify(readWords(ana.doc, [PAY]))).toContain('zqLat');
});

test('D191: what is typed below a late line while it moves follows it, and later lines of the item stay public', () => {
  const { ana, ben } = withLateLine();
  move(ana.doc);
  ben.write(NEWS, para('zqNext'));
  meet(ana.doc, ben.doc);
  expect(JSON.stringify(readWords(ana.doc, [PAY]))).toContain('zqNext');
  move(ana.doc);
  ana.write(NEWS, para('okEnd'));
  expect([shown(ana.doc), stored(ana.doc)]).toEqual(Array(2).fill(['okEnd', 'okNew', 'okOld']));
});
