// Where words and figures begin and end. Every peer must find the same boundaries, so this cannot use Intl.Segmenter.

const SCRIPTS = ['Han', 'Hiragana', 'Katakana'].map((name) => String.raw`\p{sc=${name}}`);
const LETTERS = String.raw`[^\s\p{P}${SCRIPTS.join('')}]+`;
/** Punctuation between letters or digits, as in "1,500" and "don't", and the space in "1 500". */
const JOINER = String.raw`[.,:'’/_\-–@#&?%]+|[ \u00a0\u202f](?=\d{3}(?!\d))`;
const JOINED = `(?:${JOINER})${LETTERS}`;

/** In scripts without spaces, a word is a run of one script. */
const WORD = new RegExp(
  [...SCRIPTS.map((script) => `${script}+`), String.raw`(?:[-–.](?=\d))?${LETTERS}(?:${JOINED})*%?`].join(
    '|',
  ),
  'gu',
);
const SEPARATOR = /[\s\p{P}]/u;
const UNSPACED = new RegExp(
  String.raw`[${SCRIPTS.join('')}ー\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]`,
  'u',
);

/** How many characters on each side decide whether a place is inside a word. */
export const REACH = 5;

export function wordsOf(text: string): string[] {
  return Array.from(spansIn(text), ([from, to]) => text.slice(from, to));
}

/** Whether the place between `left` and `right` is inside a word. */
export function isInWord(left: string, right: string): boolean {
  const [before, after] = [left.at(-1), right[0]];
  if (!before || !after || (/\s/.test(before + after) && !/\d/.test(left.slice(-2)))) return false;
  const start = left.slice(-REACH);
  for (const [from, to] of spansIn(start + right.slice(0, REACH)))
    if (from < start.length && start.length < to) return true;
  return false;
}

/** Like `isInWord`, but false where a new word needs no space. */
export function runsTogether(left: string, right: string): boolean {
  return isInWord(left, right) && !UNSPACED.test(left.slice(-1)) && !/\s/.test(left.slice(-1) + right[0]);
}

export function isSeparator(char: string): boolean {
  return char === '' || SEPARATOR.test(char);
}

function* spansIn(text: string): Generator<readonly [from: number, to: number]> {
  for (const { 0: word, index } of text.matchAll(WORD)) {
    let from = index;
    // A space joins only digits.
    for (const space of word.matchAll(/(?<!\d)\s/g)) {
      yield [from, index + space.index];
      from = index + space.index + 1;
    }
    yield [from, index + word.length];
  }
}
