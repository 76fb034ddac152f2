// Whether two texts are one line that somebody turned into something else, moved or went on writing: found by its words,
// since neither the document nor the editor keeps what a line was before it was made anew.

/** As much of the line must be there still. */
const KEPT = 0.6;

/** Where place `at` of the line `before` is in `after`; `null` where that is another line. */
export function placeInLine(before: string, at: number, after: string): number | null {
  if (before === '') return null;
  const found = after.indexOf(before);
  if (found >= 0) return found + at;
  const most = Math.min(before.length, after.length);
  let head = 0;
  while (head < most && before[head] === after[head]) head += 1;
  let tail = 0;
  while (tail < most - head && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1;
  if (head + tail < KEPT * before.length) return null;
  if (at <= head) return at;
  return at >= before.length - tail ? after.length - (before.length - at) : head;
}

/** Of several lines the one that `before` is most likely; -1 where it is none of them. */
export function findLine(before: string, lines: readonly string[]): number {
  const same = lines.indexOf(before);
  if (same >= 0) return same;
  const within = before === '' ? -1 : lines.findIndex((line) => line.includes(before));
  return within >= 0 ? within : lines.findIndex((line) => placeInLine(before, 0, line) !== null);
}
