// Validates the stored answers to Publish's question about a passage that may be secret: Print or Leave out.

import * as v from 'valibot';
import { DOUBT_KINDS, type PlacedAnswer } from './answers.ts';

const MOST_ANSWERS = 20_000;
const offset = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

export const answersSchema = v.pipe(
  v.array(
    v.object({
      kind: v.picklist(DOUBT_KINDS),
      place: v.string(),
      length: offset,
      range: v.exactOptional(v.tuple([offset, offset])),
      print: v.boolean(),
    }),
  ),
  v.maxLength(MOST_ANSWERS),
);

/** Answers that cannot be read count as not given. */
export function readPlacedAnswers(value: unknown): readonly PlacedAnswer[] {
  return value === undefined ? [] : v.parse(v.fallback(answersSchema, []), value);
}
