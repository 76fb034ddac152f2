// Photos, packs and mail as their recipient gets them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PDFArray, PDFDict, PDFDocument, PDFName } from '@cantoo/pdf-lib';
import { createCanvas, loadImage } from '@napi-rs/canvas';
import { unzipSync } from 'fflate';
import { getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs';
import PostalMime from 'postal-mime';
import { expect, test } from 'vitest';
import { redraw } from '../../../electron/cli/redraw.ts';
import { renderOutput } from '../../../electron/cli/render-output.ts';
import { bytesOfAddress, readPicture } from '../../../shared/publish/images.ts';
import { fitPicture } from '../../../shared/publish/pictures/fit-picture.ts';
import { writeBundle } from '../../../shared/publish/write-bundle.ts';
import { exported, minuted, reopen, withMeta } from './export-samples.ts';
import { decision, NOW } from './sample-record.ts';

const fixture = (name: string) =>
  reopen(name, readFileSync(join(import.meta.dirname, '../../fixtures/export', name)));
const mailOf = async (...what: [Parameters<typeof exported>[1], Parameters<typeof exported>[2]?]) =>
  PostalMime.parse((await exported('eml', ...what)).bytes);

/** 40 by 20, white, with a black top left corner. */
function photo(type: 'jpeg' | 'png' | 'webp', orientation: number): Buffer {
  const canvas = createCanvas(40, 20);
  const context = canvas.getContext('2d');
  context.fillStyle = 'white';
  context.fillRect(0, 0, 40, 20);
  context.fillStyle = 'black';
  context.fillRect(0, 0, 10, 10);
  const exif = Buffer.from(
    `MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0${String.fromCharCode(orientation)}\0\0\0\0\0\0ZZGPS!`,
    'latin1',
  );
  const file = type === 'png' ? canvas.encodeSync(type) : canvas.encodeSync(type, 95);
  const [at, before, after] = (
    {
      jpeg: [2, '\xff\xe1\0\x28Exif\0\0', ''],
      png: [33, '\0\0\0\x20eXIf', '\0\0\0\0'],
      webp: [file.length, 'EXIF\x20\0\0\0', ''],
    } as const
  )[type];
  return Buffer.concat([
    file.subarray(0, at),
    Buffer.from(before, 'latin1'),
    exif,
    Buffer.from(after),
    file.subarray(at),
  ]);
}

test.each(['jpeg', 'png', 'webp'] as const)(
  'a %s is upright in all eight orientations, without EXIF',
  async (type) => {
    const corners = [
      [0, 0],
      [1, 0],
      [1, 1],
      [0, 1],
    ];
    for (let orientation = 1; orientation <= 8; orientation += 1) {
      const bytes = Buffer.from(
        bytesOfAddress((await fitPicture(photo(type, orientation), redraw, false)) ?? ''),
      );
      expect(bytes.includes('ZZGPS')).toBe(false);
      const image = await loadImage(bytes);
      expect([image.width, image.height]).toEqual(orientation > 4 ? [20, 40] : [40, 20]);
      const context = createCanvas(image.width, image.height).getContext('2d');
      context.drawImage(image, 0, 0);
      const dark = corners.filter(
        ([x, y]) =>
          (context.getImageData(x ? image.width - 3 : 2, y ? image.height - 3 : 2, 1, 1).data[0] ?? 255) < 99,
      );
      expect(dark).toEqual([corners[(orientation - 1) % 4]]);
    }
  },
);

test('a phone photo is upright and without EXIF in Word and PDF', async () => {
  const meeting = fixture('phone-photo.quorum');
  const files = Object.entries(unzipSync((await exported('docx', meeting)).bytes));
  const inWord = files.find(([name]) => name.endsWith('.jpg'))?.[1] ?? new Uint8Array();
  expect(readPicture(inWord)).toMatchObject({ width: 540, height: 960 });
  for (const bytes of [inWord, (await exported('pdf', meeting, { embed: true })).bytes])
    expect(Buffer.from(bytes).includes('ZZPHONE')).toBe(false);
});

test('a GIF keeps its frames and loses comments and XMP', async () => {
  const gif = (extensions: string) =>
    Buffer.from(
      `GIF89a\x01\0\x01\0\x80\0\0\0\0\0\xff\xff\xff!\xff\x0bNETSCAPE2.0\x03\x01\0\0\0${`${extensions}!\xf9\x04\0\x14\0\0\0,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0`.repeat(2)};`,
      'latin1',
    );
  const tagged = gif('!\xfe\x05ZZGPS\0!\xff\x0bXMP DataXMP\x05ZZGPS\0');
  expect(Buffer.from(bytesOfAddress((await fitPicture(tagged, redraw, false)) ?? ''))).toEqual(gif(''));
});

test('the meeting inside a PDF has no EXIF; a Quorum file has the original photo', async () => {
  const meeting = fixture('phone-photo.quorum');
  const hasExif = (name: string, bytes: Uint8Array) =>
    [...reopen(name, bytes).attachments.values()].map((photo) => Buffer.from(photo).includes('ZZPHONE'));
  expect(hasExif('m.pdf', (await exported('pdf', meeting, { embed: true })).bytes)).toEqual([false]);
  expect(hasExif('m.quorum', writeBundle(meeting.record, meeting.attachments))).toEqual([true]);
});

test.each([
  ['md', true, true],
  ['json', true, true],
  ['quorum', false, true],
  ['quorum', true, false],
])('a .%s file warns of files that it only names (bytes at hand: %s)', async (format, hasBytes, warns) => {
  const meeting = { ...fixture('phone-photo.quorum'), ...(!hasBytes && { attachments: new Map() }) };
  const warnings: string[] = [];
  const command = { format, what: 'minutes', paper: 'A4', status: null, days: null } as never;
  await renderOutput(meeting, command, NOW, (text) => warnings.push(text));
  expect(warnings.includes('These files are named but not included: board.jpg.')).toBe(warns);
});

test('a pack has running page numbers, keeps bookmarks and links, and names what it leaves out', async () => {
  const { bytes, warnings } = await exported('pdf', fixture('pack.quorum'), { what: 'pack' });
  expect(warnings).toEqual([{ code: 'not-in-pack', subject: 'forecast.csv' }]);
  const pages = (await PDFDocument.load(bytes)).getPages();
  const link = pages[1]?.node.Annots()?.lookup(0, PDFDict);
  expect(link?.lookup(PDFName.of('Dest'), PDFArray).get(0)).toBe(pages[3]?.ref);
  const pdf = await getDocument({ data: bytes, verbosity: 0 }).promise;
  for (const number of [1, 2, 3, 4]) {
    const { items } = await (await pdf.getPage(number)).getTextContent();
    expect(items.map((each) => ('str' in each ? each.str : '')).join('')).toMatch(
      new RegExp(`Page\\s${number}\\sof\\s4`),
    );
  }
  const chapters: { title: string; dest: never[] }[] = (await pdf.getOutline()).at(-1)?.items ?? [];
  expect(chapters.map(({ title }) => title)).toEqual(['Chapter A', 'Chapter B', 'Chapter C']);
  expect(await Promise.all(chapters.map(({ dest }) => pdf.getPageIndex(dest[0] as never)))).toEqual([
    1, 2, 3,
  ]);
});

test('a mail reaches every valid address, names who is left out, and has one date format', async () => {
  const { record } = fixture('record.json');
  const people = record.people.map((person) => ({ ...person, kind: 'attendee' as const }));
  const next = [{ id: 'n' as never, title: '', dates: '4–6 Jan 2027', mode: '', note: '' }];
  const { bytes, warnings } = await exported('eml', { ...record, people, next });
  const { to, text } = await PostalMime.parse(bytes);
  expect(to?.map(({ address }) => address)).toEqual([
    'nora@example.org',
    'r&d@example.org',
    'jo@xn--bcher-kva.example',
  ]);
  expect(warnings).toEqual([{ code: 'recipient-left-out', subject: 'Pia Holm' }]);
  for (const date of ['21 December 2026', '4 March 2027', '4–6 January 2027'])
    expect(text?.replaceAll('\u00a0', ' ')).toContain(date);
});

test('an edited mail says what was typed, and its untouched lines keep their formatting', async () => {
  const meeting = fixture('record.json');
  const text = `Dear <all>,\n\n${(await mailOf(meeting)).text}`;
  const mail = await mailOf(meeting, {
    mail: { to: '"Li, A" <a@example.org>; A@example.org', subject: 'Ours\r\nBcc: x', text },
  });
  expect([mail.to?.map(({ address }) => address), mail.subject]).toEqual([['a@example.org'], 'Ours Bcc: x']);
  expect(mail.html).toMatch(/<p>Dear &lt;all&gt;,<\/p>\s*<h2>Hall committee<\/h2>[\s\S]*>Pia Holm:</);
});

test('a right-to-left mail says so', async () => {
  const { html } = await mailOf(withMeta(minuted(decision('d', 'تمت الموافقة')), { title: 'اجتماع' }));
  expect(html).toMatch(/^<html lang="en" dir="rtl">.*<h2 dir="rtl">\S*\s*<p dir="ltr">[\s\S]*<li dir="rtl">/);
});

test.each(['AAEC/w==', 'AAEC/w', 'AAEC\r\n/w==\n'])(
  'a picture’s address is read when its base64 is %j',
  (data) => {
    expect([...bytesOfAddress(`data:image/png;base64,${data}`)]).toEqual([0, 1, 2, 255]);
  },
);
