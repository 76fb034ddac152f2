import { utf8ToBytes } from '@noble/hashes/utils.js';

/** Bytes: most file systems take 255 for a name, and something may be put before or after this one. */
const LONGEST = 150;
/** Names that Windows keeps for devices, whatever their ending. */
const DEVICES = /^(?:con|prn|aux|nul|com\d|lpt\d)(?=\.|$)/i;

/**
 * A title as a file name: what file systems refuse becomes a space, no dot stands at either end, and a long one keeps its
 * ending. `fallback` stands for a title of which nothing is left.
 */
export function fileName(title: string, fallback = 'Untitled meeting'): string {
  const tidy = title
    // biome-ignore lint/suspicious/noControlCharactersInRegex: exactly what a file name must not hold
    .replace(/[\u0000-\u001f\u007f\u202a-\u202e\u2066-\u2069<>:"/\\|?*]+/g, ' ')
    .replace(/\s+/g, ' ')
    .replace(/^[. ]+|[. ]+$/g, '')
    .replace(DEVICES, '$& file');
  const ending = /\.[A-Za-z0-9]{1,10}$/.exec(tidy)?.[0] ?? '';
  const stem = cut(tidy.slice(0, tidy.length - ending.length), LONGEST - ending.length);
  return `${stem.trimEnd()}${ending}` || fallback;
}

/** What of `text` has room in `most` bytes, without a half character. */
function cut(text: string, most: number): string {
  let kept = '';
  let left = most;
  for (const { segment } of new Intl.Segmenter().segment(text)) {
    left -= utf8ToBytes(segment).length;
    if (left < 0) break;
    kept += segment;
  }
  return kept;
}

/** `typed` as the new name of `file`, with the ending that it had: without it no program knows the file. */
export function renameFile(file: string, typed: string): string {
  const ending = /\.[A-Za-z0-9]{1,10}$/.exec(file)?.[0] ?? '';
  const tidy = typed.trim();
  if (tidy === '') return file;
  return tidy.toLowerCase().endsWith(ending.toLowerCase()) ? tidy : `${tidy}${ending}`;
}

/** "Slides (2).pdf" if "slides.pdf" is `taken`. That set holds names in lower case, and gains the result. */
export function uniqueName(name: string, taken: Set<string>): string {
  const ending = /\.[^./]+$/.exec(name)?.[0] ?? '';
  const stem = name.slice(0, name.length - ending.length);
  let free = name;
  for (let count = 2; taken.has(free.toLowerCase()); count++) free = `${stem} (${count})${ending}`;
  taken.add(free.toLowerCase());
  return free;
}
