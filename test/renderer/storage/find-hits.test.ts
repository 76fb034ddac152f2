import fc from 'fast-check';
import { expect, test } from 'vitest';
import { findHits } from '../../../renderer/storage/search/find-hits.ts';
import { createPassageIndex } from '../../../renderer/storage/search/passage-index.ts';
import { editDistance } from '../../../shared/base/edit-distance.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { searchWords } from '../../../shared/domain/search/search-words.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';

const TODAY = '2026-03-10' as CalendarDate;
const MEETING = { id: 'm' as MeetingId, title: '', series: '', firstDay: null, live: false };
const NOWHERE = {
  item: null,
  proposal: null,
  title: '',
  date: null,
  people: [],
  tickets: [],
  outcome: '' as const,
};
const anyText = fc.oneof(
  fc.string({ unit: 'grapheme', maxLength: 60 }),
  fc.string({ unit: 'binary', maxLength: 60 }),
  fc
    .array(fc.constantFrom('Straße', 'ARCH-118', '東京都', 'क्या', 'ไทย', 'naïve', 'a', '"', '\n', '🦊'), {
      maxLength: 12,
    })
    .map((parts) => parts.join(' ')),
);

test('whatever was written is found by its own words, alone and as they stand together', () => {
  fc.assert(
    fc.property(anyText, fc.nat(), fc.integer({ min: 1, max: 4 }), (text, start, count) => {
      const words = searchWords(text);
      if (words.length === 0) return;
      const index = createPassageIndex();
      index.put(MEETING, [{ ...NOWHERE, kind: 'minutes', text }]);
      const first = words[start % words.length];
      const last = words[Math.min(words.length - 1, (start % words.length) + count)];
      if (!first || !last) return;
      // What stands in quotes ends with the next one.
      const said = text.slice(first.from, last.to).replaceAll('"', ' ');
      const answer = findHits(index, { words: `"${said}"`, limit: 5 }, TODAY);
      expect(answer).toMatchObject({ total: 1, match: 'all' });
      for (const [from, to] of answer.meetings[0]?.hits[0]?.excerpt.marks ?? [])
        expect(from).toBeLessThan(to);
    }),
    { numRuns: 500 },
  );
});

test('any question has an answer', () => {
  const index = createPassageIndex();
  index.put(MEETING, [{ ...NOWHERE, kind: 'minutes', text: 'Scans are kept as TIFF' }]);
  fc.assert(fc.property(anyText, (words) => void findHits(index, { words, limit: 5 }, TODAY)));
});

test('a long line is shown around what was asked for', () => {
  const index = createPassageIndex();
  const text = `${'before it '.repeat(60)}the needle ${'and after '.repeat(60)}`;
  index.put(MEETING, [{ ...NOWHERE, kind: 'minutes', text }]);
  const excerpt = findHits(index, { words: 'needle', limit: 5 }, TODAY).meetings[0]?.hits[0]?.excerpt;
  expect(excerpt?.text).toMatch(/^… .*the needle.* …$/);
  expect(excerpt?.text.length).toBeLessThan(240);
  expect(excerpt?.marks.map(([from, to]) => excerpt.text.slice(from, to))).toEqual(['needle']);
});

test('a slip is a letter too many, too few, another, or two that changed places', () => {
  for (const slip of ['budgett', 'budgt', 'bidget', 'bugdet'])
    expect(editDistance('budget', slip, 1)).toBe(1);
  for (const other of ['gadget', 'bugedt', 'bud']) expect(editDistance('budget', other, 1)).toBe(2);
});

test('what is written in for hours is found as it is now, and the others as before', () => {
  const index = createPassageIndex();
  const say = (id: string, text: string) =>
    index.put({ ...MEETING, id: id as MeetingId }, [{ ...NOWHERE, kind: 'minutes', text }]);
  const count = (words: string) => {
    const { total, match } = findHits(index, { words, limit: 5 }, TODAY);
    return match === 'all' ? total : 0;
  };
  say('other', 'the roof stays');
  for (let draft = 0; draft < 40; draft += 1) {
    say('live', `the draft${draft}x grows`);
    expect([count('the'), count(`draft${draft}x`), count(`draft${draft - 1}x`), count('roof')]).toEqual([
      2, 1, 0, 1,
    ]);
  }
  index.remove('live' as MeetingId);
  expect([count('the'), count('grows')]).toEqual([1, 0]);
});

/** The texts that match as asked, best first, with their marks in brackets. */
function marked(words: string, ...texts: string[]) {
  const index = createPassageIndex();
  index.put(
    MEETING,
    texts.map((text) => ({ ...NOWHERE, kind: 'minutes', text })),
  );
  const { meetings, match } = findHits(index, { words, limit: 9 }, TODAY);
  return (match === 'all' ? (meetings[0]?.hits ?? []) : []).map(({ excerpt: { text, marks } }) =>
    marks.reduceRight(
      (line, [from, to]) => `${line.slice(0, from)}[${line.slice(from, to)}]${line.slice(to)}`,
      text,
    ),
  );
}

test.each([
  ['budget', 'Das Marketing[budget] steht'],
  ['budget', 'Straßenbau[budget]planung'],
  ['budget', 'Bu\u0308ro[budget]'],
  ['plan budget', 'Jahres[budget]rahmen[plan]'],
  ['amt', 'Finanz[amt]'],
  ['2026', 'FY[2026]'],
  ['예산', '마케팅[예산]을 승인'],
  ['예산', '마케팅[예산]을'.normalize('NFD')],
  ['돈', '[돈을] 아끼다'],
  ['ميزانية', 'ناقشنا [والميزانية]'],
  ['الميزانية', '[للميزانية]'],
  ['ميزانيه', '[بالمِيزانـــية]'],
  ['תקציב', '[והתקציב]'],
])('%s is found in %s', (words, expected) => {
  expect(marked(words, expected.replace(/[[\]]/g, ''))).toEqual([expected]);
});

test.each([
  ['art', 'start the department'],
  ['it', 'credit'],
  ['2026', '12026'],
  ['"budget"', 'Marketingbudget'],
  ['ARCH-118', 'research 118'],
])('%s is not found in %s', (words, text) => {
  expect(marked(words, text)).toEqual([]);
});

test('the word itself comes first, then words that begin with it, then compounds', () => {
  expect(marked('budget', 'Werbebudget', 'Budgetplan', 'Budget')).toEqual([
    '[Budget]',
    '[Budgetplan]',
    'Werbe[budget]',
  ]);
});
