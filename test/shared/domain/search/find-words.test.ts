import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createFinder, type FindQuery } from '../../../../shared/domain/search/find-words.ts';

const ANY = { matchCase: false, wholeWord: false, matchAccents: false };

function found(line: string, words: string, options: Partial<FindQuery> = {}): readonly string[] {
  const find = createFinder({ ...ANY, ...options, words });
  return find ? find(line).map(({ from, to }) => line.slice(from, to)) : [];
}

describe('finding words', () => {
  test('without regard to case and accents, unless asked', () => {
    expect(found('Zürich, zurich, ZU\u0308RICH', 'zurich')).toEqual(['Zürich', 'zurich', 'ZU\u0308RICH']);
    expect(found('Zürich, zurich', 'Zürich', { matchAccents: true })).toEqual(['Zürich']);
    expect(found('Zürich, zurich', 'Zurich', { matchCase: true })).toEqual(['Zürich']);
    expect(found('Straße', 'strasse')).toEqual(['Straße']);
  });

  test('inside longer words, by whole letters and syllables', () => {
    expect(found('Marketingbudget', 'budget')).toEqual(['budget']);
    expect(found('Straße', 'stras')).toEqual(['Straß']);
    expect(found('마케팅예산을', '예산')).toEqual(['예산']);
    expect(found('예산 회사', '사')).toEqual(['사']);
    expect(found('والمِيزانـــية', 'ميزانيه')).toEqual(['مِيزانـــية']);
    expect(found('ΚΟΣΤΟΣ', 'κόστος')).toEqual(['ΚΟΣΤΟΣ']);
  });

  test('as whole words', () => {
    expect(found('late, later, too late', 'late', { wholeWord: true })).toEqual(['late', 'late']);
    expect(found('été étés', 'ete', { wholeWord: true })).toEqual(['été']);
  });

  test('a space is any space; nothing is found for nothing', () => {
    expect(found('10\u00a0min', '10 min')).toEqual(['10\u00a0min']);
    expect(createFinder({ ...ANY, words: '  ' })).toBeNull();
  });

  test('a typed apostrophe, quotation mark or hyphen finds the typographic one, unless it is all that is looked for', () => {
    expect(found('O’Dea said “no” to 9–5…', `o'dea said "no" to 9-5...`)).toHaveLength(1);
    expect(found('a-b – c', '–')).toEqual(['–']);
  });

  test('a whole word is no part of a number, and an accent is the same however it is stored', () => {
    expect(found('15, 1.15, 15,000, 15 000', '15', { wholeWord: true })).toEqual(['15']);
    expect(found('Zu\u0308rich', 'Zürich', { matchAccents: true })).toEqual(['Zu\u0308rich']);
  });

  test('what was cut from a line is found in it', () => {
    const signs = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 12 });
    fc.assert(
      fc.property(signs, signs, signs, (before, words, after) => {
        fc.pre(words.trim() !== '');
        const exact = { matchCase: true, matchAccents: true };
        expect(found(before + words + after, words, exact).length).toBeGreaterThan(0);
        expect(found(before + words + after, words).length).toBeGreaterThan(0);
      }),
    );
  });
});
