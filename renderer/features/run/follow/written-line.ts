// Finds where a colleague is writing. With two note-takers that need not be the end of the minutes.

// i18n-ignore: a selector for the lines of an item's minutes, and of the notes in its review
const LINES =
  ':is([data-minutes-of] [data-findable], [data-id] [contenteditable="true"]) :is(p, h4, h5, h6, pre, div[dir])';

/** The place of the last line with words that differs between two states of a text, or -1. */
export function lastChanged(before: readonly string[], after: readonly string[]): number {
  let [from, to, toBefore] = [0, after.length, before.length];
  while (from < to && from < toBefore && before[from] === after[from]) from += 1;
  while (to > from && toBefore > from && before[toBefore - 1] === after[to - 1])
    [to, toBefore] = [to - 1, toBefore - 1];
  return after.findLastIndex((line, at) => at >= from && at < to && line !== '');
}

export interface WrittenLines {
  /** The line that has changed since the last call. */
  readonly next: () => Element | undefined;
  /** Saves reading the lines while nobody asks. The next call of `next` then gives none. */
  readonly forget: () => void;
}

export function watchLines(section: Element): WrittenLines {
  let before: readonly string[] | null = null;
  const next = (): Element | undefined => {
    const lines = [...section.querySelectorAll(LINES)];
    const after = lines.map(({ textContent }) => textContent);
    const line = before ? lines[lastChanged(before, after)] : undefined;
    before = after;
    return line;
  };
  next();
  const forget = (): void => {
    before = null;
  };
  return { next, forget };
}
