// pdf.js unpacks a stream whole, however large it gets, so the streams are measured first.

import { strFromU8 } from 'fflate';
import { message } from '../../i18n/message.ts';
import { Refusal } from '../import-problem.ts';
import { inflate } from './unzip.ts';

const LIMIT_MB = 64;
/** How much a filter can expand its data. Any other, or one that is named elsewhere in the file, has no known limit. */
const GROWTH: Record<string, number> = { Flate: 1032, LZW: 2731, RunLength: 64, ASCII85: 4, ASCIIHex: 1 };
const FILTER = /\/F(?:ilter)?(?!\w)\s*(\[[^\]]*\]|\/[\w#]+|\d+)/;
const NO_TEXT = /\/Subtype\s*\/(?:Image|XML)|\/EmbeddedFile/;
const FONT = /\/Length1|\/Subtype\s*\/(?:Type1C|CIDFontType0C|OpenType)/;

/**
 * A copy for pdf.js. A stream that is only deflated counts with its size; one that is encrypted or packed otherwise, with the
 * most that it could have. Pictures, attachments and fonts of the second kind lose their filter instead: text can do without.
 */
export function withinSizeLimit(pdf: Uint8Array): Uint8Array {
  const [copy, isEncrypted] = [new Uint8Array(pdf), find(pdf, '/Encrypt', 0) < pdf.length];
  let left = LIMIT_MB * 1024 * 1024;
  for (const { dictionary, at, data } of streamsOf(pdf)) {
    const filter = FILTER.exec(dictionary);
    if (!filter) continue;
    const names = filter[1]?.replaceAll('Decode', '').match(/\w+/g) ?? [];
    const isMeasurable = !isEncrypted && names.join() === 'Flate';
    if (NO_TEXT.test(dictionary) || (!isMeasurable && FONT.test(dictionary)))
      copy[at + filter.index + 1] = 'X'.charCodeAt(0);
    else if (isMeasurable) left -= inflatedSize(data.subarray(2), left);
    else {
      left -= names.reduce((size, name) => size * (GROWTH[name] ?? Infinity), data.length + 1);
      if (!(left >= 0))
        throw new Refusal('too-large', message('import.error.pdfUnmeasured', { limit: LIMIT_MB }));
    }
    if (left < 0) throw new Refusal('too-large', message('import.error.tooMuchText', { limit: LIMIT_MB }));
  }
  return copy;
}

/** `at` is where the dictionary begins. */
function* streamsOf(pdf: Uint8Array): Generator<{ dictionary: string; at: number; data: Uint8Array }> {
  for (let from = 0, word = find(pdf, 'stream', 0); word < pdf.length; word = find(pdf, 'stream', word + 1)) {
    // Not in "Bitstream" or "endstream".
    if (!/^[>\s]stream\s/.test(strFromU8(pdf.subarray(word - 1, word + 7), true))) continue;
    const before = strFromU8(pdf.subarray(from, word), true);
    const dictionary = before.split(/\d\s+obj/).at(-1) ?? '';
    from = find(pdf, 'endstream', word);
    const data = pdf.subarray(word + (pdf[word + 6] === 13 && pdf[word + 7] === 10 ? 8 : 7), from);
    yield { dictionary, at: word - dictionary.length, data };
    word = from;
  }
}

/** Of deflated data without zlib's header. Counting ends above `most`. */
function inflatedSize(data: Uint8Array, most: number): number {
  let size = 0;
  try {
    for (const chunk of inflate(data)) {
      size += chunk.length;
      if (size > most) break;
    }
  } catch {
    // It is damaged, which is for pdf.js to say.
  }
  return size;
}

/** The length of `bytes` if the word is not there. */
function find(bytes: Uint8Array, word: string, from: number): number {
  for (let at = from; at < bytes.length; at += 1) {
    let matched = 0;
    while (bytes[at + matched] === word.charCodeAt(matched)) matched += 1;
    if (matched === word.length) return at;
  }
  return bytes.length;
}
