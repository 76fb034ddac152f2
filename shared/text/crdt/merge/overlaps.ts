// Merges a strand word by word. A word whose edits were all seen by its last editor is shown as it is. Where editors had
// not seen each other, their versions are read back from the history: equal ones count once, and rivals are a conflict.

import { type Char, LOST } from '../model.ts';
import { correctedWords, keepsEndings, mayBeRivals } from './corrections.ts';
import { contestedDeletions, findCuts, hasConcurrentOps, isLostInMove, rivalChoices } from './cuts.ts';
import { agreed, disputed, type Placed } from './hiding.ts';
import { areLive, commonView, type Head, isVanished, type View } from './history.ts';
import { withRivalInsertions } from './insertions.ts';
import { type Range, type Sequence, say, splitsWord, sumOf, withOverlaps } from './sequence.ts';
import { arranged, type Candidate, continuing, extending, rivalsAmong, spaced } from './versions.ts';
import { isInWord, wordsOf } from './words.ts';

/** A version is what its writer's screen showed, with the overlaps that they knew. This bounds that nesting. */
const MAX_DEPTH = 2;

export function merge(sequence: Sequence, range: Range): Placed[] {
  const placed = mergeParts(sequence, range);
  // The same fix can be made by different edits, such as deleting either of two equal words.
  const heads = headsOf(sequence, range);
  const views = heads.map(({ view }) => view);
  // Reading back whole passages is slow, and people who type live seldom have the same one.
  if (areLive(views) && new Set(views.map((view) => say(sumOf(sequence, range, view)))).size > 1)
    return placed;
  const all = candidatesOf(sequence, range, heads);
  const [first] = all;
  if (!first || all.some(({ text }) => text !== first.text) || !mayBeRivals(sequence, range, all, baseOf))
    return placed;
  const isSame =
    say(withOverlaps(sequence, range, placed)) === first.text &&
    placed.every(({ versions }) => versions.length === 0);
  return (
    (!isSame && agreed(sequence, range, first.chars, { all, base: baseOf(sequence, range, all) })) || placed
  );
}

function mergeParts(sequence: Sequence, range: Range): Placed[] {
  const [from, to] = range;
  const cuts = findCuts(sequence, range);
  for (const [start, end] of [...contestedDeletions(sequence, range), ...rivalChoices(sequence, range)])
    for (let at = start + 1; at < end; at += 1) cuts.delete(at);
  for (;;) {
    const placed = withRivalInsertions(sequence, range, cuts, mergeWords(sequence, range, cuts));
    // Showing a version can join it to a neighbour that somebody else changed.
    const joined = placed
      .flatMap(({ range: edges }) => edges)
      .filter((at) => {
        if (!cuts.has(at)) return false;
        const left = withOverlaps(
          sequence,
          [from, at],
          placed.filter(({ range: [, end] }) => end <= at),
        );
        const right = withOverlaps(
          sequence,
          [at, to],
          placed.filter(({ range: [start] }) => start >= at),
        );
        return isInWord(say(left), say(right));
      });
    if (joined.length === 0) return placed;
    for (const at of joined) cuts.delete(at);
  }
}

/** Goes from cut to cut. A stretch that cannot be decided by itself grows, over those before it if need be. */
function mergeWords(sequence: Sequence, [start, end]: Range, cuts: ReadonlySet<number>): Placed[] {
  const widen = ([from, to]: Range): Range => {
    let [left, right] = [Math.max(start, from), Math.min(end, to)];
    while (left > start && !cuts.has(left)) left -= 1;
    while (right < end && !cuts.has(right)) right += 1;
    return [left, right];
  };
  const done: { readonly range: Range; readonly placed: readonly Placed[] }[] = [];
  for (let at = start; at < end; at = done.at(-1)?.range[1] ?? end) {
    let range = widen([at, at + 1]);
    const grow = (wanted: Range): boolean => {
      let [from, to] = widen(wanted);
      if (from === range[0] && to === range[1]) return false;
      while ((done.at(-1)?.range[1] ?? start) > from) from = Math.min(from, done.pop()?.range[0] ?? from);
      range = [from, to];
      return true;
    };
    let placed: readonly Placed[] | null = null;
    while (!placed) {
      const heads = headsOf(sequence, range);
      if (grow(wholeWords(sequence, range, heads))) continue;
      const all = candidatesOf(sequence, range, heads);
      placed =
        all.length < 2 ? [] : decide(sequence, range, all, () => grow(wholeChanges(sequence, range, heads)));
    }
    done.push({ range, placed });
  }
  return done.flatMap(({ placed }) => placed);
}

/** `null` if the stretch had to `grow` first. */
function decide(
  sequence: Sequence,
  range: Range,
  all: readonly Candidate[],
  grow: () => boolean,
): Placed[] | null {
  const show = (shown: readonly Char[] | null): Placed[] | null =>
    agreed(sequence, range, shown, { all, base });
  const base = baseOf(sequence, range, all);
  const corrects = (one: Candidate): boolean => correctedWords(sequence, range, one, base, all).size > 0;
  const sideBySide = (): Placed[] | null => {
    const sum = spaced(sequence, range, all);
    // An undo brings back words, which must not be cut by what was typed in their place.
    const changes = all.filter((one) => one.head.isUndo || corrects(one));
    // The version of several undos is that of the last. What the others brought back would run into its words.
    const isStray = (char: Char): boolean =>
      !char.ghost &&
      !char.marker &&
      char.text.trim() !== '' &&
      all.every(({ chars }) => !chars.includes(char));
    if (all.some(({ head }) => head.isUndo) && sum.some(isStray)) return null;
    return changes.every((one) => keepsEndings(sum, one, base)) ? show(sum) : null;
  };
  const free = !mayBeRivals(sequence, range, all, baseOf) && sideBySide();
  if (free) return free;
  const rivals = rivalsAmong(sequence, range, all, say(base));
  if (rivals.length === 0 || isDeletedAnyway(sequence, range, rivals)) return [];
  const same =
    rivals.length === 1 && (show(rivals[0]?.chars ?? null) ?? (!all.some(corrects) && sideBySide()));
  if (same) return same;
  if (grow()) return null;
  const common = rivals.length > 1 ? baseOf(sequence, range, rivals) : base;
  return (
    show(extending(sequence, rivals)) ??
    show(continuing(sequence, range, all, base)) ??
    show(arranged(sequence, range, rivals, common)) ??
    disputed(sequence, range, rivals, { all, base })
  );
}

/** The heads, and one for an erasure that none of them knew of. */
function headsOf({ history, chars, scope, depth }: Sequence, range: Range): Head[] {
  const stretch = chars.slice(...range);
  const heads = history.heads(stretch, scope);
  if (depth > 0)
    return heads.map((head) => ({
      ...head,
      view: { ...head.view, sees: commonView([scope, head.view]).sees },
    }));
  const erased = stretch.find(
    (char) => isVanished(char) && heads.length > 0 && heads.every(({ view }) => view.has(char)),
  );
  return erased ? [...heads, { op: erased, view: history.viewOf(erased), isUndo: false }] : heads;
}

function candidatesOf(sequence: Sequence, range: Range, heads: readonly Head[]): Candidate[] {
  return (heads.length > 1 ? heads : []).map((head) => {
    const chars = versionIn(sequence, range, head.view);
    return { client: head.view.client, head, chars, text: say(chars) };
  });
}

/** What all heads had before they parted. */
function baseOf(sequence: Sequence, range: Range, all: readonly Candidate[]): Char[] {
  return versionIn(sequence, range, commonView(all.map(({ head }) => head.view)));
}

/** What the screen of somebody with that view showed. */
export function versionIn(sequence: Sequence, range: Range, view: View): Char[] {
  const scope: View = { sees: (op) => sequence.scope.sees(op) && view.sees(op), has: view.has };
  const past = { ...sequence, scope, depth: sequence.depth + 1 };
  const isPlain = past.depth > MAX_DEPTH || !hasConcurrentOps(past, range);
  return withOverlaps(past, range, isPlain ? [] : merge(past, range));
}

/** Out to where each head saw its words end, also before they parted. */
function wholeWords(sequence: Sequence, [from, to]: Range, heads: readonly Head[]): Range {
  const { history, chars } = sequence;
  const next = (start: number, step: 1 | -1, view: View): number => {
    let at = start;
    while (chars[at] && !history.shows(chars[at] as Char, view)) at += step;
    return at;
  };
  let [left, right] = [from, to];
  const views: View[] = heads.map(({ view }) => view);
  if (views.length > 1) views.push(commonView([...views]));
  // Letters that an undo brought back belong to the word that they were deleted from.
  const undone = sumOf(sequence, [from, to], sequence.scope).flatMap(({ edits = [] }) =>
    edits.filter((edit) => edit.kind === 'delete' && sequence.scope.sees(edit)),
  );
  for (const view of new Set([...views, ...undone.map((edit) => history.viewOf(edit))])) {
    if (sumOf(sequence, [from, to], view).length === 0 && heads.length === 1) continue;
    if (splitsWord(sequence, from, view)) left = Math.min(left, next(from - 1, -1, view));
    if (splitsWord(sequence, to, view)) right = Math.max(right, next(to, 1, view) + 1);
  }
  return [left, right];
}

/** Out to the nearest characters that all heads have, so that a version is all that its writer changed there. */
function wholeChanges({ history, chars, scope }: Sequence, [from, to]: Range, heads: readonly Head[]): Range {
  const reach = (start: number, step: 1 | -1): number => {
    let last = start - step;
    for (let at = start; chars[at]; at += step) {
      const char = chars[at] as Char;
      const shown = heads.filter(({ view }) => history.shows(char, view)).length;
      const ops = [
        char,
        ...(char.edits ?? []).filter((edit) => edit.kind !== 'undo' && history.isLive(edit, scope)),
      ];
      const isLater = ops.some((op) => heads.every((head) => history.viewOf(op).sees(head.op)));
      // Who has not seen a choice may still have its conflict, and that can only be read back whole.
      const isInChoice = char.edits?.some(
        (edit) =>
          edit.kind === 'settle' &&
          chars[last]?.edits?.includes(edit) &&
          history.isLive(edit, scope) &&
          heads.some(({ view }) => !view.sees(edit)),
      );
      if (!isInChoice && (shown === heads.length || (shown > 0 && (char.marker || isLater)))) break;
      if (isInChoice || shown > 0) last = at;
    }
    return last;
  };
  return [reach(from - 1, -1), reach(to, 1) + 1];
}

/** Deleting a part of what somebody else deleted altogether is no conflict, unless they may have moved it elsewhere. */
function isDeletedAnyway(sequence: Sequence, range: Range, rivals: readonly Candidate[]): boolean {
  const isBlank = (text: string): boolean => wordsOf(text).length === 0;
  const isLeft = (char: Char): boolean =>
    !char.marker && (!isBlank(char.text) || rivals.some(({ head }) => !head.view.sees(char)));
  if (sumOf(sequence, range, sequence.scope).some(isLeft) || !rivals.some(({ text }) => isBlank(text)))
    return false;
  if (rivals.some(({ head, text }) => head.isUndo && !isBlank(text))) return false;
  const hiders = sequence.chars.slice(...range).map((char) => sequence.history.hiders(char, sequence.scope));
  const isMoved = hiders.some((edits) => edits.some((a) => edits.some((b) => isLostInMove(sequence, a, b))));
  return !isMoved || rivals.every(({ text }) => isBlank(text) || text.includes(LOST));
}
