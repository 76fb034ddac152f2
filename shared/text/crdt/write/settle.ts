// An edit changes only what it was meant to. Where a merge shows something other than what is stored, an edit could tip
// that balance, and show what its writer never saw. So what it disturbs is written down as it was shown.

import { keyOf, sameId } from '../char-ids.ts';
import { isVanished } from '../merge/history.ts';
import { say } from '../merge/sequence.ts';
import { virtual } from '../merge/versions.ts';
import { wordsOf } from '../merge/words.ts';
import {
  type Char,
  charsOf,
  isDeleted,
  isVisible,
  type Layout,
  type Line,
  LOST,
  type Overlap,
  offsetOf,
  type Segment,
  type Strand,
} from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';
import { spansOf, unitsOf } from '../units.ts';
import { type InsertionPoint, insertRuns, spaceBefore } from './chars.ts';
import { hideChars, restoreChars, settleChars } from './deletions.ts';
import { setFields } from './fields.ts';

/** Settling one overlap can disturb its neighbour. */
const MAX_PASSES = 8;

/** Runs an edit of `strands`, and settles what it disturbs. */
export function settling<T>(index: TextIndex, strands: readonly Strand[], edit: () => T): T {
  const before = index.layout();
  const result = edit();
  for (const strand of strands) if (index.strand(strand.id) !== strand) keepOverlaps(index, strand);
  keepTwins(index, before);
  return result;
}

/** Makes `chosen` the stored text of an overlap. */
export function settle(
  index: TextIndex,
  strand: Strand,
  { chars, versions }: Omit<Overlap, 'shown'>,
  chosen: readonly Char[],
): void {
  const real = chosen.filter(({ ghost }) => !ghost);
  const kept = new Set(real.map(keyOf));
  const all = chars.filter((char) => !isVanished(char) && char.ghost !== 'virtual');
  if (versions.length > 0) settleChars(index, strand.id, all, real);
  else {
    hideChars(
      index,
      all.filter((char) => isVisible(char) && !kept.has(keyOf(char))),
    );
    restoreChars(
      index,
      real.filter((char) => !isVisible(char)),
    );
  }
  retype(index, strand, chosen);
  for (const segment of index.strand(strand.id).segments)
    if (isDeleted(segment) && charsOf(segment.spans).some((char) => isVisible(char) && kept.has(keyOf(char))))
      keepLine(index, segment);
}

/** Settles as shown. But where the edit has only joined up a split that was the rival, the other version is what remains. */
function settleInPassing(index: TextIndex, strand: Strand, overlap: Overlap): void {
  const now = new Set(unitsOf(index.strand(strand.id).spans.filter(isVisible)).map(keyOf));
  const gone = overlap.shown.filter((char) => !now.has(keyOf(char)));
  const left = say(overlap.chars.filter((char) => now.has(keyOf(char))));
  if (
    gone.length > 0 &&
    gone.every(({ marker }) => marker) &&
    overlap.versions.some(({ chars }) => say(chars) === left)
  )
    return;
  settle(index, strand, overlap, overlap.shown);
  const meta = index.doc._transaction?.meta;
  meta?.set(index, [...(meta.get(index) ?? []), overlap]);
}

/** Only an act on disputed words discards their rivals. Where another edit had to settle them, the rivals follow as text. */
export function keepVersions(index: TextIndex, before: Layout): void {
  const settled: readonly Overlap[] = index.doc._transaction?.meta.get(index) ?? [];
  index.doc._transaction?.meta.delete(index);
  const spell = (text: string): string => ` ${wordsOf(text).join('  ')} `;
  for (const { chars, shown, versions } of settled) {
    const [was = '', is = ''] = [before, index.layout()].map(({ lines }) =>
      lines.map(({ spans }) => say(spans)).join(' '),
    );
    const count = (text: string): number => spell(text).split(spell(say(shown))).length;
    const isOnWords = count(is) < count(was) && is.replace(/\s/g, '') !== was.replace(/\s/g, '');
    const rivals = versions.filter((one) =>
      one.chars.some((char) => char.hiddenBy.length === 0 && char.text.trim() && !shown.includes(char)),
    );
    // The edit may have erased some.
    const last = chars.findLast((char) =>
      index.strand(char.strand).spans.some((span) => !span.ghost && offsetOf([span], char) >= 0),
    );
    // One added letter can correct a word, but does not decide against a phrase.
    const isLetter =
      is.length === was.length + 1 &&
      rivals.some((one) => wordsOf(say(one.chars.filter((char) => !shown.includes(char)))).length > 1);
    if (!last || rivals.length === 0 || (isOnWords && !isLetter)) continue;
    const words = rivals.map((one) => say(one.chars).replaceAll(LOST, '').replaceAll('\n', ' ').trim());
    insertRuns(index, last, [{ text: ` ${words.join(' ')} `, formats: last.formats }]);
  }
}

/** Stores the characters of `lines` that are only shown, so that they can be edited. Says whether there were any. */
export function storeGhosts(index: TextIndex, lines: readonly Pick<Line, 'spans'>[]): boolean {
  const haunted = lines.filter(({ spans }) => spans.some(({ ghost }) => ghost));
  for (const { spans } of haunted) {
    for (const [i, span] of spans.entries()) {
      const point = span.ghost === 'seam' && i > 0 && storedBefore(index, spans[i - 1] as Char);
      if (point) settling(index, [index.strand(point.strand)], () => insertRuns(index, point, [span]));
    }
  }
  for (const id of new Set(
    haunted.flatMap(({ spans }) => spans.flatMap(({ ghost, strand }) => (ghost ? strand : []))),
  )) {
    const strand = index.strand(id);
    const isWanted = (char: Char): boolean =>
      Boolean(char.ghost) && haunted.some(({ spans }) => offsetOf(spans, char) >= 0);
    const overlaps = strand.overlaps.filter(({ shown }) => shown.some(isWanted));
    settling(
      index,
      [{ ...strand, overlaps: strand.overlaps.filter((one) => !overlaps.includes(one)) }],
      () => {
        for (const overlap of overlaps) settleInPassing(index, strand, overlap);
        const now = index.strand(id);
        const restored = charsOf(now.spans).filter(
          (char) => char.ghost === 'erased' && isVisible(char) && !char.isDisputed,
        );
        hideChars(index, restored);
        retype(index, now, restored);
      },
    );
  }
  return haunted.length > 0;
}

/** The last character of a span, or the nearest stored one before it. */
export function storedBefore(index: TextIndex, span: Char): InsertionPoint {
  const last = charsOf([span]).at(-1) as Char;
  return last.ghost ? pointBefore(index.strand(span.strand), last) : last;
}

/** Types the ghosts among `chars` where they stand in `strand`. */
function retype(index: TextIndex, strand: Strand, chars: readonly Char[]): void {
  const runs = new Map<string, { readonly point: InsertionPoint; readonly chars: Char[] }>();
  for (const char of chars.filter(({ ghost, text }) => ghost && text !== LOST)) {
    const next = chars[chars.indexOf(char) + 1];
    if (char.ghost === 'virtual' && next && keyOf(virtual(next)) === keyOf(char)) {
      spaceBefore(index, next);
      continue;
    }
    const point = pointBefore(strand, char);
    const key = 'spans' in point ? point.id : keyOf(point);
    if (!runs.get(key)?.chars.push(char)) runs.set(key, { point, chars: [char] });
  }
  // From the end: a run may go behind the hidden character that it replaces, which can be the next run's place.
  for (const run of [...runs.values()].reverse()) insertRuns(index, run.point, spansOf(run.chars));
}

function pointBefore({ spans, segments }: Strand, ghost: Char): InsertionPoint {
  const chars = unitsOf(spans);
  const at = chars.findIndex((char) => keyOf(char) === keyOf(ghost));
  const previous = chars.slice(0, Math.max(0, at)).findLast((char) => !char.ghost);
  if (previous && !previous.marker) return previous;
  return segments.find(({ marker }) => marker?.marker === previous?.marker) as InsertionPoint;
}

/** `strand` is as it was before the edit. */
export function keepOverlaps(index: TextIndex, strand: Strand): void {
  const isSame = (a: Overlap, b: Overlap): boolean =>
    a.versions.length === b.versions.length &&
    a.shown.length === b.shown.length &&
    a.shown.every((char, i) => sameId(char, b.shown[i] as Char)) &&
    a.chars.some((char) => b.chars.some((other) => sameId(char, other)));
  let open = strand.overlaps;
  for (let pass = 0; pass < MAX_PASSES; pass += 1) {
    const now = index.strand(strand.id);
    const disturbed = open.filter((old) => !now.overlaps.some((one) => isSame(old, one)));
    open = open.filter((old) => !disturbed.includes(old));
    for (const overlap of disturbed) settleInPassing(index, strand, overlap);
    if (disturbed.length > 0) continue;
    const added = now.overlaps.filter((one) => !open.some((old) => isSame(old, one)));
    if (added.length === 0) return;
    for (const overlap of added) settle(index, now, overlap, asWritten(index, strand, overlap));
  }
}

/** What was shown of an overlap that an edit brought about, with that edit. */
function asWritten({ doc }: TextIndex, before: Strand, { chars }: Overlap): Char[] {
  const known = new Map(unitsOf(before.spans).map((char) => [keyOf(char), char]));
  const old = new Set(before.edits.map(({ key }) => key));
  return chars.filter((char) => {
    const added = char.edits?.filter(({ key, client }) => client === doc.clientID && !old.has(key)) ?? [];
    const last = added.toSorted((a, b) => a.clock - b.clock).at(-1);
    const was = known.get(keyOf(char));
    return !char.ghost && (last ? last.kind === 'restore' : !was || isVisible(was));
  });
}

/** Takes back the deletion of the line that a segment is shown in. */
export function keepLine(index: TextIndex, segment: Segment): void {
  const { lines, lineOf } = index.layout();
  const [head] = lines[lineOf.get(segment.id) ?? -1]?.segments ?? [];
  for (const one of new Set([head?.id === segment.id ? segment : head, segment]))
    if (one && isDeleted(one)) setFields(index, one, { state: 'line' });
}

/** A line that was left out as a twin goes for good once the shown one differs, and no line is left out for an own edit. */
function keepTwins(index: TextIndex, before: Layout): void {
  const { twins } = index.layout();
  for (const [id, kept] of before.twins) {
    const segment = index.strand(id).segments[0];
    if (twins.has(id) || !segment) continue;
    hideChars(index, charsOf(segment.spans).filter(isVisible));
    setFields(index, segment, { state: index.doc.clientID });
    for (const child of index.strands().flatMap(({ segments }) => segments))
      if (child.fields.parent === id) setFields(index, child, { parent: kept });
  }
  for (const id of twins.keys()) {
    const segment = index.strand(id).segments[0];
    if (segment && !before.twins.has(id)) setFields(index, segment, { whole: false });
  }
}
