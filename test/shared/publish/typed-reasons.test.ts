// Reasons for absence that stand in a text, and not beside a person, leave only on request.

import { describe, expect, test } from 'vitest';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { allItems, importText } from '../import/import-fixture.ts';
import { exportedText, minuted } from './export-samples.ts';

const line = (text: string): RichBlock => ({ type: 'paragraph', content: [{ type: 'text', text }] });
const list = (...texts: string[]): RichBlock => ({
  type: 'bulletList',
  content: texts.map((text) => ({ type: 'listItem', content: [line(text)] })),
});

function printed(blocks: readonly RichBlock[], absenceReasons = false) {
  const options = { ...defaultPublishOptions('minutes', 0 as Instant), absenceReasons };
  const { record, leftOut } = redact(minuted(...blocks), options);
  const lines = allItems(record).flatMap(({ minutes }) =>
    minutes.content.flatMap((block) =>
      block.type === 'bulletList' ? block.content.map((entry) => plainText(entry)) : plainText(block),
    ),
  );
  return { lines: lines.filter(Boolean), isCounted: leftOut.some((words) => words.includes('passage')) };
}

describe('a reason for absence in the minutes', () => {
  test.each([
    ['Apologies: Dina Fox (divorce hearing)', 'Apologies: Dina Fox […]'],
    [
      'Apologies: Eva Roth - in rehab, Tom Hall, off sick, Bo Ek.',
      'Apologies: Eva Roth […], Tom Hall […], Bo Ek.',
    ],
    ['Absent: Jon Park due to his divorce; Kim Wu is in hospital', 'Absent: Jon Park […]; Kim Wu […]'],
    ['Absent: Lars Holm, Cancer Treatment', 'Absent: Lars Holm […]'],
    ['Apologies: Dr. Jan van der Berg—ill. We began.', 'Apologies: Dr. Jan van der Berg […]. We began.'],
    ['Apologies from Dina Fox (ill) were accepted.', 'Apologies from Dina Fox […] were accepted.'],
    ['Mia Holt sent apologies (miscarriage).', 'Mia Holt sent apologies […].'],
    ['Mia Holt was absent because of a funeral. We began.', 'Mia Holt was absent […]. We began.'],
    ['Entschuldigt: Anna Hartung, Scheidungstermin, Bo Ek', 'Entschuldigt: Anna Hartung […], Bo Ek'],
    ['Excusés : Léa Roux (congé maladie) et Luc Petit', 'Excusés : Léa Roux […] et Luc Petit'],
    ['Ausentes: María de la Cruz, de baja; Luis Gil de baja', 'Ausentes: María de la Cruz […]; Luis Gil […]'],
    ['Tom sent his apologies as his mother has died. We began.', 'Tom sent his apologies […]. We began.'],
    ['Sadly Tom has sent apologies, he is in court', 'Sadly Tom has sent apologies […]'],
    ['Apologies from Tom as his mother has died.', 'Apologies from Tom […].'],
  ])('is left out of "%s", unless it is asked for', (typed, shown) => {
    expect(printed([line(typed)]).lines).toEqual([shown]);
    expect(printed([line(typed)], true)).toEqual({ lines: [typed], isCounted: false });
  });

  test('is left out of the lines and the list below the label, and counted as left out', () => {
    const entries = ['Dina Fox (divorce)', 'Eva Roth – rehab', 'Tom Hall, off sick', 'Bo Ek'];
    const after = ['Ann Lee welcomed everybody.', 'Cy Orr (Acme)'];
    for (const below of [[list(...entries)], entries.map(line)])
      expect(printed([line('Apologies:'), ...below, ...after.map(line)])).toEqual({
        lines: ['Apologies:', 'Dina Fox […]', 'Eva Roth […]', 'Tom Hall […]', 'Bo Ek', ...after],
        isCounted: true,
      });
  });

  test.each([
    'Apologies: Dina Fox, Tom and Jan van der Berg.',
    'Apologies: Dina Fox (chair)',
    'Tom sent his apologies. We began.',
    'Tom sent apologies for absence.',
    'Nobody sent apologies this month.',
    'Apologies: none received (all present)',
    'Apologies: The projector was broken, so we began late.',
    'Apologies from Dina Fox for the late report.',
    'What is absent: Insurance for the hall.',
    'Dina Fox was absent from Oak Lane meetings in May.',
    'Funding was absent because the grant ended.',
    'Dina Fox (Acme) presented the budget, which was approved.',
  ])('is not seen in "%s"', (typed) => {
    expect(printed([line(typed)])).toEqual({ lines: [typed], isCounted: false });
  });
});

test.each([
  ['Apologies: Jon Park (ZZivf), Eva Roth - in ZZ, Tom Hall, off sick with ZZ', 'Jon Park,Eva Roth,Tom Hall'],
  ['Apologies: Jon Park due to his ZZ; Eva Roth, on ZZ; Kim Wu is in ZZ', 'Jon Park,Eva Roth,Kim Wu'],
  ['Absent: Lars Holm, Zzcancer Treatment', 'Lars Holm'],
])('an import keeps the reasons in "%s" with their people', async (roll, names) => {
  const present = 'Present: Ada Berg, Sam Lee (left at 7 for zzdialysis)';
  const { record } = importText('m.md', `# Trustees\n\n${present}\n\n${roll}\n\n## Roof\n\nTiles.\n`);
  expect(record.people.flatMap(({ kind, name }) => (kind === 'absent' ? name : [])).join()).toBe(names);
  const text = await exportedText('html', record);
  expect(text).toContain('left at 7');
  expect(text).not.toMatch(/\bzz/i);
  const asked = await exportedText('html', record, { absenceReasons: true });
  expect(asked.match(/\bzz/gi)?.length).toBeGreaterThan(names.split(',').length);
});
