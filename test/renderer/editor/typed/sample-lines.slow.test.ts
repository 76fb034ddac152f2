// @vitest-environment happy-dom
// Forty invented lines in the forms of real minutes, with model-labelled results.

import { expect, test } from 'vitest';
import samples from '../../../fixtures/typed-lines.json' with { type: 'json' };
import { threeWays } from './three-ways.ts';

interface Expected {
  kind: string;
  assignees?: string[];
  due?: string | null;
  outcome?: string | null;
  counts?: string | object | null;
  keeps: string;
}

function fieldsOf({ kind, assignees = [], due, outcome, counts }: Expected): string {
  const figures = counts && typeof counts === 'object' ? Object.values(counts).join('-') : counts;
  return [kind !== 'text' && kind, assignees.join('+'), due, outcome, figures].filter(Boolean).join(' ');
}

test.each(samples.cases)('$text, typed, pasted and imported', async ({ text, expected }) => {
  for (const { fields, words } of await threeWays(
    { names: samples.attendees, date: samples.meetingDate },
    text,
  )) {
    // The samples do not say who moved or seconded.
    expect(fields.replace(/(?<=^motion.*) (?:by |\p{Lu}).*/u, '')).toBe(fieldsOf(expected));
    expect(words.toLowerCase()).toContain(expected.keeps.toLowerCase());
  }
});
