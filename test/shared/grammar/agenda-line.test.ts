import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readAgendaLine } from '../../../shared/grammar/agenda-line.ts';

const ALL = { accepts: () => true, isReviewed: true, shorthand: (line: string) => line };

test('each field has the span that it came from', () => {
  const { source, spans, title } = readAgendaLine('3.  9:30 Roof (Ann Lee, 5 min) #R-1', ALL);
  expect(title).toBe('Roof');
  expect(
    Object.fromEntries(spans.map(({ field, from, to }) => [field, source.slice(from, to).trim()])),
  ).toEqual({
    number: '3.',
    time: '9:30',
    duration: '5 min',
    presenters: '(Ann Lee, 5 min)',
    shorthand: '#R-1',
  });
});

test('a title loses no letter or digit that is in no span', () => {
  const pieces =
    '1.|a)|TOP 2|9:30|9.30|-|–|(|)|[|]|,|:|5 min|1h|15|Ann Lee|Roof|break|#R-1|at|to|(cancelled)|1/2'.split(
      '|',
    );
  const lines = fc.array(fc.tuple(fc.constantFrom(...pieces), fc.constantFrom(' ', ' ', '')), {
    maxLength: 9,
  });
  const letters = (text: string): string => text.replace(/[^\p{L}\d]/gu, '');
  fc.assert(
    fc.property(lines, (parts) => {
      const { source, spans, title } = readAgendaLine(parts.flat().join(''), ALL);
      const outside = [...source].filter((_, at) => !spans.some(({ from, to }) => from <= at && at < to));
      expect(letters(title)).toBe(letters(outside.join('')));
    }),
    { numRuns: 1000 },
  );
});
