// The types of doubts and their answers. A *doubt* is a passage that may be secret, and its answer is Print or Leave out.
// publish/doubts/screen.ts explains the model.

import { linesIn, type Range } from './lines.ts';

export const DOUBT_KINDS = ['code', 'reason', 'quote', 'title', 'late', 'unread', 'moved'] as const;
export type DoubtKind = (typeof DOUBT_KINDS)[number];

export interface Doubt {
  readonly kind: DoubtKind;
  /** The words of the whole line. */
  readonly line: string;
  readonly ranges: readonly Range[];
  /** The id of the item or other entity in which the line stands first, or ''. */
  readonly owner: string;
  /** `null` while it is open. */
  readonly print: boolean | null;
}

/** An answer as it is held in memory. It applies to every line with these words. Nothing stores this form but a device's caches. */
export interface Answer {
  readonly kind: DoubtKind;
  readonly line: string;
  /** Without it, the answer is for whatever of its kind is found in the line. */
  readonly range?: Range;
  readonly print: boolean;
  /** Nobody has answered yet, but only the document can find this doubt. A file or a version stores it as Leave out. */
  readonly isOpen?: true;
}

/** An answer in a file or a published version. It names its line by its place, and is dropped if that line has another length. */
export interface PlacedAnswer extends Omit<Answer, 'line' | 'isOpen'> {
  readonly place: string;
  readonly length: number;
}

export function answersTo({ kind, line, ranges }: Doubt, print: boolean): readonly Answer[] {
  return ranges.map((range) => ({ kind, line, range, print }));
}

/** Each once, and as a part of a record. */
export function asAnswers(answers: readonly Answer[]): { readonly answers?: readonly Answer[] } {
  const keyed = answers.map(
    (each) => [`${each.kind} ${each.print} ${each.range} ${each.line}`, each] as const,
  );
  return answers.length > 0 ? { answers: [...new Map(keyed).values()] } : {};
}

/** Where `first` has an answer of the same kind for the same words, it replaces that of `rest`. */
export function overlay(first: readonly Answer[] = [], rest: readonly Answer[] = []): readonly Answer[] {
  const isReplaced = ({ kind, line, range }: Answer): boolean =>
    first.some(
      (each) =>
        each.kind === kind && each.line === line && (!range || `${each.range ?? range}` === `${range}`),
    );
  return [...first, ...rest.filter((each) => !isReplaced(each))];
}

/** Leaves out the answers for lines that `value` lacks. */
export function placeAnswers(value: unknown, answers: readonly Answer[] = []): readonly PlacedAnswer[] {
  if (answers.length === 0) return [];
  const byWords = Map.groupBy(linesIn(value), ({ text }) => text);
  return answers.flatMap(({ kind, line, range, print }) =>
    (byWords.get(line) ?? [])
      .map(({ place }) => place)
      .sort()
      .map((place) => ({ kind, place, length: line.length, ...(range && { range }), print })),
  );
}

export function unplaceAnswers(value: unknown, placed: readonly PlacedAnswer[] = []): readonly Answer[] {
  if (placed.length === 0) return [];
  const byPlace = new Map(linesIn(value).map(({ place, text }) => [place, text]));
  const answers = placed.flatMap(({ place, length, ...answer }) => {
    const line = byPlace.get(place);
    return line?.length === length && (answer.range?.[1] ?? 0) <= length ? { ...answer, line } : [];
  });
  return asAnswers(answers).answers ?? [];
}
