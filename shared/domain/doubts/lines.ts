// The lines of any part of a meeting, and the one function that takes words out of them. A line is a paragraph or a similar
// block of a rich text, whatever its styles, or any other string.

import type { RichMark } from '../../text/rich-text.ts';
import { safeHref } from '../../text/safe-href.ts';

export type Range = readonly [from: number, to: number];

export interface TextLine {
  readonly text: string;
  /** The field of the whole value that it is under: "days", "logistics". */
  readonly root: string;
  /** The id of the nearest entity around it, or ''. */
  readonly owner: string;
  /** The path from that entity: "title", "minutes", or "minutes.href" for the target of a link. */
  readonly field: string;
  /** Names the line by its owner, its field and its number there, and tells nothing of its words. */
  readonly place: string;
  readonly isRich: boolean;
  readonly isQuoted: boolean;
}

/** A range, and what stands in its place. */
export type Cut = readonly [from: number, to: number, put: string];

interface Node {
  readonly type?: unknown;
  readonly id?: unknown;
  readonly text?: string;
  readonly marks?: readonly RichMark[];
}

/** These hold no words that a copy prints. */
const SKIPPED: ReadonlySet<string> = new Set(['type', 'id', 'run', 'publications', 'answers', 'seriesCalls']);

export const isLinkTarget = ({ field }: TextLine): boolean => field.endsWith('.href');

/** Makes each line's cuts, which must not overlap. Unchanged parts keep their identity. */
export function withhold<T>(value: T, cutsOf: (line: TextLine) => readonly Cut[]): T {
  type Position = Omit<TextLine, 'text' | 'place'>;
  const counts = new Map<string, number>();
  const lettersLeft = (text: string, at: Position): readonly string[] | null => {
    if (text === '') return null;
    const key = `${at.owner} ${at.field}`;
    const index = counts.get(key) ?? 0;
    counts.set(key, index + 1);
    const cuts = cutsOf({ ...at, text, place: `${key} ${index}` });
    if (cuts.length === 0) return null;
    const letters = text.split('');
    for (const [from, to, put] of cuts) letters.fill('', from, to)[from] = put;
    return letters;
  };
  const visitRun = (nodes: readonly Node[], at: Position): readonly Node[] => {
    const letters = lettersLeft(nodes.map(({ text }) => text ?? '\n').join(''), at);
    let end = 0;
    const run = nodes.flatMap((node): readonly Node[] => {
      const before = node.text ?? '\n';
      end += before.length;
      const text = letters?.slice(end - before.length, end).join('') ?? before;
      const marks = node.marks?.flatMap((mark): readonly RichMark[] => {
        if (mark.type !== 'link') return [mark];
        const { href } = mark.attrs;
        const left = lettersLeft(href, { ...at, field: `${at.field}.href` })?.join('');
        // Words that were taken out must not stay behind as the target of their link.
        if (text !== before && (left === undefined || text.includes('…'))) return [];
        if (left === undefined) return [mark];
        return safeHref(left) === null || left.includes('…') ? [] : [{ ...mark, attrs: { href: left } }];
      });
      if (text === before && isSame(marks ?? [], node.marks ?? [])) return [node];
      return text === '' ? [] : [{ type: 'text', text, ...(marks?.length && { marks }) }];
    });
    return isSame(run, nodes) ? nodes : run;
  };
  const visit = (part: unknown, outer: Position): unknown => {
    if (typeof part === 'string') return lettersLeft(part, outer)?.join('') ?? part;
    if (typeof part !== 'object' || part === null) return part;
    if (Array.isArray(part)) {
      if (part.some((node) => node?.type === 'text')) return visitRun(part, outer);
      const entries = part.map((entry) => visit(entry, outer));
      return isSame(entries, part) ? part : entries;
    }
    const { type, id }: Node = part;
    const at = {
      ...outer,
      ...(typeof id === 'string' && !outer.isRich && { owner: id, field: '' }),
      isRich: outer.isRich || type === 'doc',
      isQuoted: outer.isQuoted || type === 'blockquote',
    };
    let result = part as Readonly<Record<string, unknown>>;
    for (const [key, inner] of Object.entries(part)) {
      if (SKIPPED.has(key) || (typeof inner !== 'string' && typeof inner !== 'object')) continue;
      const field = at.isRich && key === 'content' ? at.field : at.field ? `${at.field}.${key}` : key;
      const mapped = visit(inner, { ...at, root: at.root || key, field });
      if (mapped !== inner) result = { ...result, [key]: mapped };
    }
    return result;
  };
  return visit(value, { root: '', owner: '', field: '', isRich: false, isQuoted: false }) as T;
}

function isSame(list: readonly unknown[], other: readonly unknown[]): boolean {
  return list.length === other.length && list.every((entry, i) => entry === other[i]);
}

export function linesIn(value: unknown): readonly TextLine[] {
  const lines: TextLine[] = [];
  withhold(value, (line) => {
    lines.push(line);
    return [];
  });
  return lines;
}

/** Where a global pattern matches. `within` narrows each match to ranges of its own. */
export function rangesOf(
  text: string,
  pattern: RegExp,
  within = (match: string): readonly Range[] => [[0, match.length]],
): Range[] {
  return [...text.matchAll(pattern)].flatMap(({ index, 0: match }) =>
    within(match).map(([from, to]): Range => [index + from, index + to]),
  );
}

export const overlaps = (a: Range | Cut, b: Range | Cut): boolean => a[0] < b[1] && b[0] < a[1];
export const covers = (outer: Range | Cut, inner: Range | Cut): boolean =>
  outer[0] <= inner[0] && inner[1] <= outer[1];

/** Sorted, with those that overlap or touch joined. */
export function mergeRanges(ranges: readonly Range[]): Range[] {
  const merged: [number, number][] = [];
  for (const [from, to] of ranges.filter(([from, to]) => from < to).sort((a, b) => a[0] - b[0])) {
    const last = merged.at(-1);
    if (last && from <= last[1]) last[1] = Math.max(last[1], to);
    else merged.push([from, to]);
  }
  return merged;
}
