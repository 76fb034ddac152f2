import { expect, test } from 'vitest';
import { groupBy } from '../../../shared/base/group-by.ts';
import type { Language } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { type MotionResult, NO_RESULT } from '../../../shared/domain/voting/result.ts';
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

async function printed(record: MeetingRecord, versionFormat = 4): Promise<string | undefined> {
  const text = await exportedText('readable', record, { versionFormat });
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

test('a version published by 0.5.0 reads as it did', async () => {
  expect(await printed(minuted(...linesOf('Buy|Motion carried', COUNTED)), 3)).toBe(
    `Buy|${WHOLE}|Motion carried`,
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
      JSON.stringify([text, outcomeOf(attrs.result), attrs.result?.count, attrs.mover !== null]),
    );
  for (const [language, cases] of groupBy(CASES, (one) => one[2])) {
    const lines = [null, 'ann'].flatMap((mover) =>
      cases.flatMap(([text, result], i) => linesOf(text, result, `${mover}${i}`, mover)),
    );
    const record = withMeta({ ...minuted(...lines), people: [person('ann', 'Ann Lee')] }, { language });
    const { bytes } = await exported(format, record);
    const read = await importDocument(`a.${format === 'readable' ? 'md' : format}`, bytes);
    expect(votes(read.record)).toEqual(votes(record));
  }
});
