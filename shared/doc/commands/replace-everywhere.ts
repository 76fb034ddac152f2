// Replaces words in the titles and texts of all agenda items and in the overview, as one command.

import type * as Y from 'yjs';
import type { ItemId } from '../../domain/ids.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import type { Finder } from '../../domain/search/find-words.ts';
import {
  type Match,
  matchesIn,
  NONE_REPLACED,
  outcomeAmong,
  type Replaced,
} from '../../domain/search/replace-words.ts';
import { conflictsIn } from '../../text/crdt/conflicts.ts';
import type { SharedText } from '../../text/crdt/model.ts';
import { type LineRange, replaceRange } from '../../text/crdt/passages.ts';
import { layoutOf } from '../../text/crdt/read/text-index.ts';
import { BYTES_PER_LETTER, requireBytes, requireLetters } from '../../text/crdt/size.ts';
import { NO_FORMATS } from '../../text/runs.ts';
import { addAnchor } from '../comments/anchors.ts';
import { readThreads } from '../comments/read-threads.ts';
import { command } from '../entity.ts';
import { requireFields } from '../limits.ts';
import { withheldLines } from '../moved-lines.ts';
import { readMeeting } from '../read-meeting.ts';
import { entityOf } from '../schema.ts';
import { allTexts, itemText } from '../texts.ts';
import { editItem } from './items.ts';

/** A match in the line `at` of a text. `barred` is why nothing in that line can be changed. */
interface LineMatch extends Match {
  readonly at: number;
  readonly barred: keyof Replaced | null;
}

interface Edit {
  readonly range: LineRange;
  readonly words: string;
}

/** About what the records of one replacement take, without its letters. */
const BYTES_PER_MATCH = 100;

/** Throws a `LimitError`, with nothing changed, if the result would be too large. */
export function replaceEverywhere(
  doc: Y.Doc,
  find: Finder,
  words: string,
  withheld: readonly ItemId[],
): Replaced {
  const items = agendaItems(readMeeting(doc).days);
  const inTitles = items.map(({ id, title }) => {
    const barred = withheld.includes(id) ? 'withheld' : null;
    const matches = matchesIn([{ text: title, formats: NO_FORMATS }], false, find, words);
    return { id, title, matches: matches.map((match): LineMatch => ({ ...match, at: 0, barred })) };
  });
  const ids = new Set<string>(items.map(({ id }) => id));
  const inTexts = allTexts(doc)
    .filter(({ root, id }) => root === 'meta' || (root === 'items' && ids.has(id)))
    .map(({ id, text }) => {
      const [{ lines, unknown }, strays] = [layoutOf(text), withheldLines(text)];
      const matches = lines.flatMap((line, at) => {
        const whyBarred = (): LineMatch['barred'] => {
          if (withheld.some((item) => item === id || item === strays.get(at))) return 'withheld';
          if (unknown.length > 0) return 'newer';
          // An edit anywhere in the line could decide its conflict.
          return conflictsIn(doc, line).length > 0 ? 'disputed' : null;
        };
        return matchesIn(line.spans, line.fields.type === 'codeBlock', find, words).map(
          (match): LineMatch => ({ ...match, at, barred: whyBarred() }),
        );
      });
      return { text, matches };
    });

  const counts = { ...NONE_REPLACED };
  const outcomeOf = outcomeAmong([...inTitles, ...inTexts].flatMap(({ matches }) => matches));
  const editsOf = (matches: readonly LineMatch[]): readonly Edit[] =>
    matches.flatMap((match) => {
      if (match.words === null) return [];
      const outcome = match.barred ?? outcomeOf(match);
      counts[outcome] += 1;
      return outcome === 'replaced' ? { range: [match.at, match.from, match.to], words: match.words } : [];
    });
  const titles = inTitles.flatMap(({ id, title, matches }) => {
    const renamed = editsOf(matches).reduceRight(
      (rest, { range: [, from, to], words }) => rest.slice(0, from) + words + rest.slice(to),
      title,
    );
    return renamed === title ? [] : { id, title: renamed };
  });
  const edits = new Map<SharedText | null, readonly Edit[]>();
  for (const { text, matches } of inTexts) {
    const own = editsOf(matches);
    requireLetters(text, own.length * (words.length + 1));
    edits.set(text, own);
  }
  for (const { title } of titles) requireFields(doc, { title });
  requireBytes(doc, counts.replaced * (BYTES_PER_MATCH + words.length * BYTES_PER_LETTER));

  const threads = readThreads(doc);
  command(doc, () => {
    for (const { id, title } of titles) editItem(doc, id, { title });
    // From the end, so that the places before stay where they are.
    for (const [text, own] of edits)
      for (const edit of own.toReversed()) if (text) replaceRange(text, edit.range, edit.words);
    for (const { id, passage } of threads) {
      const [comment, replaced] = [
        entityOf(doc, 'comments', id),
        passage && edits.get(itemText(doc, passage.item, passage.field)),
      ];
      if (
        comment &&
        words !== '' &&
        replaced &&
        passage?.ranges.some((range) => replaced.some((each) => overlaps(range, each.range)))
      )
        addAnchor(doc, comment, {
          ...passage,
          ranges: passage.ranges.map((range) => mapRange(range, replaced)),
        });
    }
  });
  return counts;
}

function overlaps([line, from, to]: LineRange, [otherLine, start, end]: LineRange): boolean {
  return line === otherLine && start < to && from < end;
}

/** Where a range is after the `edits`. It covers the whole of those that it touched. */
function mapRange(range: LineRange, edits: readonly Edit[]): LineRange {
  const [line, from, to] = range;
  const touched = edits.map((edit) => edit.range).filter((each) => overlaps(range, each));
  const map = (place: number): number =>
    edits.reduce(
      (now, { range: [at, start, end], words }) =>
        at === line && end <= place ? now + words.length - (end - start) : now,
      place,
    );
  return [line, map(Math.min(from, touched[0]?.[1] ?? from)), map(Math.max(to, touched.at(-1)?.[2] ?? to))];
}
