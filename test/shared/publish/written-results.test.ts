import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { findContradictions } from '../../../renderer/features/publish/find-contradictions.ts';
import { DecisionVote } from '../../../renderer/features/series/decisions.tsx';
import type { Language } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { registerLines } from '../../../shared/domain/registers/register-lines.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { parseCount } from '../../../shared/domain/voting/record-vote.ts';
import { figuresOf, type MotionResult, NO_RESULT } from '../../../shared/domain/voting/result.ts';
import { outcomeOf } from '../../../shared/domain/voting/tally.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { importDocument } from '../import/documents.ts';
import { exported, exportedText, minuted, withMeta } from './export-samples.ts';
import { motion, para, person } from './sample-record.ts';

type Recorded = Partial<MotionResult>;

const COUNTED: Recorded = { count: { yes: 4, no: 1, abstain: 0 }, present: 5 };
const CARRIED: Recorded = { declared: 'carried' };
const WHOLE = '**Carried: 4 for, 1 against, 0 abstentions**';

/** Lines are divided by `|`. Words in bold are those of the minutes, and a line after `+` is added by the export. */
const CASES: readonly (readonly [string, Recorded, Language])[] = [
  ['Buy a van, **carried 4-1 (Bob against)**', COUNTED, 'en'],
  ['Buy a van|**Motion carried**', CARRIED, 'en'],
  ['Buy a van|**Carried**', CARRIED, 'en'],
  [
    'Buy a van|It is old. It is red. It is dear. It runs.|**The motion carried 4-1.** Bob left.',
    COUNTED,
    'en',
  ],
  ['Buy a van|+**4 for, 1 against, 0 abstentions**|**Motion carried**', COUNTED, 'en'],
  [
    'Buy a van|+**4 for, 1 against, no abstentions recorded**|**Motion carried**',
    { ...COUNTED, present: 9 },
    'en',
  ],
  ['Buy a van|+**Unanimous**|**Motion carried**', { count: 'unanimous' }, 'en'],
  ['Buy a van **4-1-0**|+**Carried**', COUNTED, 'en'],
  ['Buy a van|**The motion failed 2-2.**', { count: { yes: 2, no: 2, abstain: 0 } }, 'en'],
  ['Buy a van|**Ann withdrew the motion.**', { declared: 'withdrawn' }, 'en'],
  ['Bus kaufen, **angenommen 4:1 (Bob dagegen)**', COUNTED, 'de'],
  ['Bus kaufen|+**4 Ja-Stimmen, 1 Nein-Stimme, 0 Enthaltungen**|**Antrag angenommen**', COUNTED, 'de'],
  ['Acheter un bus|**Motion adoptée à l’unanimité.**', { count: 'unanimous' }, 'fr'],
  ['Acheter un bus|+**4 voix pour, 1 contre, 0 abstention**|**Motion adoptée**', COUNTED, 'fr'],
  ['Comprar un bus, **aprobada 4-1 (Bob en contra)**', COUNTED, 'es'],
  ['Comprar un bus|**Moción rechazada**', { declared: 'lost' }, 'es'],
];

function linesOf(text: string, result: Recorded, id = 'm', mover: string | null = null): RichBlock[] {
  const [wording = '', ...below] = text.replace(/\|\+[^|]*|\*/g, '').split('|');
  const attrs = { result: { ...NO_RESULT, ...result }, mover: mover as never };
  return [motion(id, wording, attrs), ...below.map((line) => para(line))];
}

async function printed(record: MeetingRecord): Promise<string | undefined> {
  const text = await exportedText('readable', record);
  return text
    .split('M1** ')[1]
    ?.trim()
    .replace(/\s*\n+/g, '|');
}

test.each(CASES)('%j states its result once', async (text, result, language) => {
  expect(await printed(withMeta(minuted(...linesOf(text, result)), { language }))).toBe(
    text.replace('+', ''),
  );
});

test.each([
  'Motion lost',
  'Carried 3-2',
  'Carried unanimously',
  'The amendment carried 4-1',
  'Ann moved to sell the cart.|Carried 4-1',
])('%j does not stand in for the recorded result', async (text) => {
  expect(await printed(minuted(...linesOf(`Buy a van|${text}`, COUNTED)))).toBe(`Buy a van|${WHOLE}|${text}`);
});

test('words that are struck out state no result', async () => {
  const content = [{ type: 'text', text: 'Carried 4-1', marks: [{ type: 'strike' }] }] as const;
  expect(await printed(minuted(...linesOf('Buy', COUNTED), { type: 'paragraph', content }))).toContain(WHOLE);
});

test('the majority that was needed is still printed', async () => {
  const rules = { ...NO_RESULT.rules, threshold: 'two-thirds' } as const;
  expect(await printed(minuted(...linesOf('Buy, carried 4-1', { ...COUNTED, rules })))).toMatch(
    /^Buy, \*\*carried 4-1\*\*\|_?\(.*two thirds/,
  );
});

test.each(['Buy, carried 4-1 (Bob against)', 'Buy|Motion carried 4-1'])(
  'a list of decisions has the result of %j once, and its CSV the whole vote',
  async (text) => {
    const record = minuted(...linesOf(text, COUNTED));
    expect((await exportedText('readable', record, { what: 'decisions' })).match(/carried/gi)).toHaveLength(
      1,
    );
    expect(await exportedText('csv', record, { what: 'decisions' })).toContain('"Carried: 4 for, 1 against');
  },
);

test.each(['readable', 'docx', 'pdf'] as const)('results in bold come back from %s', async (format) => {
  const votes = (record: MeetingRecord): unknown =>
    collectRegisters(record).motions.map(({ motion: { attrs }, text }) =>
      JSON.stringify([
        text,
        outcomeOf(attrs.result),
        figuresOf(attrs.result?.count ?? null),
        attrs.mover !== null,
      ]),
    );
  for (const [language, cases] of Map.groupBy(CASES, (one) => one[2])) {
    const lines = [null, 'ann'].flatMap((mover) =>
      cases.flatMap(([text, result], i) => linesOf(text, result, `${mover}${i}`, mover)),
    );
    const record = withMeta({ ...minuted(...lines), people: [person('ann', 'Ann Lee')] }, { language });
    const { bytes } = await exported(format, record);
    const read = await importDocument(`a.${format === 'readable' ? 'md' : format}`, bytes);
    expect(votes(read.record)).toEqual(votes(record));
  }
});

const contradictions = (...lines: RichBlock[]): string[] =>
  findContradictions(minuted(...lines)).map(({ text }) => text);

test.each([
  ['Buy a van, carried 4-1 (Bob against)', '4-1', '2-3', 'carried 4-1 (Bob against)'],
  ['Raise rent. Defeated 1-4 (Ann in favour)', '1-4', '4-1', 'Defeated 1-4 (Ann in favour)'],
  ['Buy a cap|Motion carried.', '4-1', '1-4', 'Motion carried.'],
  ['Plant a hedge, carried with one abstention', '4-0-1', '3-0-2', 'carried with one abstention'],
  ['Buy|Carried with two against', '3-2', '4-1', 'Carried with two against'],
  ['Buy|Carried (Bob against)', '4-1', '5-0', 'Carried (Bob against)'],
  ['Buy|Carried. Nobody against.', '5-0', '0-5', 'Carried.'],
  ['Buy|Carried 3-1 (Bob abstained)', '3-1-1', '4-0-1', 'Carried 3-1 (Bob abstained)'],
  ['Buy|Carried 3-1', '3-1-1', 'unanimous', 'Carried 3-1'],
  ['Buy|Carried 3-1-0', '3-1', '3-1-1', 'Carried 3-1-0'],
  ['Buy|Defeated 4-1', '1-4', '2-3', 'Defeated 4-1'],
  ['Buy|Carried unanimously', '4-0-1', '4-1', 'Carried unanimously'],
  ['Buy|Rejected unanimously', '0-5', '1-4', 'Rejected unanimously'],
  ['Kaufen|Angenommen bei einer Enthaltung', '4-0-1', '5-0', 'Angenommen bei einer Enthaltung'],
  ['Acheter|Adoptée avec deux voix contre', '3-2', '4-1', 'Adoptée avec deux voix contre'],
  ['Comprar|Aprobada con una abstención', '4-0-1', '3-0-2', 'Aprobada con una abstención'],
])('%j fits %s, but with %s is a contradiction and not bold', async (text, right, wrong, quoted) => {
  expect(contradictions(...linesOf(text, { count: parseCount(right) }))).toEqual([]);
  const lines = linesOf(text, { count: parseCount(wrong) });
  expect(contradictions(...lines)).toEqual([expect.stringContaining(`“${quoted}”`)]);
  const bold = (await printed(withMeta(minuted(...lines), { language: 'en' })))?.match(/\*\*.*?\*\*/g);
  expect(bold).toEqual([expect.stringMatching(/^\*\*(?:Carried|Lost)(?:: \d| unanimously)/)]);
});

test('words that agree, are struck out or tell of another vote are no contradiction', () => {
  const content = [{ type: 'text', text: 'Lost 1-4', marks: [{ type: 'strike' }] }] as const;
  expect([
    ...CASES.flatMap(([text, result]) => contradictions(...linesOf(text, result))),
    ...contradictions(...linesOf('Buy', COUNTED), { type: 'paragraph', content }),
    ...[
      'The amendment failed 1-4',
      'Ann moved to sell the cart.|Lost 1-4',
      'We need 2 for the hall.',
    ].flatMap((text) => contradictions(...linesOf(`Buy|${text}`, COUNTED))),
  ]).toEqual([]);
});

test.each([
  ['Acheter un bus, adoptée 4-1 (Bob contre)', 'M1'],
  ['Buy, carried (Bob against)', 'M1 · 4 for, 1 against, 0 abstentions'],
  ['Buy, carried 3-2', 'M1 · Carried: 4 for, 1 against, 0 abstentions'],
])('below the decision %j, a series shows %j', (text, shown) => {
  const rows = registerLines(minuted(...linesOf(text, COUNTED))).decisions.map((line) =>
    renderToStaticMarkup(createElement(DecisionVote, { line, people: [] })).replace(/<.*?>/g, ''),
  );
  expect(rows).toEqual([shown]);
});
