import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { changesBetween } from '../../../shared/doc/changes-between.ts';
import { checkDocument } from '../../../shared/doc/check-document.ts';
import { replaceEverywhere } from '../../../shared/doc/commands/replace-everywhere.ts';
import { eraseBeforeSharing, eraseDeletedText } from '../../../shared/doc/erase.ts';
import { eraseFromVersion } from '../../../shared/doc/erase-version.ts';
import { notingDeletion } from '../../../shared/doc/large-deletions/note.ts';
import { readLargeDeletions } from '../../../shared/doc/large-deletions/read.ts';
import { restoreDeletion } from '../../../shared/doc/large-deletions/restore.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { repairDocument } from '../../../shared/doc/repair-document.ts';
import { restoreVersion } from '../../../shared/doc/restore-version.ts';
import { metaOf, overviewOf } from '../../../shared/doc/schema.ts';
import { seedRecord } from '../../../shared/doc/seed-record.ts';
import { writeRichText } from '../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import { upgrade } from '../../../shared/doc/upgrade.ts';
import { encodeWithoutDeleted } from '../../../shared/doc/without-deleted.ts';
import { asOverview } from '../../../shared/domain/overview.ts';
import { linesIn } from '../../../shared/domain/registers/registers.ts';
import { EMPTY_QUERY, finderOf } from '../../../shared/domain/search/find-words.ts';
import { passagesOf } from '../../../shared/domain/search/passages.ts';
import { planAgain } from '../../../shared/domain/series/plan-again.ts';
import { whatIsSaid } from '../../../shared/domain/versions/said.ts';
import { MAX_TEXT } from '../../../shared/text/crdt/size.ts';
import { checkRichDoc } from '../../../shared/text/rich-text-check.ts';
import { decision, NOW, para, doc as richText } from '../publish/sample-record.ts';
import { append, wordsOf } from '../text/edit.ts';
import { createScene, date, fork, meet, newId, present, type } from './peers.ts';
import { richDoc } from './rich-docs.ts';

const write = (doc: Y.Doc, ...lines: string[]): void =>
  writeRichText(overviewOf(doc), richText(...lines.map((line) => para(line))));
const linesOf = (doc: Y.Doc): string[] => wordsOf(overviewOf(doc)).filter(Boolean);
const bytesOf = (update: Uint8Array): string => Buffer.from(update).toString('latin1');

function meeting(...lines: string[]): Y.Doc {
  const { doc } = createScene();
  if (lines.length > 0) write(doc, ...lines);
  return doc;
}

describe('the overview in a document', () => {
  test('D7: two peers who upgrade and first type in it apart keep both lines', () => {
    const ann = meeting();
    metaOf(ann).set('schema', 6);
    const ben = fork(ann);
    expect([upgrade(ann), upgrade(ben)]).toEqual([true, true]);
    type(overviewOf(ann), 'Agree on the budget');
    type(overviewOf(ben), 'Choose a roofer');
    meet(ann, ben);
    expect(linesOf(ann).toSorted()).toEqual(['Agree on the budget', 'Choose a roofer']);
    expect(readRecord(ben)).toEqual(readRecord(ann));
  });

  test('a record has none while it is empty, and says something else once it has words', () => {
    const doc = meeting();
    const before = whatIsSaid(readRecord(doc), 'approved');
    write(doc, 'Budget');
    expect(whatIsSaid(readRecord(doc), 'approved')).not.toBe(before);
    write(doc, '');
    expect(readRecord(doc)).not.toHaveProperty('overview');
    expect(whatIsSaid(readRecord(doc), 'approved')).toBe(before);
  });

  test('D80: it survives writing a record, and two people who seed one record get it once', () => {
    const record = readRecord(meeting('Budget', 'Roof'));
    const [written, ann, ben] = [new Y.Doc(), new Y.Doc(), new Y.Doc()];
    writeRecord(written, record);
    for (const doc of [ann, ben]) seedRecord(doc, record);
    meet(ann, ben);
    for (const doc of [written, ann]) expect(linesOf(doc)).toEqual(['Budget', 'Roof']);
  });

  test('D7: a decision that a peer put into it reads as a paragraph', () => {
    const doc = meeting();
    writeRichText(overviewOf(doc), richText(decision('d1', 'We ship')));
    expect(readRecord(doc).overview).toEqual(richText(para('We ship')));
  });

  test('D7: any text becomes a valid overview without line kinds or pictures, and keeps its words', () => {
    const words = (value: unknown): string[] =>
      JSON.stringify(value).match(/"text":"(?:[^"\\]|\\.)*"/g) ?? [];
    const letters = (value: unknown): number => words(value).reduce((sum, { length }) => sum + length - 9, 0);
    fc.assert(
      fc.property(richDoc, (text) => {
        const { overview = richText(para()) } = asOverview(text);
        expect([checkRichDoc(overview).ok, linesIn(overview)]).toEqual([true, []]);
        expect(JSON.stringify(overview)).not.toContain('"type":"image"');
        expect(letters(overview)).toBeGreaterThanOrEqual(letters(text));
      }),
      { numRuns: 50 },
    );
  });

  test('the next meeting does not get it', () => {
    const how = { title: 'Next', series: '', timeZone: null, template: false, next: [], createdAt: NOW };
    const all = { ...how, dates: [date('2026-04-10')], agenda: 'all', prep: true, proposals: true } as const;
    expect(planAgain(readRecord(meeting('Budget')), all, newId)).not.toHaveProperty('overview');
  });

  test('search finds it, and Replace all changes it', () => {
    const doc = meeting('Mend the gutter');
    replaceEverywhere(doc, finderOf({ ...EMPTY_QUERY, words: 'Mend' }), 'Clear', []);
    expect(passagesOf(readRecord(doc))[0]).toMatchObject({ kind: 'overview', text: 'Clear the gutter' });
  });

  test('History shows a changed line with its writer', () => {
    const then = meeting('Budget');
    const now = fork(then);
    append(overviewOf(now), 0, ' agreed');
    const stateOf = (doc: Y.Doc) => ({ doc, record: readRecord(doc) });
    const writers = new Map([[now.clientID, { user: 'u1', name: 'Ann' } as never]]);
    expect(changesBetween(stateOf(then), stateOf(now), writers)).toMatchObject([
      { part: 'overview', texts: [{ lines: [{ after: { words: 'Budget agreed' }, by: ['Ann'] }] }] },
    ]);
  });

  test('D100: a restore brings it back, and undoing that keeps what a colleague wrote since', () => {
    const doc = meeting('Budget', 'Roof');
    const version = fork(doc);
    write(doc, 'Budget');
    const undo = createUndoManager(doc);
    restoreVersion(doc, version, newId);
    expect(linesOf(doc)).toEqual(['Budget', 'Roof']);
    const peer = fork(doc);
    append(overviewOf(peer), 1, ' and gutters');
    meet(doc, peer);
    undo.undo();
    expect(linesOf(doc).map((line) => line.trim())).toEqual(['Budget', 'and gutters']);
  });

  test('restoring only the plan leaves it alone', () => {
    const doc = meeting();
    const version = fork(doc);
    write(doc, 'Budget');
    restoreVersion(doc, version, newId, ['items']);
    expect(linesOf(doc)).toEqual(['Budget']);
  });

  test('D170: a large deletion in it can be restored', () => {
    const lines = Array.from({ length: 7 }, (_, index) => `Point number ${index}`);
    const doc = meeting(...lines);
    notingDeletion(overviewOf(doc), () => write(doc, ''));
    const [deletion] = readLargeDeletions(doc);
    expect(deletion).toMatchObject({ titles: [], lines: 7 });
    restoreDeletion(doc, present(deletion).id);
    expect(linesOf(doc)).toEqual(lines);
  });

  test('D134: its deleted words leave an erased meeting, its saved versions, a first share and a file', () => {
    const doc = meeting('Budget', 'Xylophone');
    const version = fork(doc);
    write(doc, 'Budget');
    expect(bytesOf(Y.encodeStateAsUpdate(doc))).toContain('Xylophone');
    const [shared, file] = [fork(doc), present(encodeWithoutDeleted(doc))];
    eraseBeforeSharing(shared);
    expect(eraseDeletedText(doc, NOW)).toBe(true);
    eraseFromVersion(version, doc);
    for (const bytes of [file, ...[doc, shared, version].map((each) => Y.encodeStateAsUpdate(each))])
      expect(bytesOf(bytes)).not.toContain('Xylophone');
    expect([linesOf(doc), linesOf(shared)]).toEqual([['Budget'], ['Budget']]);
  });

  test.for([
    ['a line of its own', (text: Y.XmlFragment) => text.push([new Y.XmlText('x'.repeat(MAX_TEXT))])],
    ['an existing line', (text: Y.XmlFragment) => (text.get(0) as Y.Text).insert(6, 'x'.repeat(MAX_TEXT))],
  ] as const)('D97: peers who repair a flood in %s at once get the good words once', ([, flood]) => {
    const ann = meeting('Budget', 'Roof');
    const good = fork(ann);
    flood(overviewOf(ann));
    const ben = fork(ann);
    expect(checkDocument(ann)).toMatchObject([{ kind: 'too-long', root: 'overview' }]);
    for (const doc of [ann, ben]) expect(repairDocument(doc, good)).toEqual([]);
    meet(ann, ben);
    expect([linesOf(ann), linesOf(ben)]).toEqual([linesOf(good), linesOf(good)]);
  });
});
