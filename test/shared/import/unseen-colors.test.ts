// Text in its background's colour is hidden. Where the background is another colour, or is not known, the text stays.

import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { isUnseen } from '../../../shared/import/report/fidelity-report.ts';
import { importDocument } from './documents.ts';
import { odtFile } from './office-files.ts';

type File = readonly [name: string, bytes: Uint8Array];

const WHITE = '<w:color w:val="FFFFFF"/>';
const shade = (fill: string): string => `<w:shd w:val="clear" w:color="auto" w:fill="${fill}"/>`;
const line = (run: string, paragraph = '', text = 'ZZ'): string =>
  `<w:p><w:pPr>${paragraph}</w:pPr><w:r><w:rPr>${run}</w:rPr><w:t>${text}</w:t></w:r></w:p>`;
const cell = (content: string, own = '', table = ''): string =>
  `<w:tbl><w:tblPr>${table}</w:tblPr><w:tr><w:tc><w:tcPr>${own}</w:tcPr>${content}</w:tc></w:tr></w:tbl>`;
const behind = (width: number): string =>
  `<w:p><w:r><w:drawing><wp:anchor xmlns:wp="x" behindDoc="1"><wp:extent cx="${width * 12_700}"/><wp:wrapNone/></wp:anchor></w:drawing></w:r></w:p>`;

function word(body: string): File {
  const parts = {
    document: `<w:body>${line('', '', 'Harbour sync')}${line('', '', 'Tiles are loose.')}${body}</w:body>`,
    styles: `<w:style w:type="paragraph" w:styleId="Pale"><w:rPr>${WHITE}</w:rPr></w:style><w:style w:type="paragraph" w:styleId="Bar"><w:basedOn w:val="Pale"/><w:pPr>${shade('1F3864')}</w:pPr></w:style><w:style w:type="table" w:styleId="Grid"><w:tblStylePr w:type="firstRow"><w:tcPr>${shade('1F3864')}</w:tcPr></w:tblStylePr></w:style>`,
  };
  const entries = Object.entries(parts).map(([name, xml]) => [
    `word/${name}.xml`,
    strToU8(
      `<w:${name} xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">${xml}</w:${name}>`,
    ),
  ]);
  const theme = strToU8('<a:lt1><a:sysClr val="window" lastClr="FFFFFF"/></a:lt1>');
  return ['a.docx', zipSync({ ...Object.fromEntries(entries), 'word/theme/theme1.xml': theme })];
}

function odt(text: string, cell = 'transparent', more = ''): File {
  const body = `<text:p>Harbour sync</text:p>${more}<text:p>Tiles are loose.</text:p><table:table><table:table-row><table:table-cell table:style-name="C"><text:p><text:span text:style-name="T">ZZ</text:span></text:p></table:table-cell></table:table-row></table:table>`;
  const styles = `<style:style style:name="T"><style:text-properties ${text}/></style:style><style:style style:name="C"><style:table-cell-properties fo:background-color="${cell}"/></style:style>`;
  return ['a.odt', odtFile(body, styles + WRAPS.join(''))];
}

const WRAPS = ['run-through', 'parallel'].map(
  (wrap) =>
    `<style:style style:name="${wrap}"><style:graphic-properties style:run-through="background" style:wrap="${wrap}"/></style:style>`,
);
/** White text, and a wide shape in the layer behind the text. */
const odtWithShape = (anchor: string, wrap: string): File =>
  odt(
    'fo:color="#ffffff"',
    'transparent',
    `<text:p><draw:rect draw:style-name="${wrap}" text:anchor-type="${anchor}" svg:width="6in"/></text:p>`,
  );
const oldShape = (width: string, wrap = ''): string =>
  `<w:p><w:r><w:pict xmlns:v="v" xmlns:w10="w10"><v:rect style="width:${width};z-index:-1">${wrap}</v:rect></w:pict></w:r></w:p>`;
const fill = (xml: string): string => `<w14:textFill xmlns:w14="w14">${xml}</w14:textFill>`;
const alpha = (value: number): string =>
  fill(
    `<w14:solidFill><w14:srgbClr w14:val="000000"><w14:alpha w14:val="${value}"/></w14:srgbClr></w14:solidFill>`,
  );

const NOTED =
  '<text:p>Harbour sync</text:p><text:p>Tiles are loose.<text:note><text:note-body><text:p text:style-name="T">ZZ</text:p></text:note-body></text:note></text:p>';

const html = (body: string, head = ''): File => [
  'a.html',
  strToU8(`<html><head>${head}</head><body><h1>Harbour sync</h1><p>Tiles are loose.</p>${body}`),
];
const SHEET = '<link rel="stylesheet" href="site.css">';

async function read([name, bytes]: File) {
  const { record, report } = await importDocument(name, bytes);
  expect(JSON.stringify(record)).toContain('Tiles are loose');
  const hidden = report.findings.filter(isUnseen).map(({ text }) => text);
  return { isImported: JSON.stringify(record).includes('ZZ'), hidden };
}

test.each([
  ['white text in Word', word(line(WHITE))],
  ['white text by its style in Word', word(line('', '<w:pStyle w:val="Pale"/>'))],
  ['text in the theme’s background colour', word(line('<w:color w:val="auto" w:themeColor="background1"/>'))],
  ['text highlighted in black in Word', word(line('<w:highlight w:val="black"/>'))],
  ['dark grey text shaded in black', word(line(`<w:color w:val="333333"/>${shade('000000')}`))],
  ['text in the colour of its cell in Word', word(cell(line('<w:color w:val="1F3864"/>'), shade('1F3864')))],
  ['white text after a dark cell', word(cell(line('', '', 'Head'), shade('000000')) + line(WHITE))],
  ['white text in a document with a logo', word(behind(50) + line(WHITE))],
  ['automatic text shaded in black in Word', word(line(shade('000000')))],
  ['automatic text highlighted in black in OpenDocument', odt('fo:background-color="#000000"')],
  ['white text in OpenDocument', odt('fo:color="#ffffff"')],
  ['white text beside a shape in its line', odtWithShape('as-char', 'run-through')],
  ['white text that flows around a shape', odtWithShape('paragraph', 'parallel')],
  ['white text with a logo of an older Word', word(oldShape('50pt') + line(WHITE))],
  [
    'white text around a shape of an older Word',
    word(oldShape('6in', '<w10:wrap type="square"/>') + line(WHITE)),
  ],
  [
    'white text in a paragraph of automatic colour',
    [
      'a.odt',
      odtFile(
        '<text:p>Harbour sync</text:p><text:p text:style-name="P">Tiles are loose.<text:span text:style-name="T">ZZ</text:span></text:p>',
        '<style:style style:name="P"><style:text-properties style:use-window-font-color="true"/></style:style><style:style style:name="T"><style:text-properties fo:color="#ffffff"/></style:style>',
      ),
    ] as const,
  ],
  ['transparent text in Word', word(line(alpha(100_000)))],
  ['text without a fill in Word', word(line(fill('<w14:noFill/>')))],
  [
    'white text in a footnote in OpenDocument',
    [
      'a.odt',
      odtFile(NOTED, '<style:style style:name="T"><style:text-properties fo:color="#ffffff"/></style:style>'),
    ] as const,
  ],
  ['black on black in OpenDocument', odt('fo:color="#000000" fo:background-color="#000000"')],
  ['white text in a web page', html('<p style="color:#FFF">ZZ')],
  [
    'black on black by a class',
    html('<p><span class=c>ZZ', '<style>.c{color:#000;background-color:#000}</style>'),
  ],
  ['text highlighted in black in a web page', html('<p><span style="background:black">ZZ')],
  ['text that sets one colour twice', html('<p style="color: rgb(0, 0, 0); background: black">ZZ', SHEET)],
])('%s is listed as hidden, and not imported', async (_, file) => {
  expect(await read(file)).toEqual({ isImported: false, hidden: ['ZZ'] });
});

test.each([
  ['white text in a dark cell in Word', word(cell(line(WHITE), shade('1F3864')))],
  ['white text in a table with a coloured style', word(cell(line(WHITE), '', '<w:tblStyle w:val="Grid"/>'))],
  ['white text in a shaded paragraph', word(line('', '<w:pStyle w:val="Bar"/>'))],
  ['white text highlighted in black', word(line(`${WHITE}<w:highlight w:val="black"/>`))],
  ['automatic text in a black cell in Word', word(cell(line(''), shade('000000')))],
  ['white text in a document with a banner', word(behind(500) + line(WHITE))],
  ['text before a white paragraph mark', word(line('', `<w:rPr>${WHITE}${shade('000000')}</w:rPr>`))],
  ['white text over a shape in OpenDocument', odtWithShape('paragraph', 'run-through')],
  ['white text over a shape of an older Word', word(oldShape('6in') + line(WHITE))],
  ['half transparent text in Word', word(line(alpha(50_000)))],
  ['light grey text', word(line('<w:color w:val="D9D9D9"/>'))],
  ['white text in a dark cell in OpenDocument', odt('fo:color="#ffffff"', '#1f3864')],
  ['automatic text in a black cell in OpenDocument', odt('', '#000000')],
  ['white text in a dark cell of a web page', html('<table><tr bgcolor=navy><td><font color=white>ZZ')],
  ['white text on a picture', html('<div style="background: url(a.png)"><p style="color:white">ZZ')],
  ['white text in a page with a style sheet elsewhere', html('<p class=bar style="color:white">ZZ', SHEET)],
  [
    'white text that an unread rule may shade',
    html('<p style="color:white">ZZ', '<style>p:last-child{background:navy}</style>'),
  ],
])('%s is imported', async (_, file) => {
  expect(await read(file)).toEqual({ isImported: true, hidden: [] });
});
