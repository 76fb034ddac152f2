// @vitest-environment happy-dom
import { describe, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { findHits } from '../../../../renderer/editor/find/hits.ts';
import { replaceHits } from '../../../../renderer/editor/find/replace-hits.ts';
import { motionsOf, recordResult } from '../../../../renderer/editor/motions/motions.ts';
import { removeBlock } from '../../../../shared/doc/commands/blocks.ts';
import { addItem, editItem } from '../../../../shared/doc/commands/items.ts';
import { moveMinutes } from '../../../../shared/doc/commands/move-minutes.ts';
import { returnToProposals } from '../../../../shared/doc/commands/postpone.ts';
import { eraseDeletedText } from '../../../../shared/doc/erase.ts';
import { readDeletions, readLargeDeletions } from '../../../../shared/doc/large-deletions/read.ts';
import { restoreDeletion } from '../../../../shared/doc/large-deletions/restore.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { largeDeletionsOf } from '../../../../shared/doc/schema.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import type { BlockId } from '../../../../shared/domain/ids.ts';
import { createFinder } from '../../../../shared/domain/search/find-words.ts';
import { UNKNOWN_FLOOR } from '../../../../shared/domain/voting/quorum.ts';
import { linesWithId, setLineAttrs } from '../../../../shared/text/crdt/lines.ts';
import type { SharedText } from '../../../../shared/text/crdt/model.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { fork, itemOf, newId, present } from '../../../shared/doc/peers.ts';
import { fromOutline } from '../../../shared/text/outline.ts';
import { picker, send } from '../at-random/hands.ts';
import { openEditor } from '../at-random/open-editor.ts';
import { closeAll, Peer, startWith, sync } from './peer.ts';

const NOTES = [
  '@ Send the budget',
  '- The roof costs 4000',
  '  - Tiles are extra',
  '- Gutters can wait',
  'M That the roof be repaired',
  '! We start in May',
  'The caretaker has resigned today',
  '1 Ask the bank',
  '1 Tell the tenants',
  'Nothing else came up',
];

function meeting(lines: readonly string[] = NOTES, schema: 1 | 2 = 2): [Peer, Peer, Peer] {
  const start = startWith(lines, schema);
  return [new Peer(start, 1), new Peer(start, 2), new Peer(start, 3)];
}

const wipe = (peer: Peer): Peer => peer.press('Ctrl-a').type('x');
const restore = ({ doc }: Peer): boolean => restoreDeletion(doc, present(readLargeDeletions(doc)[0]).id);
const blockOf = ({ doc }: Peer): BlockId => present(readMeeting(doc).days[0]?.blocks[0]).id;

function otherText(peer: Peer, confidential = false): SharedText {
  const item = present(addItem(peer.doc, newId, blockOf(peer), { confidential }));
  return present(itemText(peer.doc, item, 'minutes'));
}

describe('D170: a large deletion', () => {
  test('names who made it, also in a copy that is loaded later', () => {
    const [guest] = meeting();
    expect(readLargeDeletions(fork(wipe(guest).doc))).toMatchObject([{ client: 1, lines: 10, isCut: false }]);
  });

  test.each<[string, (peer: Peer) => unknown]>([
    [
      'deleting five lines',
      (peer) => peer.selectRange(peer.find('Send'), peer.find('We')).press('Backspace'),
    ],
    ['an undone deletion', (peer) => wipe(peer).editor.commands.undo()],
    ['making everything bold', (peer) => peer.press('Ctrl-a', 'Ctrl-b')],
    ['cutting and pasting everything', (peer) => peer.press('Ctrl-a').clip('cut').clip('paste')],
    ['pasting a text over itself', (peer) => peer.press('Ctrl-a').clip('copy').clip('paste')],
    ['returning the item to the proposals', ({ doc, item }) => returnToProposals(doc, newId, item)],
    [
      'Next item starts here',
      (peer) => {
        const to = present(addItem(peer.doc, newId, blockOf(peer), {}));
        const segment = present(layoutOf(peer.text).lines[0]?.segments[0]).id;
        expect(moveMinutes(peer.doc, { item: peer.item, segment }, to, 'below')).toBe(true);
      },
    ],
    [
      'cutting everything into another item, and rewriting it there',
      (peer) => {
        const text = otherText(peer);
        peer.press('Ctrl-a').clip('cut');
        expect(readLargeDeletions(peer.doc)).toMatchObject([{ isCut: true }]);
        const { editor, dispose } = openEditor(text, newId);
        send(editor, 'paste', peer.clipboard);
        dispose();
        writeRichText(text, fromOutline(['Summary']));
      },
    ],
    [
      'a deletion that a saved version has made good',
      (peer) => {
        const version = fork(peer.doc);
        restoreVersion(wipe(peer).doc, version, newId);
      },
    ],
  ])('is not reported after %s', (_, act) => {
    const [peer] = meeting();
    act(peer);
    expect(readLargeDeletions(peer.doc)).toEqual([]);
  });

  const TASKS = ['bank', 'roofer', 'tenants', 'insurer', 'council', 'lawyer', 'painter', 'plumber'].map(
    (whom, at) => `Action: call the ${whom} by ${at + 10} May`,
  );
  const replaceAll = ({ editor }: Peer, words: string, by: string) => {
    const find = present(createFinder({ words, matchCase: true, wholeWord: false, matchAccents: false }));
    return replaceHits(findHits(present(editor.view.dom.parentElement), find), find, by).replaced;
  };

  test('is not reported when pasted lines become action items', () => {
    const [peer] = meeting(['']);
    peer.clipboard.setData('text/plain', TASKS.join('\n'));
    expect(peer.clip('paste').outline.filter((line) => line.startsWith('@'))).toHaveLength(8);
    expect(readDeletions(peer.doc)).toEqual([]);
  });

  test.each(['ring', ''])('is not reported when a word is replaced by "%s" in many lines', (by) => {
    const [peer] = meeting(TASKS);
    expect(replaceAll(peer, 'call', by)).toBe(8);
    expect(readDeletions(peer.doc)).toEqual([]);
  });

  test('is noted for a colleague’s line that Replace all empties, and not for the lines that it rewords', () => {
    const [peer] = meeting([...TASKS, 'call call', 'End']);
    const { outline } = peer;
    expect(replaceAll(peer, 'call', '')).toBe(10);
    expect(peer.press('Ctrl-z').outline).toEqual(outline);
    replaceAll(peer, 'call', '');
    const deletions = readDeletions(peer.doc);
    expect(deletions).toMatchObject([{ lines: 1, excerpt: 'call call', isLarge: false }]);
    restoreDeletion(peer.doc, present(deletions[0]).id);
    expect(peer.outline.filter((line) => line.includes('call'))).toEqual(['call call']);
  });

  test('is reported when pasted action items replace other lines, and counts only those', () => {
    const [peer] = meeting();
    peer.clipboard.setData('text/plain', TASKS.join('\n'));
    peer.press('Ctrl-a').clip('paste');
    expect(readLargeDeletions(peer.doc)).toMatchObject([{ lines: 10 }]);
  });

  test('with a malformed note is passed over', () => {
    const { doc } = wipe(meeting()[0]);
    const [note] = largeDeletionsOf(doc).values();
    for (const name of Object.keys(Object(note)))
      largeDeletionsOf(doc).set(name, { ...Object(note), [name]: [[7]] });
    expect(readLargeDeletions(doc)).toHaveLength(1);
  });
});

describe('D171: restoring a large deletion', () => {
  test('brings back due dates and votes once for two people, while a third goes on typing', () => {
    const [guest, ann, ben] = meeting();
    const { state, view } = ann.editor;
    const count = { yes: 5, no: 2, abstain: 1 };
    view.dispatch(
      recordResult(state.tr, present(motionsOf(state.doc)[0]).motion.pos, { count }, UNKNOWN_FLOOR),
    );
    ann.doc.transact(() => setLineAttrs(present(linesWithId(ann.text)[0]), { due: '2026-05-01' }));
    const { content } = ann.content;
    expect(JSON.stringify(content)).toMatch(/2026-05-01.*"yes":5/);
    sync(guest, ann, ben);
    sync(wipe(guest), ann, ben);
    sync(guest, ann.after('x').press('Enter').type('Written since'), ben);
    expect([restore(ann), restore(ben)]).toEqual([true, true]);
    sync(guest.after('x').type('yz'), ann, ben);
    expect(guest.marked).toEqual(['xyz', 'Written since', ...meeting()[0].outline]);
    expect(guest.content.content.slice(2)).toEqual(content);
    expect([ben.offered, readLargeDeletions(ben.doc)]).toEqual([[], []]);
  });

  test.each([
    ['We need a new roof', 'and so on'],
    ['The vote was 4 to 1', '100 euros'],
    ['I agree', 'Is this on?'],
    ['3', '30'],
  ])('leaves “%s” whole after “%s” was typed over it', (line, typed) => {
    for (const lines of [
      [line, ...NOTES],
      [...NOTES, line],
    ]) {
      const [guest, ann] = meeting(lines);
      const { outline } = ann;
      sync(guest.press('Ctrl-a').type(typed), ann);
      restore(ann);
      expect.soft(ann.marked).toEqual([typed, ...outline]);
    }
  });

  test('keeps the sentence that the note-taker was typing at that moment', () => {
    const [guest, ann] = meeting();
    const { outline } = ann.after('came up').type(' so we closed');
    sync(wipe(guest), ann);
    restore(ann);
    expect([ann.marked, ann.offered]).toEqual([['x', ...outline], []]);
  });

  test('does not double a correction that two people had made', () => {
    const [guest, ann, ben] = meeting();
    sync(guest, ann.offline().after('4000').type('0'), ben.offline().after('4000').type('0'));
    sync(wipe(guest), ann);
    restore(ann);
    expect(ann.marked).toContain('- The roof costs 40000');
  });

  test('takes back a held Backspace as one deletion', () => {
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    const [guest, ann] = meeting();
    const { outline } = ann;
    sync(guest.after('came up').press(...Array(210).fill('Backspace')), ann);
    clock.mockRestore();
    restore(ann);
    expect(ann.marked).toEqual(outline);
  });

  test('brings back a table', () => {
    const [guest, ann] = meeting();
    ann.clipboard.setData(
      'text/html',
      '<table><tr><td>a</td><td></td></tr><tr><td>c</td><td>d</td></tr></table><hr>',
    );
    const { outline } = ann.after('today').clip('paste');
    sync(guest, ann);
    sync(wipe(guest), ann);
    restore(ann);
    expect(ann.marked).toEqual(['x', ...outline]);
    expect(outline).toContain('|c|d|');
  });

  test('brings back the items of a deleted section', () => {
    const [guest, ann] = meeting();
    const { content } = ann;
    removeBlock(guest.doc, blockOf(guest));
    sync(guest, ann);
    restore(ann);
    expect(ann.content).toEqual(content);
  });

  test('can be undone, and is then offered again', () => {
    const [guest, ann] = meeting();
    const { outline } = ann;
    sync(wipe(guest), ann);
    const undo = createUndoManager(ann.doc);
    restore(ann);
    undo.undo();
    expect(ann.marked).toEqual(['x']);
    restore(ann);
    expect(ann.marked).toEqual(['x', ...outline]);
  });

  test('marks an item confidential again that was made public without the lines', () => {
    const [ann] = meeting();
    editItem(ann.doc, ann.item, { confidential: true });
    editItem(wipe(ann).doc, ann.item, { confidential: false });
    restore(ann);
    expect(itemOf(ann.doc, ann.item).confidential).toBe(true);
  });

  test('leaves out a line that is in a confidential item by now', () => {
    const [ann] = meeting();
    const [{ outline }, secret] = [ann, 'The caretaker has resigned today'];
    writeRichText(otherText(wipe(ann), true), fromOutline([secret]));
    restore(ann);
    expect(ann.outline).toEqual(['x', ...outline.filter((line) => line !== secret)]);
  });

  test('is not offered after an erasure, and does not defeat one that is on its way', () => {
    const [guest, ann] = meeting();
    sync(wipe(guest), ann);
    eraseDeletedText(guest.doc, 0 as never);
    expect(largeDeletionsOf(guest.doc).size).toBe(0);
    restore(ann);
    sync(guest, ann);
    expect(ann.outline.join('')).toMatch(/^x[@M! ]*$/);
    expect(Buffer.from(Y.encodeStateAsUpdate(fork(ann.doc))).includes('caretaker')).toBe(false);
  });

  test('gives back every line as it was, whatever was selected and typed over it', () => {
    const first = Number(process.env.QUORUM_SEED ?? 1);
    for (let seed = first; seed < first + Number(process.env.QUORUM_MEETINGS ?? 20); seed += 1) {
      const pick = picker(seed);
      const kinds = ['', '- ', '- ', '! ', '@ '];
      const lines = [...'abcdefghijkl'].flatMap((name) => {
        const kind = kinds[pick(kinds.length)];
        return [`${kind}${name}one ${name}two`, ...(kind === '- ' && pick(2) ? [`  - ${name}sub`] : [])];
      });
      const [guest, ann, ben] = meeting(lines, pick(5) ? 2 : 1);
      const at = (names: string, offsets: readonly number[]): number =>
        guest.find(`${names[pick(3)]}one`) + present(offsets[pick(offsets.length)]);
      const typed = present(['', 'X', 'XX YY'][pick(3)]);
      // What is typed at the end of a line that lost nothing stays in that line.
      guest.selectRange(at('abc', typed ? [0, 2, 5] : [0, 2, 5, 9]), at('jkl', [2, 5, 9]));
      if (!typed || pick(2)) guest.press('Backspace');
      sync(guest.type(typed), ann, ben);
      for (const peer of [ann, ben].slice(pick(2))) restore(peer);
      sync(guest, ann, ben);
      const shown = guest.marked;
      const added = shown.filter((line) => line.includes('X'));
      expect
        .soft(
          [shown.filter((line) => !added.includes(line)), added.join().replace(/^\W+/, ''), guest.offered],
          `seed ${seed}`,
        )
        .toEqual([lines, typed, []]);
      closeAll();
    }
  });
});

describe('D170: a few whole lines of somebody else', () => {
  const FEW = ['M Buy it', '@ Pay', '! In May', 'End'];

  test.each<[string, string, (peer: Peer) => unknown]>([
    ['deleted', 'Buy it', (peer) => peer.selectRange(peer.find('Buy'), peer.find('End')).press('Backspace')],
    ['typed over', 'Buy it', wipe],
    ['cut', 'Buy it', (peer) => peer.press('Ctrl-a').clip('cut')],
    ['deleted key by key', 'End', (peer) => peer.after('End').press(...Array(3).fill('Backspace'))],
    ['deleted with their item', 'Buy it', (peer) => removeBlock(peer.doc, blockOf(peer))],
  ])('raise no notice and can be restored when %s', (_, start, act) => {
    const [guest, ann] = meeting(FEW);
    const { outline } = ann;
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    act(guest);
    clock.mockRestore();
    sync(guest, ann);
    expect([largeDeletionsOf(ann.doc).size, readLargeDeletions(ann.doc)]).toEqual([1, []]);
    const { id, excerpt } = present(readDeletions(ann.doc)[0]);
    expect(excerpt).toContain(start);
    expect(restoreDeletion(ann.doc, id)).toBe(true);
    expect(ann.marked.filter((line) => !line.endsWith('x'))).toEqual(outline);
    expect(readDeletions(ann.doc)).toEqual([]);
  });

  test.each<[string, (peer: Peer) => unknown]>([
    ['deleting a word', (peer) => peer.after('May').press(...Array(4).fill('Backspace'))],
    [
      'deleting an own line',
      (peer) =>
        peer
          .after('End')
          .press('Enter')
          .type('Mine')
          .press(...Array(5).fill('Backspace')),
    ],
    ['cutting and pasting', (peer) => peer.press('Ctrl-a').clip('cut').clip('paste')],
  ])('are not noted after %s', (_, act) => {
    const [guest] = meeting(FEW);
    act(guest);
    expect(largeDeletionsOf(guest.doc).size).toBe(0);
  });
});
