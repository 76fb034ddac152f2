// Decides which words of a line leave the app. The rule: what Quorum knows, it does. What it only suspects, it asks.
//
// *Known* secrets are cut unasked: invite keys, links to calls, and exact repeats of the meeting's stored ways to join. (Marked
// items and stored reasons for absence are known too, but are whole fields: see redact.ts.)
//
// A *detector* only finds ranges that may be secret: a code, a reason for absence, a quotation of confidential talk. The ranges of
// one kind in one line are a *doubt*. Titles (screen-meeting.ts), lines of a version that may have moved (versions/later-marks.ts)
// and late lines (doc/late-doubts.ts) are doubts too, and are listed with these. So are the words that somebody wrote during a
// closed session that they cannot read (doc/unread-edits.ts). A record brings their ranges along with its answers.
//
// An *answer* is Print or Leave out. The meeting that owns the words stores it, by the ids of their characters or by entity and
// field, and a published version stores those that it was made with. Print holds while it covers what the detector finds. Leave
// out holds by itself, also where no detector finds the words any more. A doubt without an answer is *open*. Publish lets
// nothing leave while one is open; where nobody can be asked, its words are left out.
//
// `withhold` (domain/doubts/lines.ts) is the only function that changes words.

import type { Answer, Doubt, DoubtKind } from '../../domain/doubts/answers.ts';
import {
  type Cut,
  covers,
  isLinkTarget,
  mergeRanges,
  overlaps,
  type Range,
  type TextLine,
  withhold,
} from '../../domain/doubts/lines.ts';
import { GAP } from '../../domain/versions/passages.ts';
import { inviteCuts } from '../without-invites.ts';

export type Detector = (line: TextLine) => readonly Range[];

const DETECTED = ['code', 'reason', 'quote', 'unread'] as const;
export type Detected = (typeof DETECTED)[number];

export interface Rules {
  /** The known secrets of a line, other than invite keys. */
  readonly known?: (line: TextLine) => readonly Cut[];
  /** A kind without a detector has no open doubts. */
  readonly detectors: Partial<Record<Detected, Detector>>;
  readonly answers: readonly Answer[];
  /** The kinds that are printed even where the answer was Leave out. */
  readonly printed?: readonly Detected[];
  /** What stands for withheld words, if not the usual gap. */
  readonly gaps?: Partial<Record<Detected, string>>;
}

export interface Screened<T> {
  readonly value: T;
  /** Answered ones too. Lines with the same words have their doubts once. */
  readonly doubts: readonly Doubt[];
  /** By the words of a line, how many passages it lost. */
  readonly losses: ReadonlyMap<string, number>;
}

export function screen<T>(value: T, rules: Rules): Screened<T> {
  const answersFor = createLookup(rules.answers);
  const [doubts, losses] = [new Map<string, Doubt>(), new Map<string, number>()];
  const screened = withhold(value, (line) => {
    const { text, owner } = line;
    const known = withoutOverlaps([...(rules.known?.(line) ?? []), ...inviteCuts(text)]);
    const withheld = DETECTED.flatMap((kind): readonly Cut[] => {
      if (rules.printed?.includes(kind)) return [];
      const given = answersFor(text, kind);
      const brought = given.flatMap(({ range, isForFound }) =>
        kind === 'unread' && !isForFound ? [range] : [],
      );
      const found = mergeRanges(rules.detectors[kind]?.(line) ?? brought).filter(
        (range) => !known.some((cut) => covers(cut, range)),
      );
      const judged = judge(
        found,
        given.filter(({ isOpen }) => !isOpen),
      );
      // Nobody sees the target of a link, so it is not asked about: the link goes, and its words stay.
      for (const [print, group] of Map.groupBy(isLinkTarget(line) ? [] : judged, ({ print }) => print)) {
        const key = `${kind} ${print} ${text}`;
        const ranges = group.map(({ range }) => range);
        if (!doubts.has(key)) doubts.set(key, { kind, line: text, ranges, owner, print });
      }
      const ranges = judged.flatMap(({ range, print }) => (print ? [] : [range]));
      return ranges.map(([from, to]) => [from, to, rules.gaps?.[kind] ?? gapIn(text, from)]);
    });
    const cuts = withoutOverlaps([...withheld, ...known]);
    if (cuts.length > 0) losses.set(text, cuts.length);
    return cuts;
  });
  return { value: screened, doubts: [...doubts.values()], losses };
}

/** A range that begins with the space or the comma after a word leaves a space. */
function gapIn(text: string, from: number): string {
  return from > 0 &&
    /^\S[\s,;:(–—-]/u.test(text.slice(from - 1, from + 1)) &&
    /[\p{L}\p{N})]/u.test(text.charAt(from - 1))
    ? ` ${GAP}`
    : GAP;
}

/** An answer whose `range` is the part of the line that it covers. One that `isForFound` withholds nothing by itself. */
interface Given {
  readonly range: Range;
  readonly print: boolean;
  readonly isForFound: boolean;
  readonly isOpen: boolean;
}

/** A field may join several lines, as the text of a reviewed action item does. The answers for each of those count too. */
function createLookup(answers: readonly Answer[]): (text: string, kind: DoubtKind) => readonly Given[] {
  const byLine = Map.groupBy(answers, ({ line }) => line);
  return (text, kind) => {
    if (byLine.size === 0) return [];
    const parts = text.includes('\n')
      ? [...text.matchAll(/.+/g)].map((part) => [part[0], part.index] as const)
      : [];
    return [[text, 0] as const, ...parts].flatMap(([words, at]) =>
      (byLine.get(words) ?? [])
        .filter((answer) => answer.kind === kind)
        .map(({ range, print, isOpen = false }) => ({
          range: [at + (range?.[0] ?? 0), at + (range?.[1] ?? words.length)] as const,
          print,
          isForFound: !range,
          isOpen,
        })),
    );
  };
}

/** Applies the given answers to the places that were found. Of two answers that were given apart, Leave out wins. */
function judge(
  found: readonly Range[],
  given: readonly Given[],
): readonly { readonly range: Range; readonly print: boolean | null }[] {
  const refused = given.filter(({ print }) => !print);
  const kept = refused.flatMap(({ range, isForFound }) => (isForFound ? [] : [range]));
  return mergeRanges([...found, ...kept]).map((range) => ({
    range,
    print: refused.some((answer) => overlaps(answer.range, range))
      ? false
      : given.some((answer) => covers(answer.range, range)) || null,
  }));
}

/** Cuts that overlap become one. */
function withoutOverlaps(cuts: readonly Cut[]): readonly Cut[] {
  const result: Cut[] = [];
  for (const cut of cuts.toSorted((a, b) => a[0] - b[0] || b[1] - a[1])) {
    const last = result.at(-1);
    if (!last || !overlaps(last, cut)) result.push(cut);
    else if (!covers(last, cut)) result[result.length - 1] = [last[0], cut[1], GAP];
  }
  return result;
}
