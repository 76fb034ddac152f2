// An edit changes only what it was meant to. Where a merge shows something other than what is stored, an edit could tip
// that balance, and show what its writer never saw. So what it disturbs is written down as it was shown.

import { textOf } from '../../runs.ts';
import { keyOf, sameId, toRanges } from '../char-ids.ts';
import { isVanished } from '../merge/history.ts';
import { wordAcross } from '../merge/seams.ts';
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
  REJOINED,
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

/** The same for an edit whose writer sees the resulting words, which are then theirs. */
export function writing<T>(index: TextIndex, strands: readonly Strand[], edit: () => T): T {
  const before = index.layout();
  const result = settling(index, strands, edit);
  closeSeams(index, before);
  for (const strand of strands) keepEditedLines(index, strand);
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

/** Stores the characters of `lines` that are only shown, so that they can be edited. Says whether there were any. */
export function storeGhosts(index: TextIndex, lines: readonly Line[]): boolean {
  const haunted = lines.filter(({ spans }) => spans.some(({ ghost }) => ghost));
  for (const { spans } of haunted) {
    for (const [i, span] of spans.entries()) {
      const point = span.ghost === 'seam' && storedBefore(index, spans[i - 1] as Char);
      if (point) settling(index, [index.strand(point.strand)], () => insertRuns(index, point, [span]));
    }
  }
  for (const id of new Set(
    haunted.flatMap(({ spans }) => spans.flatMap(({ ghost, strand }) => (ghost ? strand : []))),
  )) {
    const strand = index.strand(id);
    const overlaps = strand.overlaps.filter(({ shown }) => shown.some(({ ghost }) => ghost));
    settling(
      index,
      [{ ...strand, overlaps: strand.overlaps.filter((one) => !overlaps.includes(one)) }],
      () => {
        for (const overlap of overlaps) settle(index, strand, overlap, overlap.shown);
        const now = index.strand(id);
        const restored = charsOf(now.spans).filter((char) => char.ghost === 'erased' && isVisible(char));
        hideChars(index, restored);
        retype(index, now, restored);
      },
    );
  }
  return haunted.length > 0;
}

/** The last character of a span, or the nearest stored one before it. */
function storedBefore(index: TextIndex, span: Char): InsertionPoint {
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
  for (const run of runs.values()) insertRuns(index, run.point, spansOf(run.chars));
}

function pointBefore({ spans, segments }: Strand, ghost: Char): InsertionPoint {
  const chars = unitsOf(spans);
  const at = chars.findIndex((char) => keyOf(char) === keyOf(ghost));
  const previous = chars.slice(0, Math.max(0, at)).findLast((char) => !char.ghost);
  if (previous && !previous.marker) return previous;
  return segments.find(({ marker }) => marker?.marker === previous?.marker) as InsertionPoint;
}

/** `strand` is as it was before the edit. */
function keepOverlaps(index: TextIndex, strand: Strand): void {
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
    for (const overlap of disturbed) settle(index, strand, overlap, overlap.shown);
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
function keepLine(index: TextIndex, segment: Segment): void {
  const { lines, lineOf } = index.layout();
  const [head] = lines[lineOf.get(segment.id) ?? -1]?.segments ?? [];
  for (const one of new Set([head?.id === segment.id ? segment : head, segment]))
    if (one && isDeleted(one)) setFields(index, one, { state: 'line' });
}

/** Editing a line that somebody else deleted decides that it stays. `before` is its strand before the edit. */
function keepEditedLines(index: TextIndex, before: Strand): void {
  for (const old of before.segments.filter((segment) => isDeleted(segment) && !segment.isEmpty)) {
    const now = index.strand(before.id).segments.find(({ id }) => id === old.id);
    const shown = now?.spans.filter(isVisible) ?? [];
    const isEdited = shown.length > 0 && textOf(shown) !== textOf(old.spans.filter(isVisible));
    if (now && isEdited && !shown.some(({ isDisputed }) => isDisputed)) keepLine(index, now);
  }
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

/** Two whole words that meet at a seam are noted as one. Otherwise the end is typed anew, so that one strand holds the word. */
function closeSeams(index: TextIndex, before: Layout): void {
  const seamsIn = ({ lines }: Layout): (readonly [Line, Char])[] =>
    lines.flatMap((line) =>
      line.segments.length > 1
        ? line.spans.filter(({ ghost }) => ghost === 'seam').map((seam) => [line, seam] as const)
        : [],
    );
  const old = new Set(seamsIn(before).map(([, seam]) => keyOf(seam)));
  for (let pass = 0; pass < 2 * index.layout().lineOf.size; pass += 1) {
    const [line, seam] = seamsIn(index.layout()).find(([, one]) => !old.has(keyOf(one))) ?? [];
    if (!line || !seam) return;
    const left = line.spans.slice(0, line.spans.indexOf(seam));
    const next = line.spans[left.length + 1] as Char;
    const segment = line.segments.find(({ spans }) => spans.includes(next)) as Segment;
    const [start, word] = wordAcross(left, segment.spans.filter(isVisible));
    const wasWord = (part: readonly Char[]): boolean =>
      line.segments.some(({ id }) =>
        wordsOf(textOf(before.lines[before.lineOf.get(id) ?? -1]?.spans ?? [])).includes(textOf(part)),
      );
    if (segment.fields.seam !== REJOINED && wasWord(start) && wasWord(word)) {
      setFields(index, segment, { seam: toRanges([...start, ...word]) });
      continue;
    }
    const point = storedBefore(index, left.at(-1) as Char);
    const strands = [...new Set([point, ...word].map(({ strand }) => strand))].map((id) => index.strand(id));
    hideChars(index, word, 'cut');
    insertRuns(index, point, spansOf(word));
    for (const strand of strands) keepOverlaps(index, strand);
  }
}
