// A picture that a document crops is imported without the part that was cut off, or not at all.

import { createCanvas, loadImage } from '@napi-rs/canvas';
import * as Word from 'docx';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { keptSource } from '../../../shared/import/kept-source.ts';
import { importDocument } from './documents.ts';
import { odtFile } from './office-files.ts';

/** One inch square at 96 dpi: red, with a blue upper right quarter. */
const canvas = createCanvas(96, 96);
const pen = canvas.getContext('2d');
pen.fillStyle = 'red';
pen.fillRect(0, 0, 96, 96);
pen.fillStyle = 'blue';
pen.fillRect(48, 0, 48, 48);
const PNG = new Uint8Array(await canvas.encode('png'));

async function word(change: (xml: string) => string): Promise<Uint8Array> {
  const picture = new Word.ImageRun({ type: 'png', data: PNG, transformation: { width: 48, height: 48 } });
  const children = [
    new Word.Paragraph({ text: 'Harbour sync', heading: 'Title' }),
    new Word.Paragraph({ text: 'Sales', heading: 'Heading1' }),
    new Word.Paragraph({ children: [new Word.TextRun('See the chart.'), picture] }),
  ];
  const parts = unzipSync(await Word.Packer.toBuffer(new Word.Document({ sections: [{ children }] })));
  const body = change(strFromU8(parts['word/document.xml'] ?? new Uint8Array()));
  return zipSync({ ...parts, 'word/document.xml': strToU8(body) });
}

const odt = (width: string): Uint8Array =>
  odtFile(
    `<text:p>Harbour sync</text:p><text:h>Sales</text:h><text:p>See the chart.<draw:frame draw:style-name="F" svg:width="${width}" svg:height="2cm"><draw:image xlink:href="a.png"/></draw:frame></text:p>`,
    '<style:style style:name="F"><style:graphic-properties fo:clip="rect(0cm, 0cm, 1.27cm, 0.5in)"/></style:style>',
    { 'a.png': PNG },
  );

test.each([
  ['Word', 'a.docx', () => word((xml) => xml.replace('<a:srcRect', '$& l="50000" b="50000"'))],
  [
    'an older Word',
    'a.docx',
    () =>
      word((xml) =>
        xml.replace(
          /<w:drawing>.*r:embed="([^"]*)".*<\/w:drawing>/,
          '<w:pict><v:shape><v:imagedata r:id="$1" cropleft=".5" cropbottom="32768f"/></v:shape></w:pict>',
        ),
      ),
  ],
  ['OpenDocument', 'a.odt', () => odt('2cm')],
])('a picture that is cropped in %s has only the part that shows', async (_, name, make) => {
  const bytes = await make();
  const opened = await importDocument(name, bytes);
  expect(opened.attachments.size).toBe(1);
  const image = await loadImage(Buffer.from([...opened.attachments.values()][0] ?? []));
  const shown = createCanvas(48, 48).getContext('2d');
  shown.drawImage(image, 0, 0);
  const reds = shown.getImageData(0, 0, 48, 48).data.filter((_, at) => at % 4 === 0);
  expect([image.width, image.height, Math.max(...reds)]).toEqual([48, 48, 0]);
  expect(keptSource(opened, bytes)).toBeNull();
});

test('a picture whose crop does not fit its frame is left out and listed', async () => {
  const { attachments, report } = await importDocument('a.odt', odt('5cm'));
  expect(attachments.size).toBe(0);
  expect(report.findings.map(({ reason }) => reason.key)).toContain('import.finding.image');
});

test('a picture that is not cropped stays whole, and its document can be attached', async () => {
  const bytes = await word((xml) => xml);
  const opened = await importDocument('a.docx', bytes);
  expect((await loadImage(Buffer.from([...opened.attachments.values()][0] ?? []))).width).toBe(96);
  expect(keptSource(opened, bytes)).not.toBeNull();
});
