import type { Fields } from '../../flatten.ts';
import type { Run } from '../../runs.ts';
import type { Char, Line } from '../model.ts';

/** A line as it should be after an edit, with what is known about where its parts come from. */
export interface Draft {
  fields: Fields;
  readonly runs: readonly Run[];
  /** The line that it was. */
  origin: Line | null;
  /** By offset, the characters that exist already; `null` when its text is exactly that of `origin`. */
  kept: (Char | undefined)[] | null;
  /** Of two lines that change places, this is the one to move. */
  moved: boolean;
}

export function keptDraft(line: Line, fields: Fields = line.fields): Draft {
  return { fields, runs: line.spans, origin: line, kept: null, moved: false };
}

export function newDraft(fields: Fields, runs: readonly Run[]): Draft {
  return { fields, runs, origin: null, kept: [], moved: false };
}

/** The maximal ranges of offsets below `length` for which `test` holds. */
export function rangesWhere(length: number, test: (offset: number) => boolean): [from: number, to: number][] {
  const ranges: [number, number][] = [];
  for (let at = 0; at < length; at += 1) {
    if (!test(at)) continue;
    const last = ranges.at(-1);
    if (last?.[1] === at) last[1] += 1;
    else ranges.push([at, at + 1]);
  }
  return ranges;
}
