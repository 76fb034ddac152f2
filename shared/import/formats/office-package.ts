// The XML parts of an office file, checked against our limits before a library sees them.

import { strFromU8, strToU8, zipSync } from 'fflate';
import { message } from '../../i18n/message.ts';
import { Refusal } from '../import-problem.ts';
import { textOf } from '../tree/html-text.ts';
import { MAX_NODES, parseHtmlFragment, TooComplex } from '../tree/html-tree.ts';
import { totalSize, zipDirectory } from './unzip.ts';

const MAX_XML_MB = 20;
/** A parsed tag or attribute takes up to a kilobyte. */
const MOST_MARKUP = 400_000;
const MOST_PARAGRAPHS = 30_000;
/** The libraries recurse into each element. */
const DEEPEST = 1000;
/** A sheet stores every cell that has a border or a colour. One that states its place is not needed to count the others. */
const EMPTY_CELL = /<c r="\w+"[^<>]*(?:\/>|><\/c>)(?!<c(?! r=)[ >])/g;
const EMPTY_ROW = /<row r="\d+"[^<>]*(?:\/>|>\s*<\/row>)(?!<row(?! r=)[ >])/g;

export const textOfHtml = (html: string): string => textOf(parseHtmlFragment(html, 1, { nodes: MAX_NODES }));

/** The parts as an uncompressed archive, for a library to read. */
export function packXml(parts: ReadonlyMap<string, Uint8Array>): ArrayBuffer {
  return zipSync(Object.fromEntries(parts), { level: 0 }).slice().buffer;
}

export function unpackXml(bytes: Uint8Array, names: RegExp = /\.(?:xml|rels)$/): Map<string, Uint8Array> {
  const entries = [...zipDirectory(bytes)].filter(([name]) => names.test(name));
  if (totalSize(entries) > MAX_XML_MB * 1024 * 1024) {
    throw new Refusal('too-large', message('import.error.tooMuchText', { limit: MAX_XML_MB }));
  }
  const parts = new Map(entries.map(([name, entry]) => [name, entry.read()]));
  for (const [name, xml] of parts)
    if (name.includes('/worksheets/'))
      parts.set(name, strToU8(strFromU8(xml).replace(EMPTY_CELL, '').replace(EMPTY_ROW, '')));
  checkMarkup(parts.values());
  const body = strFromU8(parts.get('word/document.xml') ?? parts.get('content.xml') ?? new Uint8Array());
  if (body.split(/<(?:w|text):p[\s/>]/, MOST_PARAGRAPHS + 1).length > MOST_PARAGRAPHS)
    throw new TooComplex('paragraphs', MOST_PARAGRAPHS);
  return parts;
}

const [OPEN, CLOSE, SLASH, EQUALS, FIRST_LETTER] = [0x3c, 0x3e, 0x2f, 0x3d, 0x41];

function checkMarkup(parts: Iterable<Uint8Array>): void {
  let markup = 0;
  for (const xml of parts)
    for (let at = 0, depth = 0; at < xml.length; at += 1) {
      const byte = xml[at];
      const next = xml[at + 1] ?? 0;
      if (byte === OPEN || byte === EQUALS) markup += 1;
      if (byte === OPEN && next >= FIRST_LETTER) depth += 1;
      else if ((byte === OPEN && next === SLASH) || (byte === SLASH && next === CLOSE)) depth -= 1;
      if (markup > MOST_MARKUP) throw new TooComplex('tags', MOST_MARKUP);
      if (depth > DEEPEST) throw new TooComplex('levels', DEEPEST);
    }
}
