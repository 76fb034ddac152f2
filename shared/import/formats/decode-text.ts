// Bytes of a file to its text: by its byte order mark, else as UTF-8 if it is valid as that, else in the encoding that it
// declares, else as Windows-1252, the usual case of old exports.

import { ok, type Result } from '../../base/result.ts';
import { type ImportProblem, refuse } from '../import-problem.ts';

/** In every browser and in Node, but not in the ECMAScript library that this layer is checked against. */
declare const TextDecoder: new (
  label: string,
  options?: { fatal: boolean },
) => { readonly encoding: string; decode(bytes: Uint8Array): string };

export interface DecodedText {
  readonly text: string;
  /** False when the encoding is a guess. */
  readonly sure: boolean;
}

const ESCAPE = '\x1b';
const DECLARED = /<(?:meta\b[^<>]*charset|\?xml\b[^<>]*encoding)\s*=\s*["']?([\w-]+)/i;

export function decodeText(bytes: Uint8Array): Result<DecodedText, ImportProblem> {
  const wide = utf16Of(bytes);
  if (wide) return textOnly(new TextDecoder(wide).decode(bytes), true);
  const declared = DECLARED.exec(new TextDecoder('utf-8').decode(bytes.subarray(0, 4096)))?.[1] ?? 'utf-8';
  // Editors save as UTF-8 and leave an old declaration in place. ISO-2022 is the one encoding that is also valid UTF-8.
  const text = strictly(bytes, /^iso-2022/i.test(declared) ? declared : 'utf-8') ?? strictly(bytes, declared);
  if (text !== null) return textOnly(text, true);
  const lenient = new TextDecoder('utf-8').decode(bytes);
  const head = lenient.slice(0, 100_000);
  const isMostlyUtf8 = head.split(/[\u0080-\ufffc]/).length > head.split('\ufffd').length;
  return textOnly(isMostlyUtf8 ? lenient : decodeAs(bytes, 'windows-1252'), false);
}

/** The characters of bytes 0x80 to 0x9f. Some versions of Node 22 decode them as control characters. */
const WINDOWS_1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

/** Throws for an unknown encoding, and with `fatal` for bytes that are not in it. */
export function decodeAs(bytes: Uint8Array, encoding: string, fatal = false): string {
  const decoder = new TextDecoder(encoding, { fatal });
  const text = decoder.decode(bytes);
  if (decoder.encoding !== 'windows-1252') return text;
  return text.replace(/[\x80-\x9f]/g, (control) => WINDOWS_1252.charAt(control.charCodeAt(0) - 0x80));
}

/** By the byte order mark. Without one, most characters of Latin text have a zero byte, always on the same side. */
function utf16Of(bytes: Uint8Array): string | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const head = bytes.subarray(0, 4096);
  const zeros = (side: number): number => head.filter((byte, at) => byte === 0 && at % 2 === side).length;
  const [even, odd] = [zeros(0), zeros(1)];
  if (head.length < 16 || Math.abs(even - odd) * 3 < head.length) return null;
  return odd > even ? 'utf-16le' : 'utf-16be';
}

const COLOUR = new RegExp(`${ESCAPE}\\[[\\d;]*[mK]`, 'g');
const END_OF_FILE = '\x1a';

/**
 * Without what programs leave in a text: a second byte order mark, line ends that were converted twice, a terminal's colours,
 * the end mark of DOS, and accents that are stored apart from their letters, which would hide "März" and "Présents".
 */
export function withoutArtefacts(text: string): string {
  return (text.endsWith(END_OF_FILE) ? text.slice(0, -1) : text)
    .replace(/^\ufeff+/, '')
    .replaceAll('\r\r\n', '\r\n')
    .replace(COLOUR, '')
    .replace(/.[\u0300-\u036f]{1,4}/g, (letter) => letter.normalize('NFC'));
}

/** `null` for an unknown encoding, and for bytes that are not in it. */
function strictly(bytes: Uint8Array, encoding: string): string | null {
  try {
    return decodeAs(bytes, encoding, true);
  } catch {
    return null;
  }
}

function textOnly(text: string, sure: boolean): Result<DecodedText, ImportProblem> {
  if (text.trim() === '') return refuse('empty', 'import.error.empty');
  if (isBinary(text)) return refuse('binary', 'import.error.binary');
  return ok({ text, sure });
}

/** Control characters do not occur in text. */
function isBinary(text: string): boolean {
  const head = text.slice(0, 100_000);
  const odd = head.match(/[^\P{Cc}\t\n\f\r\x7f-\x9f]/gu)?.filter((code) => code !== ESCAPE) ?? [];
  return odd.includes('\0') || odd.length * 100 > head.length;
}
