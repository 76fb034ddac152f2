// Reverses anybody's deletion. The very same characters and lines are shown again, so their details and comments return
// with them, erased ones cannot, and two people who do this at once get each line once.

import { containersOf, type Fields, LIST_STYLES, lineId, typeOf } from '../../flatten.ts';
import { textOf } from '../../runs.ts';
import { indexInRanges, keyOf } from '../char-ids.ts';
import { type Deletion, isPartOf, isRecordOf, layoutFields, segmentsOf } from '../deletion.ts';
import { recordedEpoch } from '../merge/epochs.ts';
import { type Char, charsOf, type Edit, isVisible } from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';
import { spansOf } from '../units.ts';
import { hideChars, restoreChars } from './deletions.ts';
import { type Draft, newDraft, rangesWhere } from './draft.ts';
import { editLines } from './edit-lines.ts';
import { setFields, writeField, writeJoin } from './fields.ts';

/** To be called in a transaction. `staysDeleted` is asked with the deleted words of each line. */
export function undelete(
  index: TextIndex,
  deletion: Deletion,
  staysDeleted: (words: string) => boolean,
): void {
  const isOwn = (edit: Edit): boolean => isRecordOf(deletion, edit);
  const reshaped = new Map(deletion.reshaped);
  const restored = new Set<string>();
  hideChars(index, retypedChars(index, deletion));
  for (const segment of segmentsOf(index)) {
    const chars = charsOf(segment.spans.filter(({ edits, ghost }) => !ghost && edits?.some(isOwn))).filter(
      (char) => indexInRanges(deletion.unseen, char) < 0,
    );
    if (staysDeleted(textOf(chars).trim())) continue;
    restoreChars(index, chars, isOwn);
    for (const char of chars) restored.add(keyOf(char));
    const fields = reshaped.get(segment.id);
    if (fields) {
      setFields(index, segment, { ...layoutFields(fields), id: fields.id ?? segment.fields.id });
      writeJoin(index, segment, null);
    }
    // A plain line is shown for its words only, in case somebody is erasing them.
    const isPlain = chars.length > 0 && lineId(fields ?? segment.fields) === null;
    if (isPartOf(deletion, segment.writers.state))
      writeField(index, segment, 'state', isPlain ? 'blank' : 'line');
  }
  separateReplacements(index, deletion, restored);
}

/** Where a deletion joins the halves of two words, the second half is cut and typed again (writing.ts). */
function retypedChars(index: TextIndex, deletion: Deletion): Char[] {
  const cuts = index
    .strands()
    .flatMap(({ edits }) => edits.filter((edit) => edit.kind === 'cut' && isPartOf(deletion, edit)));
  const last = cuts.sort((a, b) => a.clock - b.clock).at(-1);
  if (!last) return [];
  const after = { ...deletion, clock: last.clock };
  const spans = segmentsOf(index).flatMap((one) => one.spans.filter((span) => isPartOf(after, span)));
  return charsOf(spans).filter((char) => isVisible(char) && !char.ghost && isPartOf(after, char));
}

/** What was typed in place of the deleted words now stands among them. It moves to a line of its own, below. */
function separateReplacements(index: TextIndex, deletion: Deletion, restored: ReadonlySet<string>): void {
  const isRestored = (char: Char | undefined): boolean => char !== undefined && restored.has(keyOf(char));
  const isLater = (char: Char): boolean => {
    if (char.ghost || isRestored(char)) return false;
    if (char.client === deletion.client) return char.clock >= deletion.clock;
    const { contexts } = index.strand(char.strand);
    return contexts.some(
      (one) =>
        one.client === char.client && one.clock < char.clock && recordedEpoch(one, contexts).sees(deletion),
    );
  };
  // The editor adds an empty line where a deletion leaves a text without lines, or a nested list without its parent.
  const isFiller = ({ origin, fields }: Draft): boolean =>
    origin?.spans.length === 0 &&
    typeOf(fields) === 'paragraph' &&
    origin.segments.some(({ strand }) => isPartOf(deletion, index.strand(strand).child.id));
  editLines(index.text, (all) => {
    const lines = all.filter((line) => !isFiller(line));
    const waiting: Draft[] = [];
    return lines.flatMap((line, i) => {
      const chars = charsOf(line.origin?.spans ?? []);
      const ranges = rangesWhere(chars.length, (at) => isLater(chars[at] as Char)).filter(
        ([from, to]) => isRestored(chars[from - 1]) || isRestored(chars[to]),
      );
      const moved = new Set(ranges.flatMap((range) => chars.slice(...range)));
      const kept = chars.filter((char) => !moved.has(char));
      if (textOf([...moved]).trim()) waiting.push(newDraft(beside(line.fields), spansOf([...moved])));
      const next = lines[i + 1]?.fields ?? {};
      const hasChild = next.type === 'progressNote' || containersOf(next).includes('item');
      return [
        moved.size > 0 ? { ...line, kept, runs: spansOf(kept) } : line,
        ...(hasChild ? [] : waiting.splice(0)),
      ];
    });
  });
}

/** The fields of a plain line in the same cell or quotation, and in the outermost list. */
function beside(fields: Fields): Fields {
  const containers = containersOf(fields);
  const outer = containers.slice(0, [...containers, 'item'].indexOf('item'));
  const isListed = Boolean(fields.list) || outer.length < containers.length;
  return { ...(outer.length > 0 && { in: outer }), ...(isListed && { list: LIST_STYLES.bulletList.later }) };
}
