// Lists as people write them in plain text.

export const BULLET = /^([ \t]*)(?:([-*•◦▪‣·–])|(0|[1-9]\d{0,3})[.)])[ \t]+(?=\S)/;

/** A line that begins with a letter or a Roman numeral as its label. */
export const LETTERED = /^([ \t]*)\(?(?:[a-z]|[ivx]{2,4})[.)][ \t]+(?=\S)/;

/** For Markdown, which has no lettered lists: such lines below a point become paragraphs of it, and keep their letters. */
export function nestLetters(lines: readonly string[]): readonly string[] {
  let indent = 0;
  return lines.map((line) => {
    if (indent > 0 && LETTERED.test(line)) return `\n${' '.repeat(indent)}${line.trimStart()}`;
    indent = BULLET.exec(line)?.[0].length ?? 0;
    return line;
  });
}

const AMOUNT = String.raw`(?:\p{Sc} ?|[A-Z]{3} )?\d[\d.,'’]*`;
const BEGINS_WITH_AMOUNT = new RegExp(`^${AMOUNT}(?![\\d:])`, 'u');
/** Figures without a word: "500", "1.200,50 €", "500 + 200 = 700". */
const FIGURES = new RegExp(String.raw`^${AMOUNT}[\d.,'’\s\p{Sc}%+×*=−-]*(?:[A-Z]{3}|[km])?$`, 'u');
const SIGNED = /^\s*([-–−+=])[ \u00a0]+(?=\S)/;

export function isFigures(words: string): boolean {
  return words.length < 200 && FIGURES.test(words.trim()) && !/\d-\d|\.\d\d?\.\d{4}/.test(words);
}

/** Whether a line shows that the figures next to it are a sum: "1200", "Income: 1200", "+ 40 gifts", "= 700". */
export function isTerm(line = ''): boolean {
  const sign = SIGNED.exec(line)?.[0];
  return sign
    ? BEGINS_WITH_AMOUNT.test(line.slice(sign.length))
    : isFigures(line.slice(line.indexOf(': ') + 1));
}

/** The indexes of the lines whose dash or plus is the sign of a figure, and no bullet. */
export function findSigns(lines: readonly string[]): ReadonlySet<number> {
  const signs = new Set<number>();
  let run: number[] = [];
  for (const [index, line] of [...lines, ''].entries()) {
    if (/^\s*[-–+] /.test(line)) run.push(index);
    else if (run.length > 0) {
      const terms = run.map((at) => lines[at] ?? '');
      const isSum =
        isTerm(lines[index - run.length - 1]) ||
        isTerm(line) ||
        terms.some((term) => term.trim().startsWith('+')) ||
        terms.every((term) => isFigures(term.replace(SIGNED, '')));
      if (isSum && terms.every(isTerm)) for (const at of run) signs.add(at);
      run = [];
    }
  }
  return signs;
}
