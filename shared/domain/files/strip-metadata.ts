// Removes EXIF, XMP, IPTC, comments and trailing data from a picture. Pixels and colour profile stay as they are.

import { concatBytes } from '@noble/hashes/utils.js';

export interface Stripped {
  readonly bytes: Uint8Array;
  /** What the removed EXIF said: 1 (upright) to 8. */
  readonly orientation: number;
}

interface Parts {
  readonly kept: readonly Uint8Array[];
  readonly exif: Uint8Array | undefined;
}

const ascii = (bytes: Uint8Array, at: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(at, at + length));
const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

export interface StripOptions {
  /** Keeps the editable source that a diagram editor puts into a PNG. It may have pages and layers that the picture does not show. */
  readonly keepsDiagram?: boolean;
}

/** `null` for what is no JPEG, PNG, WebP or GIF. */
export function stripMetadata(bytes: Uint8Array, options: StripOptions = {}): Stripped | null {
  const head = ascii(bytes, 0, 12);
  const split = SPLITTERS.find(([signature]) => signature.test(head))?.[1];
  if (!split || bytes.length < 30) return null;
  const { kept, exif } = split(bytes, options);
  return { bytes: concatBytes(...kept), orientation: exif ? orientationOf(exif) : 1 };
}

const SPLITTERS: readonly (readonly [RegExp, (bytes: Uint8Array, options: StripOptions) => Parts])[] = [
  [/^\xff\xd8\xff/, splitJpeg],
  [/^\x89PNG/, splitPng],
  [/^RIFF.{4}WEBP/s, splitWebp],
  [/^GIF8[79]a/, splitGif],
];

/** Ends at the first end marker: phones append further pictures and films, with metadata of their own. */
function splitJpeg(bytes: Uint8Array): Parts {
  const kept: Uint8Array[] = [];
  let exif: Uint8Array | undefined;
  let from = 0;
  let at = bytes.indexOf(0xff, 2);
  while (at >= 0 && at + 3 < bytes.length && bytes[at + 1] !== 0xd9) {
    const marker = bytes[at + 1] ?? 0;
    const hasLength = marker >= 0xc0 && marker !== 0xff && (marker < 0xd0 || marker > 0xd8);
    const end = hasLength ? at + 2 + viewOf(bytes).getUint16(at + 2) : at + 1;
    const name = marker >= 0xe0 && hasLength ? ascii(bytes, at + 4, 11) : null;
    if (name !== null && !/^(?:JFIF|ICC_PROFILE|Adobe(?!_))/.test(name)) {
      if (name.startsWith('Exif')) exif ??= bytes.subarray(at + 4, end);
      kept.push(bytes.subarray(from, at));
      from = end;
    }
    at = bytes.indexOf(0xff, end);
  }
  return { kept: [...kept, bytes.subarray(from, at < 0 ? undefined : at + 2)], exif };
}

const PNG_KEPT = /^(?:IHDR|PLTE|IDAT|IEND|tRNS|gAMA|cHRM|sRGB|iCCP|cICP|sBIT|pHYs|acTL|fcTL|fdAT)$/;
/** The type and keyword of the text chunks that draw.io, Excalidraw and PlantUML write. */
const PNG_DIAGRAM =
  /^(?:tEXt|zTXt|iTXt)(?:mxfile|mxGraphModel|application\/vnd\.excalidraw\+json|plantuml)\0/;

function splitPng(bytes: Uint8Array, { keepsDiagram }: StripOptions): Parts {
  const kept = [bytes.subarray(0, 8)];
  let exif: Uint8Array | undefined;
  for (let at = 8, type = ''; at + 12 <= bytes.length && type !== 'IEND'; ) {
    const chunk = bytes.subarray(at, at + 12 + viewOf(bytes).getUint32(at));
    type = ascii(chunk, 4, 4);
    if (type === 'eXIf') exif ??= chunk.subarray(8);
    if (PNG_KEPT.test(type) || (keepsDiagram && PNG_DIAGRAM.test(ascii(chunk, 4, 40)))) kept.push(chunk);
    at += chunk.length;
  }
  return { kept, exif };
}

const WEBP_METADATA_FLAGS = 0b1100;

function splitWebp(bytes: Uint8Array): Parts {
  const chunks: Uint8Array[] = [];
  let exif: Uint8Array | undefined;
  for (let at = 12; at + 8 <= bytes.length; ) {
    const size = viewOf(bytes).getUint32(at + 4, true);
    const chunk = bytes.subarray(at, at + 8 + size + (size % 2));
    const type = ascii(chunk, 0, 4);
    if (type === 'EXIF') exif ??= chunk.subarray(8);
    if (type === 'VP8X')
      chunks.push(chunk.map((byte, index) => (index === 8 ? byte & ~WEBP_METADATA_FLAGS : byte)));
    if (/^(?:VP8[ L]|ALPH|ICCP|ANIM|ANMF)$/.test(type)) chunks.push(chunk);
    at += chunk.length;
  }
  const header = Uint8Array.from(bytes.subarray(0, 12));
  viewOf(header).setUint32(
    4,
    chunks.reduce((sum, { length }) => sum + length, 4),
    true,
  );
  return { kept: [header, ...chunks], exif };
}

function splitGif(bytes: Uint8Array): Parts {
  const palette = (flags = 0): number => (flags & 0x80 ? 3 << ((flags & 7) + 1) : 0);
  let at = 13 + palette(bytes[10]);
  const kept = [bytes.subarray(0, at)];
  while (bytes[at] === 0x21 || bytes[at] === 0x2c) {
    const isImage = bytes[at] === 0x2c;
    let end = at + (isImage ? 11 + palette(bytes[at + 9]) : 2);
    while (bytes[end]) end += (bytes[end] ?? 0) + 1;
    // Frames, their timing and transparency, and the loop count.
    if (isImage || bytes[at + 1] === 0xf9 || ascii(bytes, at + 3, 8) === 'NETSCAPE')
      kept.push(bytes.subarray(at, end + 1));
    at = end + 1;
  }
  return { kept: [...kept, Uint8Array.of(0x3b)], exif: undefined };
}

const ORIENTATION_TAG = 0x0112;

function orientationOf(exif: Uint8Array): number {
  const tiff = exif.subarray(ascii(exif, 0, 4) === 'Exif' ? 6 : 0);
  if (tiff.length < 8) return 1;
  const [view, little] = [viewOf(tiff), ascii(tiff, 0, 2) === 'II'];
  const directory = view.getUint32(4, little);
  for (let at = directory + 2, index = 0; at + 12 <= tiff.length; at += 12, index += 1) {
    if (index >= view.getUint16(directory, little)) break;
    const value = view.getUint16(at + 8, little);
    if (view.getUint16(at, little) === ORIENTATION_TAG && value >= 1 && value <= 8) return value;
  }
  return 1;
}
