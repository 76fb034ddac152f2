// Three people write under a list of teams, turn it into a round, undo and sync, in any order.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { slotsOfLists } from '../../../renderer/session/meeting/agenda/round-slots.ts';
import { makeRound } from '../../../shared/doc/commands/make-round.ts';
import { mergeSlots } from '../../../shared/doc/merge-slots.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { twinSlots } from '../../../shared/doc/slot-sources.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { replaceText } from '../../../shared/text/crdt/write/write-rich-text.ts';
import type { RichDoc } from '../../../shared/text/rich-text.ts';
import { createScene, fork, meet, present } from './peers.ts';

interface Node {
  type: string;
  text?: string;
  content?: Node[];
}

const list = (...content: Node[]): Node => ({ type: 'bulletList', content });
const bullet = (text: string, ...under: Node[]): Node => ({
  type: 'listItem',
  content: [{ type: 'paragraph', content: [{ type: 'text', text }] }, ...under],
});
const wordsOf = (item: Node): Node | undefined => item.content?.[0]?.content?.at(-1);
const isNote = (text = ''): boolean => text.startsWith('x');

function notesIn(parent: Node): { siblings: Node[]; note: Node }[] {
  const siblings = parent.content ?? [];
  return siblings.flatMap((note) =>
    note.type === 'listItem' && isNote(wordsOf(note)?.text) ? { siblings, note } : notesIn(note),
  );
}

const spotsOf = (doc: Y.Doc) =>
  agendaItems(readRecord(doc).days).flatMap(({ id, minutes }) => {
    const text = structuredClone(minutes) as unknown as Node;
    return notesIn(text).map((spot) => ({ ...spot, id, text }));
  });

/** Adds `word` to a note, or as a new one. Each note is reworded once, because rival wordings wait for a person. */
function write(doc: Y.Doc, pick: number, word: string, reworded: Set<string>): boolean {
  const spots = spotsOf(doc);
  const spot = spots[pick % spots.length];
  if (!spot) return false;
  const words = present(wordsOf(spot.note));
  const [head = ''] = (words.text ?? '').split(' ');
  if (pick >= 50 || reworded.has(head))
    spot.siblings.splice(spot.siblings.indexOf(spot.note) + 1, 0, bullet(word));
  else {
    words.text += ` ${word}`;
    reworded.add(head);
  }
  doc.transact(() => replaceText(present(itemText(doc, spot.id, 'minutes')), spot.text as RichDoc), 'editor');
  return true;
}

/** Deletes a note that nobody has reworded, from the list or from its slot, and returns its word. */
function remove(doc: Y.Doc, pick: number, reworded: Set<string>): string | undefined {
  const all = spotsOf(doc);
  const headOf = (note: Node): string => wordsOf(note)?.text?.split(' ')[0] ?? '';
  const spots = all.filter(
    ({ note, siblings }) =>
      siblings.length > 1 &&
      !reworded.has(headOf(note)) &&
      all.filter((other) => headOf(other.note) === headOf(note)).length === 1,
  );
  const spot = spots[pick % spots.length];
  if (!spot) return undefined;
  spot.siblings.splice(spot.siblings.indexOf(spot.note), 1);
  doc.transact(() => replaceText(present(itemText(doc, spot.id, 'minutes')), spot.text as RichDoc), 'editor');
  const word = present(wordsOf(spot.note)?.text);
  reworded.add(headOf(spot.note));
  return word;
}

/** Deletes the second word of a note that nobody has reworded, and returns it. */
function shorten(doc: Y.Doc, pick: number, reworded: Set<string>): string | undefined {
  const all = spotsOf(doc).filter(({ note }) => /^x\w+ xlong\d$/.test(wordsOf(note)?.text ?? ''));
  const spot = all[pick % all.length];
  const words = spot && wordsOf(spot.note);
  const [head = '', word] = words?.text?.split(' ') ?? [];
  const isOnce = all.filter(({ note }) => wordsOf(note)?.text === words?.text).length === 1;
  if (!spot || !words || !isOnce || reworded.has(head)) return undefined;
  words.text = head;
  reworded.add(head);
  doc.transact(() => replaceText(present(itemText(doc, spot.id, 'minutes')), spot.text as RichDoc), 'editor');
  return word;
}

test('D46: every word that anybody wrote stands once for each slot of its team, and all agree', () => {
  const act = fc.constantFrom(
    'write',
    'write',
    'write',
    'delete',
    'shorten',
    'convert',
    'convert',
    'undo',
    'sync',
    'sync',
  );
  const steps = fc.array(fc.tuple(fc.nat(2), act, fc.nat(99)), { minLength: 6, maxLength: 9 });
  fc.assert(
    fc.property(steps, (script) => {
      const scene = createScene();
      const id = scene.item({ title: 'Teams' });
      const teams = list(
        bullet('Loans', list(bullet('xa1'), bullet('xa2 xlong1'))),
        bullet('Archive', list(bullet('xb1 xlong2'))),
      );
      writeRichText(present(itemText(scene.doc, id, 'minutes')), {
        type: 'doc',
        content: [teams],
      } as RichDoc);
      const docs = [0, 1, 2].map(() => fork(scene.doc));
      const undo = docs.map((doc) => createUndoManager(doc));
      const [written, reworded] = [new Set(['xa1', 'xa2', 'xb1', 'xlong1', 'xlong2']), new Set<string>()];
      for (const [step, [who, kind, pick]] of script.entries()) {
        const doc = present(docs[who]);
        if (kind === 'write' && write(doc, pick, `xw${step}`, reworded)) written.add(`xw${step}`);
        if (kind === 'delete')
          for (const word of remove(doc, pick, reworded)?.split(' ') ?? []) written.delete(word);
        if (kind === 'shorten') written.delete(shorten(doc, pick, reworded) ?? '');
        if (kind === 'convert')
          makeRound(
            doc,
            id,
            slotsOfLists(doc, id, []).filter(({ label }) => !isNote(label)),
          );
        if (kind === 'undo') undo[who]?.undo();
        if (kind !== 'sync') continue;
        Y.applyUpdate(doc, Y.encodeStateAsUpdate(present(docs[(who + 1 + (pick % 2)) % 3])));
        mergeSlots(doc, id);
      }
      meet(...docs);
      for (let round = 0; docs.map((doc) => mergeSlots(doc, id)).includes(true); round += 1) {
        expect(round).toBeLessThan(4);
        meet(...docs);
      }
      const [record, ...others] = docs.map((doc) => readRecord(doc));
      for (const other of others) expect(other).toEqual(record);
      const items = agendaItems(present(record).days);
      const words = plainText(items.map(({ minutes }) => minutes))
        .split(/\s+/)
        .filter((word) => isNote(word));
      // The app tells of twins.
      const hasTwin = twinSlots(present(docs[0]), items).length > 0;
      expect(hasTwin).toBe(new Set(items.map(({ title }) => title)).size < items.length);
      if (hasTwin) expect(words).toEqual(expect.arrayContaining([...written]));
      else expect(words.sort()).toEqual([...written].sort());
    }),
    { seed: Number(process.env.QUORUM_SEED ?? 1), numRuns: Number(process.env.QUORUM_MERGES ?? 30) },
  );
});
