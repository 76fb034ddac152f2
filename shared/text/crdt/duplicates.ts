// Near-identical actions or decisions that two writers put into one text, and how to combine them.

import { lineId, sameValue, typeOf } from '../flatten.ts';
import { nodeRule } from '../rich-text-check.ts';
import { textOf } from '../runs.ts';
import { fieldWriter, lineAttrs, linesWithId, notesOf, removeLine, setLineAttrs } from './lines.ts';
import type { Line, SharedText } from './model.ts';

export interface Duplicate {
  readonly text: SharedText;
  /** In reading order, each with the Yjs client that made it an action or decision. */
  readonly lines: readonly [Authored, Authored];
}

interface Authored {
  readonly line: Line;
  readonly client: number;
}

/** Sørensen–Dice coefficient of the two sets of words. */
const SIMILAR = 0.8;
/** Each line is compared with this many of its kind above it. */
const REACH = 30;

export function findDuplicates(text: SharedText): Duplicate[] {
  const lines = linesWithId(text).flatMap((ref) => {
    const { type } = ref.line.fields;
    if (type !== 'actionItem' && type !== 'decision') return [];
    const words = new Set(
      textOf(ref.line.spans)
        .toLowerCase()
        .match(/[\p{L}\p{N}\p{M}]+/gu),
    );
    return { ...ref, type, words, client: fieldWriter(ref, 'id')?.client ?? 0 };
  });
  return lines.flatMap((b, i) => {
    const a = lines.slice(Math.max(0, i - REACH), i).find((other) => {
      if (other.type !== b.type || other.client === b.client) return false;
      if (keptBeside(b.line).includes(other.id) || keptBeside(other.line).includes(b.id)) return false;
      const shared = [...other.words].filter((word) => b.words.has(word)).length;
      return (2 * shared) / (other.words.size + b.words.size) >= SIMILAR;
    });
    return a ? { text, lines: [a, b] as const } : [];
  });
}

/** The longer wording stays. It gets the other's people and progress notes, and each field that it has not set itself. */
export function combineLines({ text, lines: [a, b] }: Duplicate): void {
  const [kept, gone] =
    textOf(b.line.spans).length > textOf(a.line.spans).length ? [b.line, a.line] : [a.line, b.line];
  const [own, other] = [lineAttrs(kept), lineAttrs(gone)];
  const attrs = Object.entries(nodeRule(typeOf(kept.fields))?.attrs ?? {}).map(([name, { fallback }]) => {
    if (Array.isArray(fallback)) return [name, [...new Set([own[name], other[name]].flat())]];
    return [name, sameValue(own[name], fallback) ? other[name] : undefined];
  });
  for (const note of notesOf({ text, line: gone })) setLineAttrs({ text, line: note }, { of: own.id });
  setLineAttrs({ text, line: kept }, Object.fromEntries(attrs));
  removeLine({ text, line: gone });
}

export function keepBothLines({ text, lines: [a, b] }: Duplicate): void {
  setLineAttrs({ text, line: b.line }, { distinct: [...keptBeside(b.line), lineId(a.line.fields)] });
}

function keptBeside({ fields }: Line): readonly unknown[] {
  return Array.isArray(fields.distinct) ? fields.distinct : [];
}
