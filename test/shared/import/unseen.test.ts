// What a reader of a document does not see is reported, and is neither in the meeting nor in a kept copy of the document.

import fc from 'fast-check';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { describeImport } from '../../../electron/cli/describe-import.ts';
import { readColors } from '../../../shared/import/formats/word-colors.ts';
import { asShown, readLooks, wordsOf } from '../../../shared/import/formats/word-runs.ts';
import { keptSource } from '../../../shared/import/kept-source.ts';
import { isUnseen } from '../../../shared/import/report/fidelity-report.ts';
import { documentBytes, importDocument } from './documents.ts';
import { excelFile, odtFile, pdfFile, pdfLine } from './office-files.ts';

const run = (text: string, properties = ''): string =>
  `<w:r><w:rPr>${properties}</w:rPr><w:t xml:space="preserve">${text}</w:t></w:r>`;
const STYLES =
  '<w:style w:type="character" w:styleId="Aside"><w:rPr><w:vanish/></w:rPr></w:style><w:style w:type="paragraph" w:styleId="Hint"><w:basedOn w:val="Aside"/></w:style><w:style w:type="character" w:styleId="Greek"><w:rPr><w:rFonts w:ascii="Symbol"/></w:rPr></w:style>';

function word(body: string, others: Record<string, string> = {}): Uint8Array {
  const document = `<w:body><w:p>${run('Harbour sync')}</w:p><w:p>${run('Tiles are loose.')}</w:p>${body}</w:body>`;
  const parts = Object.entries({ document, styles: STYLES, ...others }).map(([name, xml]) => [
    `word/${name}.xml`,
    strToU8(
      `<w:${name} xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">${xml}</w:${name}>`,
    ),
  ]);
  return zipSync(Object.fromEntries(parts));
}

/** A workbook with `cell` in C3, and with `from` replaced in each of its parts. */
function excel(cell: string, ...changes: (readonly [from: string, to: string])[]): Uint8Array {
  const rows = [
    ['Topic', 'Notes'],
    ['Roof', 'Tiles are loose.'],
    ['', '', cell],
  ];
  const parts = Object.entries(unzipSync(excelFile([rows]))).map(([name, xml]) => [
    name,
    strToU8(changes.reduce((text, [from, to]) => text.replace(from, to), strFromU8(xml))),
  ]);
  return zipSync(Object.fromEntries(parts));
}

const odt = (body: string, properties = ''): Uint8Array =>
  odtFile(
    `<text:p>Harbour sync</text:p><text:p>Tiles are loose.</text:p>${body}`,
    `<style:style style:name="T"><style:text-properties ${properties}/></style:style>`,
  );
const html = (body: string): Uint8Array => strToU8(`<h1>Harbour sync</h1><p>Tiles are loose.</p>${body}`);
const pdf = strFromU8(pdfFile([pdfLine('Harbour sync', 72) + pdfLine('Tiles are loose.', 120)]), true);

test.each([
  ['a margin comment', 'a.docx', documentBytes('unseen.docx'), 'ZZcomment'],
  ['hidden text', 'a.docx', documentBytes('unseen.docx'), 'ZZhidden'],
  ['a hidden character style', 'a.docx', word(`<w:p>${run('ZZ', '<w:rStyle w:val="Aside"/>')}</w:p>`), 'ZZ'],
  [
    'a hidden paragraph style',
    'a.docx',
    word(`<w:p><w:pPr><w:pStyle w:val="Hint"/></w:pPr>${run('ZZ')}</w:p>`),
    'ZZ',
  ],
  [
    'a tracked deletion',
    'a.docx',
    word('<w:p><w:del w:id="1"><w:r><w:delText>ZZ</w:delText></w:r></w:del></w:p>'),
    'ZZ',
  ],
  [
    'hidden text in a page header',
    'a.docx',
    word('', { header1: `<w:p>${run('ZZ', '<w:vanish/>')}</w:p>` }),
    'ZZ',
  ],
  [
    'a hidden text box',
    'a.docx',
    word(
      `<w:p><w:r><w:rPr><w:vanish/></w:rPr><w:pict><w:txbxContent><w:p>${run('Z')}${run('Z')}</w:p></w:txbxContent></w:pict></w:r></w:p>`,
    ),
    'ZZ',
  ],
  ['a hidden sheet', 'a.xlsx', documentBytes('unseen.xlsx'), 'ZZsheet'],
  ['a hidden row', 'a.xlsx', excel('ZZ', ['<row r="3"', '<row r="3" hidden="1"']), 'ZZ'],
  [
    'a hidden column',
    'a.xlsx',
    excel('ZZ', ['<sheetData>', '<cols><col min="3" max="9" hidden="true"/></cols><sheetData>']),
    'ZZ',
  ],
  ['a cell formatted as blank', 'a.xlsx', excel('ZZ', ['r="C3"', 'r="C3" s="4"'], ['"0000"', '";;;"']), 'ZZ'],
  [
    'a comment',
    'a.odt',
    odt('<text:p><office:annotation><text:p>ZZ</text:p></office:annotation></text:p>'),
    'ZZ',
  ],
  ['a hidden heading', 'a.odt', odt('<text:h text:style-name="T">ZZ</text:h>', 'text:display="none"'), 'ZZ'],
  [
    'a hidden section',
    'a.odt',
    odt('<text:section text:display="none"><text:p>ZZ</text:p></text:section>'),
    'ZZ',
  ],
  [
    'a hidden paragraph',
    'a.odt',
    odt('<text:p><text:hidden-paragraph text:is-hidden="true"/>ZZ</text:p>'),
    'ZZ',
  ],
  [
    'a tracked deletion',
    'a.odt',
    odt('<text:tracked-changes><text:deletion><text:p>ZZ</text:p></text:deletion></text:tracked-changes>'),
    'ZZ',
  ],
  ['a hidden class', 'a.html', html('<style>.x {display: none}</style><p class=x>ZZ'), 'ZZ'],
  [
    'a hidden descendant',
    'a.html',
    html('<style>.x > p i {visibility: hidden}</style><div class=x><p><b><i>ZZ'),
    'ZZ',
  ],
  ['Word’s hidden text', 'a.html', html('<p style="mso-hide:all">ZZ'), 'ZZ'],
  ['transparent text', 'a.html', html('<p style="color: transparent">ZZ'), 'ZZ'],
  ['a margin comment', 'a.html', html('<p class=MsoCommentText>ZZ'), 'ZZ'],
  ['a comment', 'a.md', strToU8('# Harbour sync\n\nTiles are loose.\n\n<!-- ZZ -->\n'), 'ZZ'],
  [
    'a sticky note',
    'a.pdf',
    strToU8(pdf.replace('/Contents', '/Annots[<</Subtype/Text/Rect[0 0 9 9]/Contents(ZZ)>>]/Contents'), true),
    'ZZ',
  ],
])('%s in %s is reported, and the meeting has it in no form', async (_, name, bytes, words) => {
  const opened = await importDocument(name, bytes);
  expect(JSON.stringify(opened.record)).toContain('Tiles are loose');
  expect(JSON.stringify(opened.record)).not.toContain('ZZ');
  expect(
    opened.report.findings
      .filter(isUnseen)
      .map(({ text }) => text)
      .join(),
  ).toContain(words);
  expect(describeImport(opened.record, opened.report)).toContain(words);
  // A PDF's comments can be taken out, which pdf.test.ts checks.
  if (name !== 'a.pdf') expect(keptSource(opened, bytes)).toBeNull();
});

test.each([
  [
    'text that is shown again',
    'a.docx',
    word(`<w:p><w:pPr><w:pStyle w:val="Hint"/></w:pPr>${run('Seen', '<w:vanish w:val="0"/>')}</w:p>`),
    'Seen',
  ],
  [
    'text that was hidden before a tracked change',
    'a.docx',
    word(`<w:p>${run('Seen', '<w:rPrChange><w:rPr><w:vanish/></w:rPr></w:rPrChange>')}</w:p>`),
    'Seen',
  ],
  [
    'text with a hidden paragraph mark',
    'a.docx',
    word(`<w:p><w:pPr><w:rPr><w:vanish/></w:rPr></w:pPr>${run('Seen')}</w:p>`),
    'Seen',
  ],
  [
    'the open tab',
    'a.html',
    html('<style>.tab {display:none} .tab.open {display:block}</style><p class="tab open">Seen'),
    'Seen',
  ],
  [
    'a page that its script shows',
    'a.html',
    strToU8('<style>main {opacity:0}</style><script></script><main><h1>Sync</h1><p>Seen'),
    'Seen',
  ],
  [
    'the Symbol font',
    'a.docx',
    word(`<w:p>${run('5 ')}${run('m', '<w:rFonts w:ascii="Symbol"/>')}${run('g')}</w:p>`),
    '5 μg',
  ],
  [
    'a style in the Symbol font',
    'a.docx',
    word(`<w:p>${run('£ &lt; D', '<w:rStyle w:val="Greek"/>')}</w:p>`),
    '≤ < Δ',
  ],
  [
    'an inserted symbol',
    'a.docx',
    word(`<w:p>${run('Paid ')}<w:r><w:sym w:font="Wingdings" w:char="F0FC"/></w:r></w:p>`),
    'Paid ✓',
  ],
  [
    'the Symbol font',
    'a.odt',
    odt('<text:p>5 <text:span text:style-name="T">m</text:span>g</text:p>', 'style:font-name="Symbol1"'),
    '5 μg',
  ],
  [
    'the Symbol font',
    'a.xlsx',
    excel('#', [
      '<t>#</t>',
      '<r><t>5 </t></r><r><rPr><rFont val="Symbol"/><charset val="2"/></rPr><t>m</t></r><r><t>g</t></r>',
    ]),
    'μg',
  ],
  [
    'a cell in the Symbol font',
    'a.xlsx',
    excel(
      '£ 5',
      ['r="C3"', 'r="C3" s="1"'],
      ['<xf numFmtId="9"', '<xf fontId="1" numFmtId="0"'],
      ['<cellXfs>', '<fonts><font/><font><name val="Symbol"/></font></fonts><cellXfs>'],
    ),
    '≤ 5',
  ],
])('%s in %s is imported as it shows, and the document is kept', async (_, name, bytes, words) => {
  const opened = await importDocument(name, bytes);
  expect(JSON.stringify(opened.record)).toContain(words);
  expect(keptSource(opened, bytes)).toBe(bytes);
});

test('each run of a Word document is either shown or reported, in its order', () => {
  const forms = {
    shown: (text: string) => run(text),
    inserted: (text: string) => `<w:ins w:id="1">${run(text)}</w:ins>`,
    hidden: (text: string) => run(text, '<w:vanish/>'),
    moved: (text: string) => `<w:moveFrom w:id="1">${run(text)}</w:moveFrom>`,
  };
  const kinds = fc.array(fc.array(fc.constantFrom('shown', 'inserted', 'hidden', 'moved')));
  const check = fc.property(kinds, (paragraphs) => {
    const body = paragraphs
      .map(
        (runs, y) =>
          `<w:p><w:pPr><w:rPr><w:del w:id="2"/></w:rPr></w:pPr>${runs.map((kind, x) => forms[kind](`${kind}${y}.${x};`)).join('')}</w:p><w:p/>`,
      )
      .join('');
    const { xml, unseen } = asShown(body, readLooks(''), readColors(new Map()));
    const words = (text: string, kind = /\w+\.\d+;/g): string[] => text.match(kind) ?? [];
    expect(words(wordsOf(xml))).toEqual(words(body, /(?:shown|inserted)[\d.]+;/g));
    expect(words(unseen.map(({ text }) => text).join())).toEqual(words(body, /(?:hidden|moved)[\d.]+;/g));
  });
  fc.assert(check, { seed: 1, numRuns: 50 });
});
