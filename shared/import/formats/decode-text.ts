// Turns the bytes of a file into text. Valid UTF-8 is taken as that; for anything else the user or jschardet names the encoding.

// In Node this is a decoder of its own: Node's misreads Windows-1252 in some versions, and part of Korean.
import { legacyHookDecode, normalizeEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import { chardet } from 'jschardet';
import { ok, orNull, type Result } from '../../base/result.ts';
import { type ImportProblem, refuse } from '../import-problem.ts';
import { DOS } from './encodings.ts';

export interface DecodedText {
  readonly text: string;
  /** False when the encoding is a guess. */
  readonly sure: boolean;
  /** What it was read as. Omitted for valid Unicode. */
  readonly encoding?: string;
}

const ESCAPE = '\x1b';
const WESTERN = 'windows-1252';
/** The detector's names that a `TextDecoder` knows by another. */
const LABELS: Readonly<Record<string, string>> = {
  CP874: 'windows-874',
  CP932: 'shift_jis',
  CP949: 'euc-kr',
  'iso8859-16': 'iso-8859-16',
  MacCyrillic: 'x-mac-cyrillic',
  MacRoman: 'macintosh',
  'utf-16-be': 'utf-16be',
  'utf-16-le': 'utf-16le',
};
/** The Western DOS code pages, which no `TextDecoder` knows. They agree on the common accented letters. */
const WESTERN_DOS = /^cp(?:437|850|858)$/i;
/** The characters of code page 850 from byte 0x80 on. */
const DOS_UPPER_HALF =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐' +
  '└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0';

/** `chosen` is the user's encoding, which counts only for bytes that are not valid Unicode. */
export function decodeText(bytes: Uint8Array, chosen?: string): Result<DecodedText, ImportProblem> {
  const detected = decodeBytes(bytes);
  const decoded = chosen && detected.encoding ? decodeAs(bytes, chosen, true) : detected;
  if (decoded.text.trim() === '') return refuse('empty', 'import.error.empty');
  return isBinary(decoded.text) ? refuse('binary', 'import.error.binary') : ok(decoded);
}

/** `charset` is what a server said of the bytes. An unknown one is ignored. */
export function decodeBytes(bytes: Uint8Array, charset = ''): DecodedText {
  if (normalizeEncoding(charset)) return { text: legacyHookDecode(bytes, charset), sure: true };
  const wide = latinUtf16(bytes);
  if (wide) return { text: legacyHookDecode(bytes, wide), sure: true };
  const utf8 = orNull(() => new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  // UTF-16 and ISO-2022-JP can be valid UTF-8 too.
  if (utf8 !== null && !utf8.includes('\0') && !utf8.includes(`${ESCAPE}$`))
    return { text: utf8, sure: true };
  const { encoding, confidence } = detectEncoding(bytes);
  const sure = confidence >= chardet.DETERMINISTIC_CONFIDENCE;
  if (sure && encoding.startsWith('utf-16')) return { text: legacyHookDecode(bytes, encoding), sure };
  return decodeAs(bytes, !sure && isMostlyUtf8(bytes) ? 'utf-8' : encoding, sure);
}

function decodeAs(bytes: Uint8Array, encoding: string, sure: boolean): DecodedText {
  return { text: encoding === DOS ? decodeDos(bytes) : legacyHookDecode(bytes, encoding), sure, encoding };
}

function decodeDos(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => DOS_UPPER_HALF[byte - 0x80] ?? String.fromCharCode(byte)).join('');
}

/**
 * A few accents fit many encodings: the detector takes "Café rota" for Greek. So Windows-1252, which Excel writes in
 * the West, stands unless another encoding leads it clearly; the fewer bytes there are to judge by, the more clearly.
 */
function detectEncoding(bytes: Uint8Array): { readonly encoding: string; readonly confidence: number } {
  const candidates = chardet
    .detectAll(bytes, { ignoreThreshold: true, excludeEncodings: ['ascii', 'utf-8', 'utf-8-sig'] })
    .flatMap(({ encoding: name, confidence }) => {
      if (name && WESTERN_DOS.test(name)) return { encoding: DOS, confidence };
      const encoding = name && orNull(() => new TextDecoder(LABELS[name] ?? name).encoding);
      return encoding ? { encoding, confidence } : [];
    });
  const [best = { encoding: WESTERN, confidence: 0 }] = candidates;
  // Windows-1252 has no character for 0x81, which is "ü" in DOS.
  const western = candidates.find(({ encoding }) => encoding === (bytes.includes(0x81) ? DOS : WESTERN));
  const evidence = bytes.filter((byte) => byte > 0x7f).length;
  // Western text does not pass for four Chinese, Japanese or Korean characters.
  const lead = evidence >= 8 && /big5|euc|gb|jis/.test(best.encoding) ? 0 : 0.02 + 0.2 / evidence;
  return western && best.confidence - western.confidence <= lead ? western : best;
}

/** Latin text in UTF-16 has its zero bytes on one side. The detector swaps the sides if it begins with many "=" or digits. */
function latinUtf16(bytes: Uint8Array): string | null {
  const head = bytes.subarray(0, 4096);
  const balance = head.reduce((sum, byte, at) => (byte === 0 ? sum + (at % 2 ? 1 : -1) : sum), 0);
  if (head.length < 16 || Math.abs(balance) * 3 < head.length) return null;
  return balance > 0 ? 'utf-16le' : 'utf-16be';
}

/** Whether it is UTF-8 that was cut off or has a stray byte, which the detector rules out. */
function isMostlyUtf8(bytes: Uint8Array): boolean {
  const head = legacyHookDecode(bytes.subarray(0, 200_000));
  return head.split(/[\u0080-\ufffc]/).length > head.split('\ufffd').length;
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

/** Control characters do not occur in text. */
function isBinary(text: string): boolean {
  const head = text.slice(0, 100_000);
  const odd = head.match(/[^\P{Cc}\t\n\f\r\x7f-\x9f]/gu)?.filter((code) => code !== ESCAPE) ?? [];
  return odd.includes('\0') || odd.length * 100 > head.length;
}
