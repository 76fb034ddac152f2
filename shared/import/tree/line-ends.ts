// Whether a line ends because its sentence does, or because it had no more room. Every format and correction asks here.

/** No sentence ends like this. */
const UNFINISHED =
  /(?:,| (?:the|an?|of|to|for|from|with|by|at|and|or|that|is|are|will|der|die|das|den|dem|vo[mn]|zu[mr]|für|und|les?|la|des?|du|et|el|los|del|que))$/;
/** A bullet, a number, a label or a speaker. */
const NEW_LINE =
  /^\s*(?:[-–—•*+>#=<[☐☑☒…]|\.{3}|\(?(?:\d{1,3}|\p{L}|[ivxIVX]+)[.)] |\d+[.:]\d|\p{Lu}[^.:,]{0,30}:(?: |$)|\p{Lu}{4})/u;
const STOP = /(?<!(?:^|\s)\d\d?)[.!?](?: |$)|[.!?]$/;
const LOWER_CASE = /^\p{Ll}/u;

/** It is long enough to have been wrapped, and stops without a full stop. */
const isFull = (line: string): boolean => line.length > 55 && /[\p{L}\d,]$/u.test(line);

/** Lines that begin mid-sentence and go on to a full stop. Jotted notes have none. */
const endsSentence = (lines: string): boolean =>
  /^[ \t]*\p{Ll}(?!\S*:)(?:.*\n *\p{Ll}){0,2}.*[.!?](?:\s|$)/u.test(lines.slice(0, 400));

/**
 * What divides two lines, which says how much it takes to join them:
 * - `paragraph`: a paragraph mark or a break that somebody typed
 * - `line`: the end of a line of plain text
 * - `soft`: a line end that Markdown shows as a space
 */
export type LineEnd = 'paragraph' | 'line' | 'soft';

export function continues(before: string, after: string, end: LineEnd): boolean {
  if (end === 'soft') return LOWER_CASE.test(after) || isFull(before);
  if (end === 'line') return endsSentence(after) || (LOWER_CASE.test(after) && UNFINISHED.test(before));
  // The clauses of one motion.
  if (/^AND (?:FURTHER )?THAT /i.test(after) && /[,;]$/.test(before)) return true;
  return (
    isFull(before) &&
    before.length <= 131 &&
    /^(?:a|\p{Ll}{2,})(?:,? |(?<![ivx])\.(?: |$))/u.test(after) &&
    (/\.(?: |$)/.test(after) || /\. /.test(before))
  );
}

/**
 * Less is needed where the user has said that a sentence begins with `opening`.
 * `isClose`: the lines share a paragraph, or were selected together.
 */
export function continuesMarked(opening: string, before: string, after: string, isClose: boolean): boolean {
  if (/^[-–—•*[]|^[^.]{1,30}: /.test(after) || /[.:;!?]["”)]?$/.test(before)) return false;
  return (
    UNFINISHED.test(before) ||
    (isClose && before.length > 55 && STOP.test(after)) ||
    (LOWER_CASE.test(after) && !LOWER_CASE.test(opening) && (before.length > 30 || STOP.test(after)))
  );
}

/** Of lines that were joined: a capital may begin a name or a new sentence, and words without a full stop may be a note. */
export function mayBeApart(before: string, after: string): boolean {
  if (UNFINISHED.test(before))
    return (
      / (?:of|to|for|from|with|by|at|that|is|are)$/.test(before) &&
      !STOP.test(after) &&
      !/^(?:the|an?) /.test(after)
    );
  return /[\p{L}\d.!?]$/u.test(before) && (/^\p{Lu}/u.test(after) || !STOP.test(after));
}

/** Of lines that were left apart: without full stops, a wrapped line looks like two notes. */
export const mayContinue = (before: string, after: string): boolean =>
  /^.{45,}\p{L}$/u.test(before) && /^\p{Ll}+(?: |$)/u.test(after);

/** In text with a fixed width, whether each line ends only because the next word had no room. */
export function fullLines(written: readonly string[]): boolean[] {
  const lines = written.map((line) => (/\S\t|\||https?:/.test(line) ? '' : line.trimEnd()));
  const cut = lines.filter(
    (line, i) =>
      /^.{45,100}$/.test(line) &&
      /\S/.test(lines[i + 1] ?? '') &&
      STOP.test(lines.slice(i, i + 4).join(' ')) &&
      (UNFINISHED.test(line) || (/\p{L}$/u.test(line) && endsSentence(lines.slice(i + 1, i + 4).join('\n')))),
  );
  const width = cut.reduce((most, { length }) => Math.max(most, length), 0);
  const isFixed = cut.length > lines.filter(({ length }) => length > width + 10).length * 3;
  return lines.map((line, i) => {
    const next = lines[i + 1]?.trimStart() ?? '';
    const hasNoRoom = line.length + `${next} `.indexOf(' ') >= width - 2 && line.length <= width + 10;
    const isSpeaker = /^\S+: /.test(next) && !/ (?:no|any|the|an?|further)$/.test(line);
    const hangs = /^ *(?:[-*]|\d+\.) /.test(line) && /^ {2,}\p{Ll}/u.test(lines[i + 1] ?? '');
    return (
      (hangs || (isFixed && hasNoRoom)) &&
      !line.endsWith(':') &&
      !NEW_LINE.test(next) &&
      !isSpeaker &&
      next !== ''
    );
  });
}
