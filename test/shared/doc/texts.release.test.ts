import { prosemirrorJSONToYXmlFragment } from '@tiptap/y-tiptap';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { itemText, proposalNotes, writeRichText } from '../../../shared/doc/texts.ts';
import { readRichText } from '../../../shared/text/crdt/read/read-rich-text.ts';
import type { RichDoc } from '../../../shared/text/rich-text.ts';
import { checkRichDoc } from '../../../shared/text/rich-text-check.ts';
import { fork, updatesOf } from './peers.ts';
import { emptyText, richDoc, SCHEMA, TEXT_PAIRS } from './rich-docs.ts';

const paragraph = (text: string): RichDoc => ({
  type: 'doc',
  content: [{ type: 'paragraph', content: [{ type: 'text', text }] }],
});

describe('writing a text', () => {
  test('D61: and reading it again gives the same text', () => {
    fc.assert(
      fc.property(richDoc, (content) => {
        const text = emptyText();
        writeRichText(text, content);
        expect(readRichText(text)).toEqual({ doc: content, unknown: [] });
        expect(checkRichDoc(content)).toEqual({ ok: true, value: content });
      }),
    );
  }, 60_000);

  test('D60: what the editor of schema 1 wrote reads the same', () => {
    fc.assert(
      fc.property(richDoc, (content) => {
        const text = prosemirrorJSONToYXmlFragment(SCHEMA, content, emptyText());
        expect(readRichText(text)).toEqual({ doc: content, unknown: [] });
      }),
    );
  }, 60_000);

  test('D61: over any other text, of either schema, gives that text here and at a peer', () => {
    fc.assert(
      fc.property(fc.boolean(), richDoc, richDoc, (isOld, first, second) => {
        const text = emptyText();
        if (isOld) prosemirrorJSONToYXmlFragment(SCHEMA, first, text);
        const mixed = { ...first, content: [...first.content, ...second.content].reverse() };
        for (const content of [first, mixed, second, first]) {
          writeRichText(text, content);
          expect(readRichText(text)).toEqual({ doc: content, unknown: [] });
        }
        expect(readRichText(fork(text.doc as Y.Doc).getXmlFragment('text')).doc).toEqual(first);
      }),
      { numRuns: TEXT_PAIRS, seed: 61 },
    );
  }, 300_000);

  test('D4: that says the same already writes nothing', () => {
    const text = emptyText();
    writeRichText(text, paragraph('same'));
    expect(updatesOf(text.doc as Y.Doc, () => writeRichText(text, paragraph('same')))).toBe(0);
    expect(updatesOf(text.doc as Y.Doc, () => writeRichText(text, paragraph('other')))).toBe(1);
  });
});

test('D5: texts of what is not there are null', () => {
  const doc = new Y.Doc();
  expect(itemText(doc, 'x' as never, 'prep')).toBeNull();
  expect(proposalNotes(doc, 'x' as never)).toBeNull();
});
