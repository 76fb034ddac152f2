// Two people work apart and exchange Quorum files without deleted text. QUORUM_LEAKS is the number of meetings.

import * as prng from 'lib0/prng';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { applyHistory } from '../../../renderer/session/library/file-sync/apply-history.ts';
import { editItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { addPerson, editPerson } from '../../../shared/doc/commands/people.ts';
import { LOCAL } from '../../../shared/doc/origins.ts';
import { purgeDeletedText } from '../../../shared/doc/purge.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import { encodeWithoutDeleted } from '../../../shared/doc/without-deleted.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { createScene, fork, meet, newId, outline, present, type } from '../../shared/doc/peers.ts';
import { action, day, doc, emptyRecord, item, para } from '../../shared/publish/sample-record.ts';
import { append, splice, wordsOf } from '../../shared/text/edit.ts';
import { EDITS } from './edits.ts';
import { rivalVersions, wordsIn } from './secrets.ts';

const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const MEETINGS = Number(process.env.QUORUM_LEAKS ?? 12);

const bytesOf = (state: Uint8Array) => Buffer.from(state).toString('latin1');
const fileOf = (doc: Y.Doc) => present(encodeWithoutDeleted(doc));
function opened(state: Uint8Array): Y.Doc {
  const doc = new Y.Doc();
  expect(applyHistory(doc, state)).toBe('changed');
  return doc;
}

/** An item whose minutes had a door code. */
function start() {
  const scene = createScene();
  const id = scene.item({ title: 'Keys' });
  const minutes = (doc: Y.Doc) => present(itemText(doc, id, 'minutes'));
  type(minutes(scene.doc), 'The code is 73915 for now');
  splice(minutes(scene.doc), 0, 12, 5, 'secret');
  return { ana: scene.doc, id, minutes, add: scene.item };
}

test('D131: a file without deleted text merges, there and back', () => {
  const { ana, minutes } = start();
  expect(bytesOf(Y.encodeStateAsUpdate(ana))).toContain('3915');
  expect(bytesOf(fileOf(ana))).not.toContain('3915');
  const ben = opened(fileOf(ana));
  append(minutes(ben), 0, ', says Ben');
  splice(minutes(ana), 0, 0, 3, 'Our');
  applyHistory(ana, fileOf(ben));
  applyHistory(ben, fileOf(ana));
  for (const doc of [ana, ben])
    expect(wordsOf(minutes(doc))).toEqual(['Our code is secret for now, says Ben']);
});

test('D131: a deleted item and a former name stay out', () => {
  const { ana, id } = start();
  editPerson(ana, addPerson(ana, newId, { name: 'hunter2' }), { name: 'Cem' });
  removeItem(ana, id);
  expect(bytesOf(Y.encodeStateAsUpdate(ana)).match(/Keys|code|hunter2/g)).toHaveLength(3);
  expect(bytesOf(fileOf(ana))).not.toMatch(/Keys|code|hunter2/);
});

test('D131: the typed fields of a deleted line stay out', () => {
  const { ana, minutes } = start();
  const fields = { status: 'deferred', deferredTo: 'hunter2', carriedFrom: 'swordfish' } as const;
  writeRichText(minutes(ana), doc(para('Stays'), action('pay', 'pay', fields)));
  writeRichText(minutes(ana), doc(para('Stays')));
  expect(bytesOf(Y.encodeStateAsUpdate(ana)).match(/hunter2|swordfish/g)).toHaveLength(2);
  expect(bytesOf(fileOf(ana))).not.toMatch(/hunter2|swordfish/);
});

test('D21: a purge does not bring back an item that was deleted, before or meanwhile', () => {
  const { ana, id } = start();
  const ben = fork(ana);
  removeItem(ana, id);
  for (const doc of [ana, ben]) purgeDeletedText(doc);
  expect(bytesOf(Y.encodeStateAsUpdate(fork(ana)))).not.toContain('3915');
  meet(ana, ben);
  expect(outline(ana)).toEqual(['Morning: ']);
});

test('D132: whoever wrote in an item that the sender deleted keeps all of it', () => {
  const { ana, id, minutes } = start();
  const ben = fork(ana);
  append(minutes(ben), 0, ', says Ben');
  removeItem(ana, id);
  applyHistory(ben, fileOf(ana));
  meet(ana, ben);
  expect([outline(ana), wordsOf(minutes(ana))]).toEqual([
    ['Morning: Keys'],
    ['The code is secret for now, says Ben'],
  ]);
});

test.each(['sender', 'recipient'])(
  'D132: an item that was deleted and brought back is whole, merged first by the %s',
  (first) => {
    const { ana, id, minutes } = start();
    const undo = createUndoManager(ana);
    removeItem(ana, id);
    const ben = opened(fileOf(ana));
    undo.undo();
    for (const to of first === 'sender' ? [ana, ben] : [ben, ana]) {
      const from = to === ana ? ben : ana;
      applyHistory(to, fileOf(from));
      expect([outline(to), wordsOf(minutes(to))]).toEqual([
        ['Morning: Keys'],
        ['The code is secret for now'],
      ]);
    }
  },
);

test('there is no history where it would show deleted text', () => {
  const { ana, id } = start();
  editItem(ana, id, { tickets: ['DOOR-73915'] });
  expect(encodeWithoutDeleted(ana)).not.toBeNull();
  editItem(ana, id, { tickets: [] });
  expect(encodeWithoutDeleted(ana)).toBeNull();
});

test('D131, D132: files hold no deleted word, and merging by them loses none', {
  timeout: 120_000 + MEETINGS * 5_000,
}, () => {
  const all: typeof EDITS = {
    ...EDITS,
    rename: (s) => editItem(s.doc, agendaItems(s.meeting.days)[s.pick(3)]?.id as never, { title: s.word() }),
  };
  const names = Object.keys(all);
  const files = { made: 0, refused: 0, withheld: 0 };
  for (let seed = FIRST; seed < FIRST + MEETINGS; seed += 1) {
    const random = prng.create(seed);
    const pick = (n: number) => (n > 0 ? prng.uint32(random, 0, n - 1) : 0);
    let count = 0;
    const [newId, word] = [() => `id-${++count}`, () => `ww${++count}x`];
    const ana = Object.assign(new Y.Doc(), { clientID: ++count });
    writeRecord(ana, emptyRecord({ days: [day('d', '2026-03-10', [item('first'), item('second')])] }));
    const people = [ana, Object.assign(fork(ana), { clientID: ++count })];
    const undos = people.map((doc) => createUndoManager(doc));
    const steps = [`seed ${seed}`];
    for (let step = 0; step < 80; step += 1) {
      const [who, roll] = [pick(2), pick(100)];
      const [doc, other] = [present(people[who]), present(people[1 - who])];
      const name = roll < 78 ? present(names[pick(names.length)]) : roll < 88 ? 'undo' : 'send';
      steps.push(`${who} ${name}`);
      if (name === 'undo') undos[who]?.undo();
      else if (name !== 'send')
        doc.transact(() => all[name]?.({ doc, meeting: readMeeting(doc), newId, word, pick }), LOCAL);
      else {
        const state = encodeWithoutDeleted(doc);
        files[state ? 'made' : 'refused'] += 1;
        if (!state) continue;
        const shown = new Set(wordsIn([readRecord(doc), rivalVersions(doc)]));
        const deletedIn = (bytes: Uint8Array) => wordsIn(bytesOf(bytes)).filter((one) => !shown.has(one));
        expect(deletedIn(state), steps.join(', ')).toEqual([]);
        files.withheld += deletedIn(Y.encodeStateAsUpdate(doc)).length;
        // Words that both show, and that would stay if they met over the network.
        const live = fork(other);
        Y.applyUpdate(live, Y.encodeStateAsUpdate(doc));
        const seen = new Set([...shown, ...wordsIn(readRecord(other))]);
        const expected = wordsIn(readRecord(live)).filter((one) => seen.has(one));
        expect(applyHistory(other, state)).not.toBe('invalid');
        undos[1 - who]?.clear();
        const merged = new Set(wordsIn(readRecord(other)));
        expect(
          expected.filter((one) => !merged.has(one)),
          steps.join(', '),
        ).toEqual([]);
      }
    }
  }
  expect(files.withheld).toBeGreaterThan(MEETINGS);
  expect(files.refused).toBeLessThan(files.made / 10);
});
