import { crc32 } from 'node:zlib';
import { createCanvas, loadImage } from '@napi-rs/canvas';
import fc from 'fast-check';
import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { withoutCameraData } from '../../../../shared/domain/files/camera-data.ts';
import { stripMetadata } from '../../../../shared/domain/files/strip-metadata.ts';
import { keptSource } from '../../../../shared/import/kept-source.ts';
import { importDocument } from '../../import/documents.ts';
import { odtFile } from '../../import/office-files.ts';

const bytesOf = (...parts: (string | Uint8Array)[]): Buffer =>
  Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)));
const u32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
const XMP = '<x:xmpmeta>ZZplace</x:xmpmeta>';
/** Turned by a quarter. */
const EXIF = 'II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0\0\0\0\0ZZplace.';

const canvas = createCanvas(40, 20);
canvas.getContext('2d').fillRect(0, 0, 9, 9);
const segment = (marker: string, text: string) => bytesOf(marker, u32(text.length + 2).subarray(2), text);
const pngChunk = (type: string, text: string) =>
  bytesOf(u32(text.length), type, text, u32(crc32(bytesOf(type, text))));
const riffChunk = (type: string, text: string | Buffer) => bytesOf(type, u32(text.length).reverse(), text);
const [jpeg, png, webp] = [
  canvas.toBuffer('image/jpeg'),
  canvas.toBuffer('image/png'),
  canvas.toBuffer('image/webp'),
];
const PHOTOS = {
  jpeg: bytesOf(
    jpeg.subarray(0, 2),
    segment('\xff\xe1', `Exif\0\0${EXIF}`),
    segment('\xff\xe1', XMP),
    segment('\xff\xed', 'Photoshop 3.0\0ZZplace'),
    jpeg.subarray(2),
    'ZZfilm',
  ),
  png: bytesOf(png.subarray(0, 33), pngChunk('eXIf', EXIF), pngChunk('iTXt', XMP), png.subarray(33)),
  webp: riffChunk('RIFF', bytesOf(webp.subarray(8), riffChunk('EXIF', EXIF), riffChunk('XMP ', XMP))),
};

const box = (type: string, ...content: (string | Uint8Array)[]): Buffer =>
  bytesOf(u32(bytesOf(...content).length + 8), type, ...content);

function heic(...more: Buffer[]): Buffer {
  const items = [
    ['hvc1', 'pixels'],
    ['Exif', `\0\0\0\0${EXIF}`],
    ['mime', XMP.padEnd(60)],
  ] as const;
  const start = bytesOf(box('ftyp', 'heic\0\0\0\0'), box('mdat', ...items.map(([, data]) => data)));
  const id = (index: number) => u32(index + 1).subarray(2);
  const places = items.map(([, data], i) =>
    bytesOf(id(i), '\0\0\0\0\0\x01', u32(start.indexOf(data, 0, 'latin1')), u32(data.length)),
  );
  const names = items.map(([type], i) => box('infe', '\x02\0\0\0', id(i), '\0\0', type, '\0'));
  const meta = box(
    'meta',
    '\0\0\0\0',
    box('iinf', '\0\0\0\0\0\x03', ...names),
    box('iloc', '\x01\0\0\0\x44\0\0\x03', ...places),
  );
  return bytesOf(start, meta, ...more);
}

test.each(Object.entries(PHOTOS))(
  'a %s photo loses its camera data, and keeps its orientation and pixels',
  async (_, photo) => {
    const cleaned = bytesOf(withoutCameraData(photo) ?? '');
    expect(cleaned.includes('ZZ')).toBe(false);
    expect(stripMetadata(cleaned)).toEqual({ bytes: stripMetadata(photo)?.bytes, orientation: 6 });
    const { width, height } = await loadImage(cleaned);
    expect(width * height).toBe(800);
    expect(bytesOf(withoutCameraData(cleaned) ?? '')).toEqual(cleaned);
  },
);

test.each([
  ['tEXt', 'mxfile'],
  ['zTXt', 'mxGraphModel'],
  ['tEXt', 'application/vnd.excalidraw+json'],
  ['iTXt', 'plantuml'],
])('an attached PNG keeps the diagram in its %s chunk %s, and an exported one does not', (type, keyword) => {
  const withChunks = (...chunks: Buffer[]) => bytesOf(png.subarray(0, 33), ...chunks, png.subarray(33));
  const diagram = pngChunk(type, `${keyword}\0DIAGRAM`);
  const file = withChunks(diagram, pngChunk('iTXt', XMP), pngChunk('tEXt', `${keyword}s\0ZZ`));
  expect(bytesOf(withoutCameraData(file, { keepsDiagram: true }) ?? '')).toEqual(withChunks(diagram));
  expect(bytesOf(stripMetadata(file)?.bytes ?? '')).toEqual(withChunks());
});

test('the orientation in a PNG has a valid checksum', () => {
  const chunk = bytesOf(withoutCameraData(PHOTOS.png) ?? '').subarray(33, 71);
  expect(chunk).toEqual(pngChunk('eXIf', chunk.toString('latin1', 8, 34)));
});

test('a HEIC photo loses its camera data, and nothing in it moves', () => {
  const photo = heic();
  const cleaned = bytesOf(withoutCameraData(photo) ?? '');
  expect([cleaned.includes('ZZ'), cleaned.indexOf('pixels')]).toEqual([false, photo.indexOf('pixels')]);
  expect(cleaned.subarray(photo.lastIndexOf('meta'))).toEqual(photo.subarray(photo.lastIndexOf('meta')));
  expect(photo.includes('ZZ')).toBe(true);
});

test('a HEIC file with a film, and a text that begins like a GIF, are not taken for photos', () => {
  expect(withoutCameraData(heic(box('moov', 'ZZ')))).toBeNull();
  expect(withoutCameraData(bytesOf('GIF8 is the name of our new working group'))).toBeNull();
});

test('cleaning a damaged photo does not throw, and adds at most 40 bytes', () => {
  const photos = fc.constantFrom(...Object.values(PHOTOS), heic());
  const check = fc.property(photos, fc.nat(250), fc.nat(255), fc.nat(), (photo, at, value, length) => {
    const damaged = Uint8Array.from(photo.subarray(0, 30 + (length % (2 * photo.length))));
    damaged[at] = value;
    expect(withoutCameraData(damaged)?.length ?? 0).toBeLessThanOrEqual(damaged.length + 40);
  });
  fc.assert(check, { seed: 1, numRuns: 500 });
});

test('a photo in an imported document has no camera data, in the meeting or in the kept document', async () => {
  const body =
    '<text:p>Sync</text:p><text:h>Roof</text:h><text:p>Loose <draw:frame><draw:image xlink:href="Pictures/a.jpg"/></draw:frame></text:p>';
  const file = odtFile(body, '', { 'Pictures/a.jpg': PHOTOS.jpeg });
  const opened = await importDocument('a.odt', file);
  const cleaned = withoutCameraData(PHOTOS.jpeg);
  expect([...opened.attachments.values()]).toEqual([cleaned]);
  expect(unzipSync(keptSource(opened, file) ?? file)).toEqual({
    ...unzipSync(file),
    'Pictures/a.jpg': cleaned,
  });
});
