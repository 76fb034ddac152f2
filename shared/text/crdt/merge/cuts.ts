// Where a strand may be cut into stretches that are merged one by one.

import type { CharId } from '../char-ids.ts';
import type { Char, Edit, Span } from '../model.ts';
import { lastOf, sliceSpan, unitsOf } from '../units.ts';
import { type Epoch, type History, isVanished, NOW } from './history.ts';
import { type Range, type Sequence, splitsWord } from './sequence.ts';
import { isSeparator } from './words.ts';

interface Chunk {
  readonly range: Range;
  readonly hasPhrase: boolean;
}

/** A place beside a space that is not in a figure. */
const BREAK = /(?<=\s)(?=\D)|(?<=\D)(?=\s)/;

/**
 * The stretches, out to the nearest untouched spaces, in which several people did something concurrent. Only these are
 * taken apart into characters, so the cost does not grow with the text around them.
 */
export function findChunks(history: History, spans: readonly Span[]): { chars: Char[]; chunks: Chunk[] } {
  const since = contestedSince(history, spans);
  const [chars, chunks]: [Char[], Chunk[]] = [[], []];
  const writers = new Set<number>();
  const typed = new Map<number, string>();
  let from = 0;
  const close = (): void => {
    if (writers.size > 1) {
      for (const char of unitsOf(chars.splice(from))) chars.push(char);
      chunks.push({
        range: [from, chars.length],
        hasPhrase: [...typed.values()].some((text) => /\S\s+\S/.test(text)),
      });
    }
    writers.clear();
    typed.clear();
    from = chars.length;
  };
  /** The last character, if it is shown and nobody contests it. */
  let calm = '';
  for (const span of spans) {
    const { text, clock } = span;
    const records = history.opsOn(span).filter((op) => op !== span && op.clock >= since(op));
    const end = records.length === 0 && history.shows(span, NOW) ? Math.max(0, since(span) - clock) : 0;
    const quiet = (text || '¶').slice(0, end);
    const first = (calm + quiet).search(BREAK) - calm.length;
    let last = 0;
    if (first >= 0) {
      last = quiet.length - 1;
      while (last > first && !BREAK.test(quiet.slice(last - 1, last + 1))) last -= 1;
      if (first > 0) chars.push(sliceSpan(span, 0, first));
      close();
      if (last > first) from = chars.push(sliceSpan(span, first, last));
    }
    chars.push(last > 0 ? sliceSpan(span, last) : span);
    calm = end >= text.length ? quiet.slice(-1) : '';
    for (const { client } of records) writers.add(client);
    // Whoever erased it is not known, and is a rival of everyone.
    if (isVanished(span)) writers.add(-1).add(-2);
    else if (lastOf(span).clock >= since(span)) {
      writers.add(span.client);
      if (history.shows(span, NOW))
        typed.set(
          span.client,
          (typed.get(span.client) ?? '') + (text || '\n').slice(Math.max(0, since(span) - clock)),
        );
    }
  }
  close();
  return { chars, chunks };
}

/** Whether any two of the operations in scope within a range may be concurrent. */
export function hasConcurrentOps({ history, chars, scope }: Sequence, [from, to]: Range): boolean {
  const last = new Map<Epoch, CharId>();
  for (let at = from; at < to; at += 1) {
    for (const op of history.opsOn(chars[at] as Char).filter(scope.sees)) {
      if (history.ownerOf(op) !== undefined) return true;
      const view = history.viewOf(op);
      if (op.clock > (last.get(view)?.clock ?? -1)) last.set(view, op);
    }
  }
  const all = [...last];
  return all.some(([view, op]) => all.some(([other, its]) => !view.sees(its) && !other.sees(op)));
}

/** Gives the clock from which the operations of an operation's epoch are concurrent with any other in the strand. */
function contestedSince(history: History, spans: readonly Span[]): (op: CharId) => number {
  const last = new Map<Epoch, CharId>();
  for (const span of spans) {
    const own = history.opsOn(span).map((op) => (op === span ? lastOf(span) : op));
    for (const op of own) {
      // An undo has the view of what it takes back, which is at least that of its owner's first edit here.
      const owner = history.ownerOf(op);
      const view = history.viewOf(
        owner === undefined ? op : (own.find(({ client }) => client === owner) ?? op),
      );
      const known = last.get(view);
      if (!known || op.client !== view.client || (known.client === op.client && op.clock > known.clock))
        last.set(view, op);
    }
  }
  const since = new Map<Epoch, number>();
  const sinceOf = (view: Epoch): number => {
    let clock = since.get(view);
    if (clock !== undefined) return clock;
    clock = Number.POSITIVE_INFINITY;
    for (const [other, op] of last) if (!view.sees(op)) clock = Math.min(clock, other.seen(view.client));
    since.set(view, clock);
    return clock;
  };
  return (op) => (history.ownerOf(op) === undefined ? sinceOf(history.viewOf(op)) : 0);
}

/** The places within a range that are outside words, hidden ones included. */
export function findCuts(sequence: Sequence, [from, to]: Range): Set<number> {
  const { history, chars, scope } = sequence;
  const cuts = new Set<number>();
  // The same for all places between two characters that are shown.
  let isInside: boolean | undefined;
  for (let at = from + 1; at < to; at += 1) {
    const [left, right] = [chars[at - 1] as Char, chars[at] as Char];
    if (isInside !== undefined && history.shows(left, scope)) isInside = undefined;
    if (!isSeparator(left.text) && !isSeparator(right.text)) continue;
    isInside ??= splitsWord(sequence, at, scope);
    if (!isInside) cuts.add(at);
  }
  return cuts;
}

/**
 * The stretches that one person deleted while another, not knowing of it, typed inside. Where the deletion took a whole
 * line, that includes its ends.
 */
export function contestedDeletions(sequence: Sequence, [from, to]: Range): Range[] {
  const { history, chars, scope } = sequence;
  const hiders = chars.slice(from, to).map((char) => history.hiders(char, scope));
  const first = new Map<Epoch, Edit>();
  for (const edit of new Set(hiders.flat())) {
    const view = history.viewOf(edit);
    if (edit.kind !== 'undo' && edit.clock < (first.get(view)?.clock ?? Number.POSITIVE_INFINITY))
      first.set(view, edit);
  }
  const isEdge = (at: number): boolean => !chars[at] || endsLine(sequence, chars[at]);
  return [...first].flatMap(([view, deletion]) => {
    const isOwn = (edit: Edit): boolean => edit.kind !== 'undo' && history.viewOf(edit) === view;
    // One letter for each character: gone, intruder, kept, line break, or of no account.
    const pattern = hiders.map((edits, i) => {
      const char = chars[from + i] as Char;
      const own = edits.find(isOwn);
      if (own) return edits.some((other) => isLostInMove(sequence, own, other)) ? 'x' : 'g';
      if (char.marker) return view.sees(char) && history.shows(char, scope) ? '|' : '.';
      if (!history.shows(char, scope)) return '.';
      if (!view.sees(char)) return history.viewOf(char).sees(deletion) ? '.' : 'i';
      return char.client === view.client && char.clock > deletion.clock ? '.' : 'k';
    });
    const text = `${isEdge(from - 1) ? '|' : 'k'}${pattern.join('')}${isEdge(to) ? '|' : 'k'}`;
    return Array.from(text.matchAll(/[gix.]+/g)).flatMap(({ 0: run, index }): Range[] => {
      const [start, end] = [run.search(/[gx]/), run.search(/[gx][i.]*$/) + 1];
      if (start < 0) return [];
      const at = from + index - 1;
      if (text[index - 1] === '|' && text[index + run.length] === '|' && run.includes('i'))
        return [[at, at + run.length]];
      const inside = run.slice(start, end);
      return inside.includes('i') || (inside.includes('x') && inside.includes('g'))
        ? [[at + start, at + end]]
        : [];
    });
  });
}

/** The stretches that people settled without knowing of each other's choice. */
export function rivalChoices({ history, chars, scope }: Sequence, [from, to]: Range): Range[] {
  const extents = new Map<Edit, Range>();
  for (let at = from; at < to; at += 1)
    for (const edit of chars[at]?.edits ?? [])
      if (edit.kind === 'settle' && history.isLive(edit, scope))
        extents.set(edit, [extents.get(edit)?.[0] ?? at, at + 1]);
  const all = [...extents];
  return all.flatMap(([edit, range]) =>
    all.some(
      ([other, [start, end]]) => start < range[1] && range[0] < end && history.areConcurrent(edit, other),
    )
      ? [range]
      : [],
  );
}

function endsLine({ history, scope }: Sequence, char: Char): boolean {
  return char.marker !== undefined && history.shows(char, scope);
}

/** Whether `other` deleted something that `edit` may have carried elsewhere. Schema 2 did not mark its cuts. */
export function isLostInMove({ history }: Sequence, edit: Edit, other: Edit): boolean {
  const isOld = edit.seen.length > 0 && history.viewOf(other).context !== null;
  return (edit.kind === 'cut' || isOld) && other.kind === 'delete' && history.areConcurrent(edit, other);
}
