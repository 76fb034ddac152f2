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

async function word(change: (xml: string) => string, program = 'Microsoft Office Word'): Promise<Uint8Array> {
  const picture = new Word.ImageRun({ type: 'png', data: PNG, transformation: { width: 48, height: 48 } });
  const children = [
    new Word.Paragraph({ text: 'Harbour sync', heading: 'Title' }),
    new Word.Paragraph({ text: 'Sales', heading: 'Heading1' }),
    new Word.Paragraph({ children: [new Word.TextRun('See the chart.'), picture] }),
  ];
  const parts = unzipSync(await Word.Packer.toBuffer(new Word.Document({ sections: [{ children }] })));
  const body = change(strFromU8(parts['word/document.xml'] ?? new Uint8Array()));
  return zipSync({
    ...parts,
    'word/document.xml': strToU8(body),
    'docProps/app.xml': strToU8(`<Properties><Application>${program}</Application></Properties>`),
  });
}

const CROP = '$& l="50000" b="50000"';
/** LibreOffice writes a shape twice, and its copy for older programs has no crop. */
const withFallback = (xml: string, copies = 1): string =>
  xml.replace(
    /<w:drawing>.*r:embed="([^"]*)".*<\/w:drawing>/,
    `<mc:AlternateContent><mc:Choice Requires="wps">$&</mc:Choice><mc:Fallback><w:pict>${'<v:shape><v:imagedata r:id="$1"/></v:shape>'.repeat(copies)}</w:pict></mc:Fallback></mc:AlternateContent>`,
  );

const odt = (width: string, mirror = 'none'): Uint8Array =>
  odtFile(
    `<text:p>Harbour sync</text:p><text:h>Sales</text:h><text:p>See the chart.<draw:frame draw:style-name="F" svg:width="${width}" svg:height="2cm"><draw:image xlink:href="a.png"/></draw:frame></text:p>`,
    `<style:style style:name="F"><style:graphic-properties fo:clip="rect(0cm, 0cm, 1.27cm, 0.5in)" style:mirror="${mirror}"/></style:style>`,
    { 'a.png': PNG },
  );

test.each([
  ['Word', 'a.docx', () => word((xml) => xml.replace('<a:srcRect', CROP))],
  ['a shape by LibreOffice', 'a.docx', () => word((xml) => withFallback(xml.replace('<a:srcRect', CROP)))],
  [
    'a file with single quotes',
    'a.docx',
    () => word((xml) => xml.replace('<a:srcRect', CROP).replaceAll('"', "'")),
  ],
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

test.each([
  ['does not fit its frame', odt('5cm')],
  ['may be mirrored with it', odt('2cm', 'horizontal')],
  ['may be turned over with it', odt('2cm', 'vertical')],
])('a picture whose crop %s is left out and listed', async (_, bytes) => {
  const { attachments, report } = await importDocument('a.odt', bytes);
  expect(attachments.size).toBe(0);
  expect(report.findings.map(({ reason }) => reason.key)).toContain('import.finding.image');
});

test.each<[string, (xml: string) => string]>([
  ['is no number', (xml) => xml.replace('<a:srcRect', '$& l="half"')],
  ['is a shape', (xml) => xml.replace('prst="rect"', 'prst="ellipse"')],
  ['is a drawn outline', (xml) => xml.replace(/<a:prstGeom.*<\/a:prstGeom>/, '<a:custGeom/>')],
  ['comes of stretching it beyond its frame', (xml) => xml.replace('<a:fillRect', '$& r="-100000"')],
  ['comes of tiling it', (xml) => xml.replace(/<a:stretch>.*<\/a:stretch>/, '<a:tile/>')],
  ['may belong to another copy', (xml) => withFallback(xml.replace('<a:srcRect', CROP), 2)],
])('a Word picture whose crop %s is left out and listed', async (_, change) => {
  const bytes = await word(change);
  const opened = await importDocument('a.docx', bytes);
  expect(opened.attachments.size).toBe(0);
  expect(opened.report.findings.map(({ reason }) => reason.key)).toContain('import.finding.image');
  expect(keptSource(opened, bytes)).toBeNull();
});

test.each([
  ['Microsoft Office Word', 1],
  ['LibreOffice/7.4', 0],
])('of a cropped and mirrored picture from %s, %i is imported', async (program, count) => {
  const bytes = await word(
    (xml) => xml.replace('<a:srcRect', CROP).replace('<a:xfrm', '$& flipH="1"'),
    program,
  );
  expect((await importDocument('a.docx', bytes)).attachments.size).toBe(count);
});

test.each<[string, (xml: string) => string]>([
  ['a picture', (xml) => xml],
  ['a shape', withFallback],
  ['a picture with round corners', (xml) => xml.replace('prst="rect"', 'prst="roundRect"')],
])('%s that is not cropped stays whole, and its document can be attached', async (_, change) => {
  const bytes = await word(change);
  const opened = await importDocument('a.docx', bytes);
  expect((await loadImage(Buffer.from([...opened.attachments.values()][0] ?? []))).width).toBe(96);
  expect(keptSource(opened, bytes)).not.toBeNull();
});
