// Edits the objects of a PDF. It reads Typst's output only: plain objects and a classic cross-reference table. Bytes are
// held as Latin-1 strings.

import { strFromU8, strToU8, unzlibSync, zlibSync } from 'fflate';
import { bisect } from '../../base/sorted.ts';
import { concat } from './font-tables.ts';

export interface PdfObject {
  readonly id: number;
  /** The entries of its dictionary, or of its array. */
  readonly entries: string;
  readonly stream: string;
}

export interface PdfObjects {
  readonly catalog: PdfObject;
  /** The object that `entries` refer to under `key`. */
  follow(entries: string, key: string): PdfObject;
  read(id: number): PdfObject;
  /** The dictionaries whose first entries match `start`. */
  all(start: RegExp): readonly PdfObject[];
  /** Replaces a dictionary or stream when the file is saved. */
  write(object: PdfObject): void;
  save(): Uint8Array;
}

export const COMPOSITE_FONT = /<<\s*\/Type \/Font\s*\/Subtype \/Type0/;

export function openPdf(pdf: Uint8Array): PdfObjects {
  const slice = (from: number, to?: number): string => strFromU8(pdf.subarray(from, to), true);
  const xref = Number(capture(slice(-64), /startxref\s+(\d+)/));
  const end = slice(xref);
  const trailer = capture(end, /trailer\s*<<([\s\S]*)>>\s*startxref/);
  /** By id; 0 for a free one. */
  const offsets = Array.from(end.matchAll(/^(\d{10}) \d{5} ([nf])/gm), ([, offset, kind]) =>
    kind === 'n' ? Number(offset) : 0,
  );
  const sorted = offsets.toSorted((a, b) => a - b);
  const endOf = (start: number): number => sorted[bisect(sorted, (at) => at <= start)] ?? xref;
  const changed = new Map<number, PdfObject>();

  const read = (id: number): PdfObject => {
    const written = changed.get(id);
    if (written) return written;
    const start = offsets[id] ?? 0;
    const text = slice(start, endOf(start));
    const array = /^\d+ 0 obj\n\[(.*)\]\n/.exec(text)?.[1];
    const stream = /\nstream\n([\s\S]*)\nendstream/.exec(text)?.[1] ?? '';
    return { id, entries: array ?? capture(text, /<<([\s\S]*?)\n>>/), stream };
  };
  const follow: PdfObjects['follow'] = (entries, key) =>
    read(Number(capture(entries, new RegExp(`/${key} \\[?(\\d+)`))));

  const save = (): Uint8Array => {
    const parts = [pdf.subarray(0, sorted[bisect(sorted, (at) => at <= 0)])];
    let position = parts[0]?.length ?? 0;
    let table = `xref\n0 ${offsets.length}\n`;
    for (const [id, start] of offsets.entries()) {
      table += start === 0 ? '0000000000 65535 f \n' : `${String(position).padStart(10, '0')} 00000 n \n`;
      if (start === 0) continue;
      const object = changed.get(id);
      const bytes = object ? serialize(object) : pdf.subarray(start, endOf(start));
      parts.push(bytes);
      position += bytes.length;
    }
    return concat([
      ...parts,
      strToU8(`${table}trailer\n<<${trailer}>>\nstartxref\n${position}\n%%EOF\n`, true),
    ]);
  };

  return {
    catalog: follow(trailer, 'Root'),
    follow,
    read,
    all: (start) => offsets.flatMap((at, id) => (at > 0 && start.test(slice(at, at + 56)) ? read(id) : [])),
    write: (object) => changed.set(object.id, object),
    save,
  };
}

export const inflated = ({ stream }: PdfObject): Uint8Array => unzlibSync(strToU8(stream, true));

export const withDeflated = (object: PdfObject, bytes: Uint8Array): PdfObject => ({
  ...object,
  entries: object.entries.replace(/\/Length1 \d+/, `/Length1 ${bytes.length}`),
  stream: strFromU8(zlibSync(bytes), true),
});

export function capture(text: string, pattern: RegExp): string {
  const found = pattern.exec(text)?.[1];
  if (found === undefined)
    throw new Error(`The typesetter's PDF has an unexpected structure (${pattern.source}).`);
  return found;
}

function serialize({ id, entries, stream }: PdfObject): Uint8Array {
  const dictionary = entries.replace(/\/Length \d+/, `/Length ${stream.length}`);
  return strToU8(
    `${id} 0 obj\n<<${dictionary}\n>>${stream && `\nstream\n${stream}\nendstream`}\nendobj\n`,
    true,
  );
}
