import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { eraseMoved } from '../../../../renderer/session/closed/move.ts';
import { blankWords, copyWords, readWords } from '../../../../shared/doc/closed/move-words.ts';
import { PURGE } from '../../../../shared/doc/origins.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { hasWords } from '../../../../shared/domain/closed/words.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { conflictsIn } from '../../../../shared/text/crdt/conflicts.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { EMPTY_RICH_DOC } from '../../../../shared/text/rich-text.ts';
import { fork, itemOf, meet, newId, present, type } from '../../../shared/doc/peers.ts';
import { day, ids, item, NOW, person } from '../../../shared/publish/sample-record.ts';
import { splice } from '../../../shared/text/edit.ts';
import { weekly } from '../series/desk.ts';

const [NEWS, PAY] = ['news', 'pay'] as [ItemId, ItemId];
const minutes = (doc: Y.Doc, id: ItemId) => present(itemText(doc, id, 'minutes'));
const stored = (doc: Y.Doc) => Buffer.from(Y.encodeStateAsUpdate(fork(doc))).toString('latin1');

function board(fields = {}): Y.Doc {
  const doc = new Y.Doc();
  const people = [person('ben', 'Ben'), { ...person('eve', 'zqPerson'), kind: 'named' as const }];
  const days = [day('d', '2030-01-01', [item(NEWS), item(PAY, fields)])];
  writeRecord(doc, { ...weekly('2030-01-01'), people, days });
  return doc;
}

/** Returns the session. */
function close(doc: Y.Doc): Y.Doc {
  const [session, words] = [board(), readWords(doc, [PAY])];
  session.transact(() => copyWords(session, words, true));
  doc.transact(() => blankWords(doc, [PAY], words, 'en'), PURGE);
  eraseMoved({ newId, now: () => NOW } as never, doc, [PAY]);
  return session;
}

type Edit = (doc: Y.Doc, id: ItemId, word: string) => unknown;
const EDITS: Record<string, Edit> = {
  replaces: (doc, id, word) => splice(minutes(doc, id), 0, 8, 7, word),
  corrects: (doc, id, word) => splice(minutes(doc, id), 0, 12, 1, word),
  appends: (doc, id, word) => splice(minutes(doc, id), 0, Infinity, 0, ` ${word}`),
  cuts: (doc, id) => splice(minutes(doc, id), 0, 0, 15, ''),
  empties: (doc, id) => doc.transact(() => writeRichText(minutes(doc, id), EMPTY_RICH_DOC)),
};
const PAIRS = Object.keys(EDITS).flatMap((a, at, all) => all.slice(at).map((b) => [a, b] as const));

test.each(PAIRS)(
  'D191: where one person %s and another %s, closing leaves no word beside the conflict',
  (a, b) => {
    for (const where of [[PAY], [NEWS], [PAY, NEWS]]) {
      const doc = board();
      type(minutes(doc, PAY), 'zqFirst zqAgain zqThird');
      type(minutes(doc, NEWS), 'okFirst okAgain okThird');
      const other = fork(doc);
      for (const id of where) {
        EDITS[a]?.(doc, id, id === PAY ? 'zqAna' : 'okAna');
        EDITS[b]?.(other, id, id === PAY ? 'zqBen' : 'okBen');
      }
      meet(doc, other);
      const news = () => [
        readRecord(doc).days[0]?.blocks[0]?.items[0],
        layoutOf(minutes(doc, NEWS)).lines.flatMap((line) => conflictsIn(doc, line)).length,
      ];
      const [before, shown] = [news(), JSON.stringify(readRecord(doc)).match(/zq[A-Z][a-z]{2}/g) ?? []];
      const session = JSON.stringify(readRecord(close(doc)));
      for (const word of shown) expect(session).toContain(word);
      expect([where, stored(doc).match(/zq[A-Z][a-z]{2}/g), hasWords(readWords(doc, [PAY]))]).toEqual([
        where,
        ['zqPer'],
        false,
      ]);
      expect(news()).toEqual(before);
    }
  },
);

test('D191: links and pictures go too, also beside a conflict', () => {
  const doc = board();
  const link = { type: 'link', attrs: { href: 'https://example.org/zqLink' } } as const;
  const content = [{ type: 'text', text: 'zqFirst zqAgain zqThird', marks: [link] }] as const;
  const image = { type: 'image', attrs: { file: null, alt: 'zqImage', width: null } } as const;
  doc.transact(() =>
    writeRichText(minutes(doc, PAY), { type: 'doc', content: [{ type: 'paragraph', content }, image] }),
  );
  const other = fork(doc);
  EDITS.replaces?.(doc, PAY, 'zqAna');
  EDITS.empties?.(other, PAY, '');
  meet(doc, other);
  expect(JSON.stringify(readRecord(close(doc)))).toContain('zqAna');
  expect(stored(doc).match(/zq[A-Z][a-z]{2}/g)).toEqual(['zqPer']);
});

test('the presenters of a closed item move into its session, and so does a person whom nothing else names', () => {
  const doc = board({ presenters: ids('eve', 'ben') });
  const session = close(doc);
  expect([itemOf(session, PAY).presenters, itemOf(doc, PAY).presenters]).toEqual([['eve', 'ben'], []]);
  expect(stored(doc)).not.toContain('zqPerson');
});
