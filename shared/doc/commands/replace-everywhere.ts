// Replaces words in the titles and texts of all agenda items and in the overview, as one command.

import type * as Y from 'yjs';
import type { ItemId } from '../../domain/ids.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { conflictsIn } from '../../text/crdt/conflicts.ts';
import type { Line, SharedText } from '../../text/crdt/model.ts';
import { type LineRange, replaceRange } from '../../text/crdt/passages.ts';
import { layoutOf } from '../../text/crdt/read/text-index.ts';
import { BYTES_PER_LETTER, requireBytes, requireLetters } from '../../text/crdt/size.ts';
import { showsAddress } from '../../text/link-address.ts';
import { type Run, sliceRuns, textOf } from '../../text/runs.ts';
import { addAnchor } from '../comments/anchors.ts';
import { readThreads } from '../comments/read-threads.ts';
import { command } from '../entity.ts';
import { requireFields } from '../limits.ts';
import { withheldLines } from '../moved-lines.ts';
import { readMeeting } from '../read-meeting.ts';
import { entityOf } from '../schema.ts';
import { allTexts, itemText } from '../texts.ts';
import { editItem } from './items.ts';

type Find = (line: string) => readonly { readonly from: number; readonly to: number }[];

/** How many matches were replaced, and how many were skipped for each reason. */
export type Replaced = Record<'replaced' | 'disputed' | 'withheld' | 'linked' | 'newer', number>;

/** About what the records of one replacement take, without its letters. */
const BYTES_PER_MATCH = 100;

/** Throws a `LimitError`, with nothing changed, if the result would be too large. */
export function replaceEverywhere(
  doc: Y.Doc,
  find: Find,
  words: string,
  withheld: readonly ItemId[],
): Replaced {
  const counts: Replaced = { replaced: 0, disputed: 0, withheld: 0, linked: 0, newer: 0 };
  const count = (outcome: keyof Replaced): boolean => ++counts[outcome] > 0 && outcome === 'replaced';
  const matchesIn: Find = (line) => find(line).filter(({ from, to }) => line.slice(from, to) !== words);
  const items = agendaItems(readMeeting(doc).days);
  const titles = items.flatMap(({ id, title }) => {
    const matches = matchesIn(title).filter(() => count(withheld.includes(id) ? 'withheld' : 'replaced'));
    const renamed = matches.reduceRight(
      (rest, { from, to }) => rest.slice(0, from) + words + rest.slice(to),
      title,
    );
    return renamed === title ? [] : { id, title: renamed };
  });
  const edits = new Map<SharedText | null, readonly LineRange[]>();
  const ids = new Set<string>(items.map(({ id }) => id));
  for (const { id, text } of allTexts(doc).filter(
    ({ root, id }) => root === 'meta' || (root === 'items' && ids.has(id)),
  )) {
    const [{ lines, unknown }, strays] = [layoutOf(text), withheldLines(text)];
    const outcomeOf = (line: Line, [at, from, to]: LineRange): keyof Replaced => {
      if (withheld.some((item) => item === id || item === strays.get(at))) return 'withheld';
      if (unknown.length > 0) return 'newer';
      // An edit anywhere in the line could decide its conflict.
      if (conflictsIn(doc, line).length > 0) return 'disputed';
      return breaksLink(line, from, to) ? 'linked' : 'replaced';
    };
    const ranges = lines.flatMap((line, at) =>
      matchesIn(textOf(line.spans))
        .map(({ from, to }): LineRange => [at, from, to])
        .filter((range) => count(outcomeOf(line, range))),
    );
    requireLetters(text, ranges.length * (words.length + 1));
    edits.set(text, ranges);
  }
  for (const { title } of titles) requireFields(doc, { title });
  requireBytes(doc, counts.replaced * (BYTES_PER_MATCH + words.length * BYTES_PER_LETTER));

  const threads = readThreads(doc);
  command(doc, () => {
    for (const { id, title } of titles) editItem(doc, id, { title });
    // From the end, so that the places before stay where they are.
    for (const [text, ranges] of edits)
      for (const range of ranges.toReversed()) if (text) replaceRange(text, range, words);
    for (const { id, passage } of threads) {
      const [comment, replaced] = [
        entityOf(doc, 'comments', id),
        passage && edits.get(itemText(doc, passage.item, passage.field)),
      ];
      if (
        comment &&
        words !== '' &&
        replaced &&
        passage?.ranges.some((range) => replaced.some((each) => overlaps(range, each)))
      )
        addAnchor(doc, comment, {
          ...passage,
          ranges: passage.ranges.map((range) => mapRange(range, replaced, words.length)),
        });
    }
  });
  return counts;
}

/** Whether a match is part of an address that is shown, or lies across the edge of a link. */
function breaksLink({ spans }: Line, from: number, to: number): boolean {
  const hrefOf = ({ formats }: Run): string => Object(formats.link).href ?? '';
  const [href = '', ...others] = new Set(sliceRuns(spans, from, to).map(hrefOf));
  return (
    others.length > 0 ||
    (href !== '' && showsAddress(textOf(spans.filter((span) => hrefOf(span) === href)), href))
  );
}

function overlaps([line, from, to]: LineRange, [otherLine, start, end]: LineRange): boolean {
  return line === otherLine && start < to && from < end;
}

/** Where a range is once each of `replaced` has become `length` letters long. It covers the whole of those that it touched. */
function mapRange(range: LineRange, replaced: readonly LineRange[], length: number): LineRange {
  const [line, from, to] = range;
  const touched = replaced.filter((each) => overlaps(range, each));
  const map = (place: number): number =>
    replaced.reduce(
      (now, [at, start, end]) => (at === line && end <= place ? now + length - (end - start) : now),
      place,
    );
  return [line, map(Math.min(from, touched[0]?.[1] ?? from)), map(Math.max(to, touched.at(-1)?.[2] ?? to))];
}
