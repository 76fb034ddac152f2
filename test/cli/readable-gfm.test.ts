// Reads the readable Markdown with GitHub's own parser. It must show what the clipboard's HTML shows, which has no syntax to go wrong.

import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { type DefaultTreeAdapterMap, parse } from 'parse5';
import { describe, expect, test } from 'vitest';
import { optionalTool } from '../../build/scripts/tools.ts';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { textOf } from '../../shared/publish/layout/blocks.ts';
import { defaultPublishOptions } from '../../shared/publish/publish-options.ts';
import { writeClipboard } from '../../shared/publish/readable/write-clipboard.ts';
import { redact } from '../../shared/publish/redact.ts';
import { markOfTag, STYLE_MARKS } from '../../shared/text/marks.ts';
import type { RichBlock } from '../../shared/text/rich-text.ts';
import { richDoc, TEXT_PAIRS } from '../shared/doc/rich-docs.ts';
import { minuted, SAMPLES, sample, withMeta } from '../shared/publish/export-samples.ts';
import { wordsOf } from '../shared/publish/read-html.ts';
import { NOW, para, text } from '../shared/publish/sample-record.ts';
import { buildPrintable } from '../shared/publish/whole-meeting.ts';

const cmark = optionalTool(['cmark-gfm'], ['cmark-gfm']);
const FLAGS = ['table', 'strikethrough', 'autolink', 'tasklist', 'footnotes'].flatMap((name) => ['-e', name]);
const PIECES = [
  ...'\\`*_[]()<>~|#&!$+-=:.@"1axé漢     ',
  ...[
    '**',
    '~~',
    '```',
    '---',
    '1. ',
    '2)',
    '[x]',
    '[ ] ',
    '[a]',
    '[a]: b',
    '[^1]',
    '](b)',
    '<b>',
    '<!--',
    '&amp;',
    '|-|',
  ],
  ...['https://a.example/', 'www.a.example', 'x@y.example', 'a_b', '\n', '\t', '\u00a0'],
];
const hostile = fc.string({ unit: fc.constantFrom(...PIECES), minLength: 1, maxLength: 6 });
const squeezed = (text: string): string => text.replace(/\s/gu, '');

function both(record: MeetingRecord): { read: string; html: string; markdown: string } {
  const { html, markdown } = writeClipboard(redact(record, defaultPublishOptions('minutes', NOW)));
  const read = execFileSync(cmark ?? '', ['--unsafe', ...FLAGS], { input: markdown, encoding: 'utf8' });
  return { html, markdown, read };
}

/** Each visible character, after the elements that it is in. Links are left out, because GitHub adds its own. */
function outline(html: string, skipped = ''): readonly string[] {
  const visit = (node: DefaultTreeAdapterMap['node'], path: readonly string[]): readonly string[] => {
    const { nodeName: name } = node;
    if ('value' in node)
      return [...squeezed(node.value)].map((character) => `${path.join(' ')} ${character}`);
    if (!('childNodes' in node) || name === skipped) return [];
    if (name === 'hr' || name === 'img') return [name];
    const inner = /^(?:#document|html|body|p|a|thead|tbody)$/.test(name)
      ? path
      : [...path, markOfTag(name) ?? name];
    return node.childNodes.flatMap((child) => visit(child, inner));
  };
  // cmark-gfm shows a checkbox in a quotation as it is typed, and checks one whose line has "[x]" in code.
  return visit(parse(html.replace(/<input[^>]*>|☑|☐|(?<=(?:<li>|<p>)\s*)\[x\]/g, '[ ]')), []);
}

describe.skipIf(!cmark)('read by cmark-gfm', () => {
  test('any characters stay text with their marks, in every place', () => {
    const marks = fc.oneof(fc.constant([]), fc.subarray([...STYLE_MARKS, 'link'], { maxLength: 2 }));
    const run = fc.tuple(hostile, marks).map(([text, types]) => ({
      type: 'text',
      text,
      marks: types.map((type) => ({ type, attrs: { href: 'https://a.example/' } })),
    }));
    const places = fc.array(run, { minLength: 1, maxLength: 4 }).map((content) => {
      const line = { type: 'paragraph', content };
      const cell = { type: 'tableCell', content: [line] };
      return [
        line,
        { type: 'heading', attrs: { level: 1 }, content },
        { type: 'bulletList', content: [{ type: 'listItem', content: [line] }] },
        { type: 'table', attrs: { header: false }, content: [{ type: 'tableRow', content: [cell, cell] }] },
      ] as RichBlock[];
    });
    fc.assert(
      fc.property(fc.array(places, { maxLength: 20, size: 'max' }), hostile, (blocks, title) => {
        const { read, html, markdown } = both(
          withMeta(minuted(...blocks.flat()), { title, series: `S${title}` }),
        );
        expect(outline(read), markdown).toEqual(outline(html));
      }),
      { numRuns: TEXT_PAIRS },
    );
  });

  test('any minutes keep every word, in order and in the same blocks', () => {
    fc.assert(
      fc.property(richDoc, fc.array(hostile, { minLength: 5 }), (minutes, words) => {
        const written: string[] = [];
        const content: RichBlock[] = JSON.parse(JSON.stringify(minutes.content), (key, value) =>
          key === 'text' ? written[written.push(words[written.length % words.length] ?? '') - 1] : value,
        );
        const { read, html, markdown } = both(minuted(...content));
        let rest = squeezed(wordsOf(read));
        for (const word of written.map(squeezed)) {
          expect(rest, markdown).toContain(word);
          rest = rest.slice(rest.indexOf(word) + word.length);
        }
        // Blocks in a cell become lines.
        expect(outline(read, 'table'), markdown).toEqual(outline(html, 'table'));
      }),
      // Shrinking a large document would start cmark-gfm thousands of times.
      { numRuns: TEXT_PAIRS, endOnFailure: true },
    );
  });

  test.for(['at most ~', 'https://a.example/$a$'])('%s stays as it is in bold', (words) => {
    const { read, html } = both(
      minuted(para('a', text(words, { type: 'bold' })), para(text(words, { type: 'bold' }))),
    );
    expect(outline(read)).toEqual(outline(html));
  });

  test('a line that begins with a link to code with "]:" in it is no link definition', () => {
    const link = { type: 'link', attrs: { href: 'https://a.example/' } } as const;
    const { read, html } = both(minuted(para(text('0]:end', link, { type: 'code' }))));
    expect(wordsOf(read)).toContain('0]:end');
    expect(outline(read)).toEqual(outline(html));
  });

  test.for(SAMPLES)('%s has every word that is laid out for its PDF', (name) => {
    const { record } = sample(name);
    const { blocks } = buildPrintable(record, { ...defaultPublishOptions('minutes', NOW), summary: false });
    const printed = textOf(blocks.filter((block) => !('style' in block && block.style === 'links')));
    const read = wordsOf(both(record).read);
    const lost = [...new Set(printed.match(/[\p{L}\d]+/gu))].filter((word) => !read.includes(word));
    // Labels that are left out on purpose, such as the heading of an empty column.
    expect(
      lost.filter(
        (word) =>
          ![
            'Minutes',
            'Protokoll',
            'Contents',
            'By',
            'Date',
            'Outcome',
            'online',
            'Done',
            'overdue',
          ].includes(word),
      ),
    ).toEqual([]);
  });
});
