import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { writeRichText } from '../../../shared/doc/texts.ts';
import { keyOf } from '../../../shared/text/crdt/char-ids.ts';
import { conflictsIn } from '../../../shared/text/crdt/conflicts.ts';
import { readRichText } from '../../../shared/text/crdt/read/read-rich-text.ts';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { LAYOUT_FIELDS, LINE_TYPES } from '../../../shared/text/flatten.ts';
import { checkRichDoc } from '../../../shared/text/rich-text-check.ts';
import { fromOutline } from '../text/outline.ts';
import { fork } from './peers.ts';

function start() {
  const doc = new Y.Doc();
  doc.clientID = 1;
  const text = doc.getXmlFragment('text');
  writeRichText(text, fromOutline(['one', '- two', '  - three', '@ four']));
  return { doc, text, strands: text.toArray() as Y.Text[] };
}

const ids = start().strands.map(({ _item: item }) => keyOf(item?.id as Y.ID));
const id = fc.constantFrom(...ids, ...ids.map((one) => `${one}/`), ...ids.map((one) => `${one}/m`), null);
const count = fc.oneof(fc.nat(30), fc.constantFrom(1, 2 ** 52, -1));
const ranges = fc.array(fc.tuple(fc.constant(1), count, count), { maxLength: 3 });
const container = fc.oneof(
  fc.constantFrom('item', 'quote'),
  fc.tuple(fc.constantFrom('t', 'u'), fc.constantFrom('r', 's'), count),
);
const field = fc.constantFrom(
  ...LAYOUT_FIELDS,
  'id',
  'state',
  'm/state',
  'join',
  'overlay',
  '-x',
  '>x',
  '__proto__',
);
const attribute: fc.Arbitrary<readonly [string, unknown]> = fc.oneof(
  fc.tuple(field, fc.oneof(fc.jsonValue({ maxDepth: 2 }), count)),
  fc.tuple(fc.constantFrom('type', 'm/type'), fc.constantFrom(...LINE_TYPES, 'poll')),
  fc.tuple(
    fc.constantFrom('in', 'm/in'),
    fc.oneof(fc.array(container), fc.constant(Array(600).fill('quote'))),
  ),
  fc.tuple(fc.constantFrom('join', 'm/join', 'after'), id),
  fc.tuple(fc.constantFrom('-a', '-b'), fc.tuple(count, count, ranges, fc.array(fc.tuple(count, count)))),
  fc.tuple(
    fc.constantFrom('>a', '>b'),
    fc.tuple(count, fc.array(fc.tuple(id, id)), id, fc.constantFrom('', '>a')),
  ),
  fc.tuple(fc.constant('overlay'), fc.tuple(id, ranges, fc.constant({ type: 'image' }))),
);

test('D62: whatever a peer writes into strands reads as a valid text, the same after a reload', () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(3), attribute, fc.boolean())), (writes) => {
      const { doc, text, strands } = start();
      for (const [at, [key, value], splits] of writes) {
        strands[at]?.setAttribute(key, value);
        if (splits) strands[at]?.insertEmbed(1, { split: 'm' });
        for (const line of layoutOf(text).lines) conflictsIn(doc, line);
      }
      const read = readRichText(text).doc;
      expect(checkRichDoc(read).ok).toBe(true);
      expect(JSON.stringify(readRichText(fork(doc).getXmlFragment('text')).doc)).toBe(JSON.stringify(read));
    }),
    { seed: 62, numRuns: 500 },
  );
});

test('D1: a line of an unknown kind is named, and stays what it is when the text is written around it', () => {
  const { text, strands } = start();
  strands[0]?.setAttribute('type', 'poll');
  writeRichText(text, fromOutline(['one', 'more']));
  expect(readRichText(text)).toEqual({ doc: fromOutline(['one', 'more']), unknown: ['poll'] });
});
