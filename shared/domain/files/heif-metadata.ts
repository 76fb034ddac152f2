// Blanks the EXIF and XMP of a HEIC or AVIF photo (ISO/IEC 23008-12) in place, so that no offset changes. The `iinf` box names
// a file's items, and `iloc` says where their bytes are. The orientation is a property of the picture, and stays.

import { utf8ToBytes } from '@noble/hashes/utils.js';
import { orNull } from '../../base/result.ts';

interface Box {
  readonly type: string;
  readonly content: Uint8Array;
}

const ascii = (bytes: Uint8Array, at: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(at, at + length));

/** What a blanked item begins with, since some decoders refuse a file whose metadata does not parse. */
const BLANK: Readonly<Record<string, Uint8Array>> = {
  Exif: utf8ToBytes('\0\0\0\0MM\0*\0\0\0\x08'),
  mime: utf8ToBytes('<x:xmpmeta xmlns:x="adobe:ns:meta/"/>'),
};

/** `null` for any other file, a damaged one, and a film or an animation, whose tracks have metadata of their own. */
export function withoutHeifMetadata(file: Uint8Array): Uint8Array | null {
  return ascii(file, 4, 4) === 'ftyp' ? orNull(() => blank(new Uint8Array(file))) : null;
}

function blank(bytes: Uint8Array): Uint8Array | null {
  const top = boxesOf(bytes);
  const meta = boxesOf(contentOf(top, 'meta').subarray(4));
  // Samsung's phones append a film, and data of their own.
  if (top.some(({ type }) => /^(?:moov|mpvd)$/.test(type))) return null;
  for (const { type, content } of top) if (/^(?:sefd|uuid)$/.test(type)) content.fill(0);
  const info = contentOf(meta, 'iinf');
  const types = new Map(
    boxesOf(info.subarray(info[0] === 0 ? 6 : 8)).map(({ content }) => {
      const width = content[0] === 3 ? 4 : 2;
      return [readerOf(content, 4)(width), ascii(content, 6 + width, 4)];
    }),
  );
  const next = readerOf(contentOf(meta, 'iloc'), 0);
  const [version, , sizes, more] = [next(1), next(3), next(1), next(1)];
  const idWidth = version < 2 ? 2 : 4;
  for (let items = next(idWidth); items > 0; items -= 1) {
    const type = types.get(next(idWidth)) ?? '';
    const [method, , base, extents] = [version > 0 ? next(2) & 15 : 0, next(2), next(more >> 4), next(2)];
    for (let index = 0; index < extents; index += 1) {
      const [, offset, length] = [next(version > 0 ? more & 15 : 0), next(sizes >> 4), next(sizes & 15)];
      if (length === 0) return null;
      const start = Object.hasOwn(BLANK, type) ? BLANK[type] : undefined;
      if (!start) continue;
      if (method > 1) return null;
      const item = (method === 1 ? contentOf(meta, 'idat') : bytes).subarray(
        base + offset,
        base + offset + length,
      );
      item.fill(type === 'Exif' ? 0 : 0x20);
      if (index === 0) item.set(start.subarray(0, item.length));
    }
  }
  return bytes;
}

/** Reads big-endian numbers of the given widths, one after the other. Throws at the end. */
function readerOf(bytes: Uint8Array, at: number): (width: number) => number {
  let end = at;
  return (width) => {
    end += width;
    if (end > bytes.length) throw new RangeError('The box ends early');
    return bytes.subarray(end - width, end).reduce((value, byte) => value * 256 + byte, 0);
  };
}

function boxesOf(bytes: Uint8Array): Box[] {
  const boxes: Box[] = [];
  for (let at = 0; at + 8 <= bytes.length; ) {
    const short = readerOf(bytes, at)(4);
    const size = short === 1 ? readerOf(bytes, at + 8)(8) : short || bytes.length - at;
    if (size < 8) throw new RangeError('The box has no size');
    boxes.push({
      type: ascii(bytes, at + 4, 4),
      content: bytes.subarray(at + (short === 1 ? 16 : 8), at + size),
    });
    at += size;
  }
  return boxes;
}

function contentOf(boxes: readonly Box[], name: string): Uint8Array {
  const box = boxes.find(({ type }) => type === name);
  if (!box) throw new RangeError(`No ${name} box`);
  return box.content;
}
