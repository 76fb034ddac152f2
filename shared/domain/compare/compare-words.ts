import { diffArrays } from 'diff';

/** A stretch of a line: in both, only before, only after. */
export interface Stretch {
  readonly kind: 'same' | 'removed' | 'added';
  readonly text: string;
}

/** Beyond this many pairs of words, what lies between the same start and the same end counts as changed in one. */
const MOST_PAIRS = 40_000;

/** What of a line changed, by words: the longest common ones stay. */
export function changedParts(before: string, after: string): readonly Stretch[] {
  const [old, next] = [words(before), words(after)];
  const most = Math.min(old.length, next.length);
  let head = 0;
  while (head < most && old[head] === next[head]) head += 1;
  let tail = 0;
  while (tail < most - head && old[old.length - 1 - tail] === next[next.length - 1 - tail]) tail += 1;
  const [was, is] = [old.slice(head, old.length - tail), next.slice(head, next.length - tail)];
  const parts = [
    stretch('same', old.slice(0, head)),
    ...diffWords(was, is),
    stretch('same', old.slice(old.length - tail)),
  ];
  return withOwnStops(parts.filter(({ text }) => text !== ''));
}

/** A sentence that comes or goes takes its own full stop along, and not that of the sentence before it. */
function withOwnStops(parts: Stretch[]): Stretch[] {
  for (let i = 1; i < parts.length - 1; i += 1) {
    const [before, part, after] = parts.slice(i - 1, i + 2) as [Stretch, Stretch, Stretch];
    const [stop] = /^\p{P}/u.exec(part.text) ?? [];
    if (!stop || before.kind !== 'same' || after.kind !== 'same' || !after.text.startsWith(stop)) continue;
    parts[i - 1] = { ...before, text: before.text + stop };
    parts[i] = { ...part, text: part.text.slice(stop.length) + stop };
    parts[i + 1] = { ...after, text: after.text.slice(stop.length) };
  }
  return parts.filter(({ text }) => text !== '');
}

function diffWords(was: string[], is: string[]): Stretch[] {
  if (was.length * is.length > MOST_PAIRS) return [stretch('removed', was), stretch('added', is)];
  return diffArrays(was, is).map(({ added, removed, value }) =>
    stretch(added ? 'added' : removed ? 'removed' : 'same', value),
  );
}

function stretch(kind: Stretch['kind'], list: readonly string[]): Stretch {
  return { kind, text: list.join('') };
}

/** Words and signs, each with the space before it: what comes behind a word leaves the word as it is. */
function words(text: string): readonly string[] {
  return text.match(/\s*(?:[^\s\p{P}]+|\p{P})|\s+$/gu) ?? [];
}
