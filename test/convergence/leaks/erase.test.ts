// Two people edit apart, meet and erase at random. QUORUM_LEAKS is the number of meetings.

import * as prng from 'lib0/prng';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { checkDocument } from '../../../shared/doc/check-document.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import { eraseFromVersion } from '../../../shared/doc/erase-version.ts';
import { LOCAL } from '../../../shared/doc/origins.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { fork, meet, present } from '../../shared/doc/peers.ts';
import { day, emptyRecord, item } from '../../shared/publish/sample-record.ts';
import { EDITS } from './edits.ts';
import { rivalVersions, wordsIn } from './secrets.ts';

const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const MEETINGS = Number(process.env.QUORUM_LEAKS ?? 8);
const ALL: typeof EDITS = {
  ...EDITS,
  rename: (s) => editItem(s.doc, agendaItems(s.meeting.days)[s.pick(3)]?.id as never, { title: s.word() }),
};

const heldBy = (doc: Y.Doc) => wordsIn(Buffer.from(Y.encodeStateAsUpdate(doc)).toString('latin1'));
const shownBy = (doc: Y.Doc) => wordsIn([readRecord(doc), rivalVersions(doc)]);
const without = (words: string[], others: string[]) => words.filter((word) => !others.includes(word));

test('D134 D135: an erasure takes every deleted word out of the meeting and its versions, and no other', {
  timeout: MEETINGS * 10_000,
}, () => {
  const names = Object.keys(ALL);
  const tally = { whole: 0, partly: 0, words: 0 };
  for (let seed = FIRST; seed < FIRST + MEETINGS; seed += 1) {
    const random = prng.create(seed);
    const pick = (n: number) => (n > 0 ? prng.uint32(random, 0, n - 1) : 0);
    let count = 0;
    const [newId, word] = [() => `id-${++count}`, () => `ww${++count}x`];
    const ana = Object.assign(new Y.Doc(), { clientID: ++count });
    writeRecord(ana, emptyRecord({ days: [day('d', '2026-03-10', [item('first'), item('second')])] }));
    const ben = Object.assign(fork(ana), { clientID: ++count });
    const undos = [ana, ben].map((doc) => createUndoManager(doc));
    let version = fork(ana);
    for (let step = 1; step <= 90; step += 1) {
      const [who, roll, label] = [pick(2), pick(100), `seed ${seed}, step ${step}`];
      const doc = who ? ben : ana;
      if (roll < 8) meet(ana, ben);
      else if (roll < 16) undos[who]?.undo();
      else if (roll < 22) version = fork(ana);
      else {
        const edit = ALL[present(names[pick(names.length)])];
        doc.transact(() => edit?.({ doc, meeting: readMeeting(doc), newId, word, pick }), LOCAL);
      }
      if (step % 30 > 0) continue;
      const [record, shown, saved] = [readRecord(ana), shownBy(ana), shownBy(version)];
      tally.words += without(heldBy(ana), shown).length;
      const isWhole = eraseDeletedText(ana, step as never);
      tally[isWhole ? 'whole' : 'partly'] += 1;
      expect([readRecord(ana), shownBy(ana)], label).toEqual([record, shown]);
      eraseFromVersion(version, ana);
      expect(checkDocument(version), label).toEqual([]);
      if (isWhole) expect(without([...heldBy(ana), ...heldBy(fork(version))], shown), label).toEqual([]);
      const both = fork(version);
      Y.applyUpdate(both, Y.encodeStateAsUpdate(ana));
      expect(readRecord(both), label).toEqual(record);
      expect(without(shownBy(fork(version)), [...saved, ...shown]), label).toEqual([]);
      if (pick(2) === 0) continue;
      meet(ana, ben);
      expect(readRecord(ben), label).toEqual(readRecord(ana));
    }
  }
  expect(tally.words).toBeGreaterThan(MEETINGS);
  expect(tally.partly).toBeLessThan(tally.whole / 5);
});
