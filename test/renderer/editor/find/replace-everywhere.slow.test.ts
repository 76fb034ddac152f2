// @vitest-environment happy-dom
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { openUndo } from '../../../../renderer/session/meeting/undo.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { replaceEverywhere } from '../../../../shared/doc/commands/replace-everywhere.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { createFinder } from '../../../../shared/domain/search/find-words.ts';
import { present } from '../../../shared/doc/peers.ts';
import { fromOutline } from '../../../shared/text/outline.ts';
import { comment, wordsOf } from '../comments/steps.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';

const find = present(createFinder({ words: 'Jon', matchCase: false, wholeWord: true, matchAccents: false }));
const replace = ({ doc }: Peer, words = 'Johan', withheld: ItemId[] = []) =>
  replaceEverywhere(doc, find, words, withheld);
const open = (...lines: string[]) => new Peer(startWith(lines), 1);
const LINES = ['Jon opened and Jon left', '- ask Jon today', '! pay Jon soon', 'ring Jon first'];

test('a colleague’s words, a link, a comment and an assignee outlast replacing and its undo, live or apart', () => {
  const first = open(...LINES);
  first.select('ask Jon').editor.commands.setLink({ href: 'https://example.org/' });
  first
    .after('ring')
    .editor.chain()
    .convertLine('actionItem')
    .updateAttributes('actionItem', { assignees: ['mia'] })
    .run();
  const id = comment(first.selectRange(first.find('Jon left'), first.find('Jon left') + 3));
  const step = fc.oneof(
    fc.constant('sync'),
    fc.constantFrom('opened', 'and', 'left', 'today', 'pay', 'soon', 'ring'),
  );
  const steps = fc.array(step, { maxLength: 4 });
  fc.assert(
    fc.property(steps, steps, fc.boolean(), fc.boolean(), (before, after, isApart, isUndone) => {
      const [me, her] = [new Peer(first.saved, 2), new Peer(first.saved, 3)];
      const undo = openUndo(me.doc, () => true);
      if (isApart) her.offline();
      let [meant, count] = [first.outline.join('\n'), 0];
      const play = (all: readonly string[]) => {
        for (const word of all) {
          if (word !== 'sync') her.after(word).type(` w${++count}`);
          else if (!isApart) sync(me, her);
          meant = meant.replace(word, `${word} w${count}`);
        }
      };
      play(before);
      expect(replace(me).replaced).toBe(5);
      play(after);
      if (isUndone) undo.undo();
      sync(me, her);
      const name = isUndone ? 'Jon' : 'Johan';
      expect(her.marked.join('\n')).toBe(meant.replaceAll('Jon', name));
      expect(me.content).toEqual(her.content);
      expect(wordsOf(her, id)).toBe(name);
      expect(JSON.stringify(her.content)).toContain(`"text":"ask ${name}","marks":[{"type":"link"`);
      expect(her.content.content.at(-1)).toMatchObject({ attrs: { assignees: ['mia'] } });
    }),
    { numRuns: 25 },
  );
});

test('a colleague’s other correction of the name is a conflict, whose line is then skipped and counted', () => {
  const start = startWith(['Jon met Ola', 'Ola left']);
  const [me, her] = [new Peer(start, 1), new Peer(start, 2).offline().select('Jon').type('Joan')];
  replace(me);
  sync(me, her);
  const ola = present(createFinder({ words: 'Ola', matchCase: true, wholeWord: true, matchAccents: true }));
  expect(replaceEverywhere(me.doc, ola, 'Ulla', [])).toMatchObject({ replaced: 1, disputed: 1 });
  expect(me.offered.sort()).toEqual(['Joan', 'Johan']);
});

test('title, preparation notes and minutes are one step to undo, and a withheld item is only counted', () => {
  const me = open('Jon');
  editItem(me.doc, me.item, { title: 'Jon and JON' });
  writeRichText(present(itemText(me.doc, me.item, 'prep')), fromOutline(['by Jon']));
  const [undo, before] = [openUndo(me.doc, () => true), readRecord(me.doc)];
  expect(replace(me, 'Johan', [me.item])).toMatchObject({ replaced: 0, withheld: 4 });
  expect(replace(me).replaced).toBe(4);
  expect(JSON.stringify(readRecord(me.doc)).match(/Johan/g)).toHaveLength(3);
  expect(JSON.stringify(readRecord(me.doc))).toContain('Johan and JOHAN');
  undo.undo();
  expect(readRecord(me.doc)).toEqual(before);
});

test('an address stays as it is, and an empty replacement deletes', () => {
  const me = open('Jon', 'see').after('see').type(' https://example.org/jon by Jon.');
  expect(replace(me, '')).toMatchObject({ replaced: 2, linked: 1 });
  expect(me.outline.at(-1)).toMatch(/example\.org\/jon.* by \.$/);
});

test('a result that is too large is refused with nothing changed', () => {
  const me = open('Jon Jon Jon');
  expect(() => replace(me, 'x'.repeat(900_000))).toThrow();
  expect(me.outline).toEqual(['Jon Jon Jon']);
});
