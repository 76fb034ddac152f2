// Other people's PDFs in a meeting pack, read back with pdf.js.

import { deflateSync } from 'node:zlib';
import { degrees, PDFDocument, PDFName, PDFRawStream, PDFString } from '@cantoo/pdf-lib';
import { createCanvas } from '@napi-rs/canvas';
import { getDocument, Util } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { expect, test } from 'vitest';
import { readEmbeddedMeeting } from '../../../shared/domain/files/embedded-meeting.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { exported, unzipped } from './export-samples.ts';
import { day, emptyRecord, item } from './sample-record.ts';

const key = PDFName.of;

async function paper(pages: number, edit: (pdf: PDFDocument) => unknown = () => {}) {
  const pdf = await PDFDocument.create();
  for (let count = 0; count < pages; count += 1) pdf.addPage([600, 800]);
  await edit(pdf);
  return pdf.save();
}

/** The agenda takes page 1. */
async function packOf(papers: Uint8Array[], options: Parameters<typeof exported>[2] = {}) {
  const attachments = new Map(papers.map((bytes, index) => [`paper${index}`, bytes]));
  const blank = { label: '', author: '', date: null, type: '', size: 1, item: 'open' };
  const record = emptyRecord({
    days: [day('d', '2026-03-10', [item('open'), item('closed', { confidential: true })])],
    attachments: [...attachments.keys()].map(
      (id) => ({ ...blank, id, name: `${id}.pdf`, sha256: id }) as Attachment,
    ),
  });
  const { bytes, warnings } = await exported('pdf', { record, attachments }, { what: 'pack', ...options });
  const pdf = await getDocument({ data: bytes.slice(), verbosity: 0 }).promise;
  const textsOn = async (number: number) =>
    (await (await pdf.getPage(number)).getTextContent()).items.filter((each) => 'str' in each);
  return { bytes, warnings, pdf, textsOn };
}

test('the agenda’s page count includes the papers', async () => {
  const { textsOn } = await packOf([await paper(2)]);
  expect((await textsOn(1)).map(({ str }) => str).join(' ')).toMatch(/Page\s+1\s+of\s+3/);
});

test('a pack claims PDF/UA only without papers, whose pages are not tagged', async () => {
  const claimsIt = async (papers: Uint8Array[]) =>
    Buffer.from((await packOf(papers)).bytes).includes('<pdfuaid:part>');
  expect([await claimsIt([]), await claimsIt([await paper(1)])]).toEqual([true, false]);
});

test('page numbers are upright in the bottom right corner of turned and cropped pages', async () => {
  const angles = [0, 90, 180, 270, -90];
  const { pdf, textsOn } = await packOf([
    await paper(angles.length, (source) => {
      for (const [index, angle] of angles.entries()) {
        source.getPage(index).setRotation(degrees(angle));
        source.getPage(index).setCropBox(50, 100, 400, 600);
      }
    }),
  ]);
  for (let number = 2; number <= 6; number += 1) {
    const view = (await pdf.getPage(number)).getViewport({ scale: 1 });
    const [text] = await textsOn(number);
    const [along = 0, , , , x = 0, y = 0] = Util.transform(view.transform, text?.transform);
    expect(text?.str).toBe(`Page ${number} of 6`);
    expect(along).toBeCloseTo(8);
    expect(view.width - x - (text?.width ?? 0)).toBeCloseTo(24, 0);
    expect(view.height - y).toBeCloseTo(16, 0);
  }
});

test.each([true, false])('every page says whether the copy is confidential: %s', async (confidential) => {
  const { textsOn } = await packOf([await paper(2)], { confidential });
  for (const number of [1, 2, 3])
    expect((await textsOn(number)).some(({ str }) => /Confidential(?! item)/.test(str))).toBe(confidential);
});

test('links and bookmarks with named targets stay within their own paper', async () => {
  const named = await paper(3, (source) => {
    const { context, catalog } = source;
    const name = PDFString.of('annex');
    const leaf = context.obj({ Names: [name, { D: [source.getPage(2).ref, 'XYZ', 0, 700, null] }] });
    catalog.set(key('Names'), context.obj({ Dests: { Kids: [context.register(leaf)] } }));
    catalog.set(key('Dests'), context.obj({ old: [source.getPage(1).ref, 'Fit'] }));
    const bookmark = context.register(context.obj({ Title: PDFString.of('Annex'), Dest: name }));
    catalog.set(key('Outlines'), context.obj({ First: bookmark, Last: bookmark }));
    for (const target of [{ Dest: name }, { A: { S: 'GoTo', D: name } }, { Dest: 'old' }, { Dest: 'gone' }])
      source
        .getPage(0)
        .node.addAnnot(context.register(context.obj({ Subtype: 'Link', Rect: [0, 0, 9, 9], ...target })));
  });
  const { pdf } = await packOf([named, named]);
  const pagesOf = (holders: { dest?: never[] }[]) =>
    Promise.all(holders.map(async ({ dest }) => dest && (await pdf.getPageIndex(dest[0] as never)) + 1));
  expect(await pagesOf(await (await pdf.getPage(2)).getAnnotations())).toEqual([4, 4, 3, undefined]);
  expect(await pagesOf(await (await pdf.getPage(5)).getAnnotations())).toEqual([7, 7, 6, undefined]);
  expect(await pagesOf((await pdf.getOutline()).slice(-2).flatMap(({ items }) => items))).toEqual([4, 7]);
});

const jpeg = createCanvas(8, 8).encodeSync('jpeg');
const tagged = Buffer.concat([
  jpeg.subarray(0, 2),
  Buffer.from('\xff\xe1\0\x0dExif\0\0ZZGPS', 'latin1'),
  jpeg.subarray(2),
]);

test.each([
  ['a JPEG', 'DCTDecode', tagged, jpeg],
  ['a deflated JPEG', ['FlateDecode', 'DCTDecode'], deflateSync(tagged), jpeg],
  ['a JPEG as text', ['ASCIIHexDecode', 'DCTDecode'], Buffer.from(`${tagged.toString('hex')}>`), jpeg],
  ['plain pixels', [], Buffer.alloc(192), Buffer.alloc(192)],
])('a photo in a paper loses its metadata: %s', async (_, Filter, stored, expected) => {
  const { bytes } = await packOf([
    await paper(1, (source) => {
      const { context } = source;
      const Metadata = context.register(context.stream('<exif:GPSLatitude>ZZGPS'));
      const photo = context.stream(stored, { Subtype: 'Image', Width: 8, Height: 8, Filter, Metadata });
      source.getPage(0).node.setXObject(key('Photo'), context.register(photo));
    }),
  ]);
  const { XObject } = (await PDFDocument.load(bytes)).getPage(1).node.normalizedEntries();
  const photo = XObject.lookup(key('Photo'));
  expect(photo instanceof PDFRawStream && Buffer.from(photo.contents)).toEqual(expected);
  expect(String((photo as PDFRawStream).dict)).not.toMatch(/Flate|ASCII/);
  expect(Buffer.from(bytes).includes('ZZGPS')).toBe(false);
});

test('hidden layers stay hidden', async () => {
  const layered = (baseState: 'ON' | 'OFF') =>
    paper(1, (source) => {
      const { context, catalog } = source;
      const layer = (name: string) =>
        context.register(context.obj({ Type: 'OCG', Name: PDFString.of(name) }));
      const [shown, hidden] = [layer('Plan'), layer('Notes')];
      const D = baseState === 'ON' ? { OFF: [hidden] } : { BaseState: 'OFF', ON: [shown] };
      catalog.set(key('OCProperties'), context.obj({ OCGs: [shown, hidden], D }));
      source.getPage(0).node.set(key('Resources'), context.obj({ Properties: { shown, hidden } }));
      const content = '/OC /shown BDC EMC /OC /hidden BDC EMC';
      source.getPage(0).node.addContentStream(context.register(context.stream(content)));
    });
  const { pdf } = await packOf([await layered('ON'), await layered('OFF')]);
  const layers = await pdf.getOptionalContentConfig();
  for (const number of [2, 3]) {
    const { argsArray } = await (await pdf.getPage(number)).getOperatorList();
    const used = argsArray.filter((args) => args?.[0] === 'OC');
    expect(used.map(([, group]) => layers.isVisible(group))).toEqual([true, false]);
  }
});

test('a paper that cannot be read is named by its file', async () => {
  const { warnings } = await packOf([new Uint8Array(9)]);
  expect(warnings).toEqual([{ code: 'paper-unreadable', subject: 'paper0.pdf' }]);
});

test.each([0, 1])('the embedded meeting is found in a pack with %i papers', async (count) => {
  const { bytes } = await packOf(count ? [await paper(1)] : [], { embed: true });
  expect(unzipped(readEmbeddedMeeting(bytes) ?? new Uint8Array())['meeting.json']).toContain('2026-03-10');
});

test('a pack leaves out the comments of its papers, and keeps their marks without text', async () => {
  const commented = await paper(1, (source) => {
    for (const kind of [
      { Subtype: 'Text' },
      { Subtype: 'FreeText', IT: 'FreeTextCallout' },
      { Subtype: 'Ink' },
    ]) {
      const annotation = source.context.obj({
        ...kind,
        Rect: [0, 0, 9, 9],
        Contents: PDFString.of('ZZ remark'),
      });
      source.getPage(0).node.addAnnot(source.context.register(annotation));
    }
  });
  const { bytes, pdf } = await packOf([commented]);
  const plain = await (await PDFDocument.load(bytes)).save({ useObjectStreams: false });
  expect(Buffer.from(plain).includes('ZZ remark')).toBe(false);
  expect((await (await pdf.getPage(2)).getAnnotations()).map(({ subtype }) => subtype)).toEqual(['Ink']);
});
