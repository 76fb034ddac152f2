import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { addDays } from '../../../../shared/domain/calendar/zones.ts';
import type { NewId } from '../../../../shared/domain/ids.ts';
import { LANGUAGES } from '../../../../shared/domain/language.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { TEMPLATE_HINTS } from '../../../../shared/domain/plan/template-hints.ts';
import { BUILT_IN_TEMPLATES, buildFromTemplate } from '../../../../shared/domain/plan/templates.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';
import { loadTranslator } from '../../../../shared/i18n/load-translator.ts';

const first = '2026-03-10' as CalendarDate;

/** Minutes of each day, as the line about the template says them. */
const LENGTHS: Readonly<Record<string, readonly number[]>> = {
  weekly: [60],
  'multi-day': [195, 190, 200],
  board: [120],
  retrospective: [90],
};

describe.each(BUILT_IN_TEMPLATES)('the template $id', (template) => {
  let made = 0;
  const newId: NewId = () => {
    made += 1;
    return `id-${made}`;
  };
  const dates = template.days.map((_, i) => addDays(first, i));
  const use = { title: 'Mine', timeZone: null, dates, template: false, createdAt: 1 as Instant };
  const record = buildFromTemplate(template, use, newId);

  test('makes a meeting that can be written and read again', () => {
    const doc = new Y.Doc();
    writeRecord(doc, record);
    expect(readRecord(doc)).toEqual(record);
    expect(record.meta).toMatchObject({ title: 'Mine', template: false });
  });

  test.each(LANGUAGES)('is written in %s, with hints that exports recognize', async (language) => {
    const { format } = await loadTranslator(language);
    const items = agendaItems(buildFromTemplate(template, use, newId, format).days);
    expect(items.at(-1)?.title).toBe(format('common.kind.close'));
    const hints = items.map(({ prep }) => plainText(prep)).filter(Boolean);
    expect(hints).not.toEqual([]);
    expect(hints.filter((hint) => !TEMPLATE_HINTS.has(hint))).toEqual([]);
  });

  test('has a start and an end on every day, nothing that overlaps, and lasts what it says', () => {
    const lengths: number[] = [];
    for (const day of record.days) {
      const plan = planDay(day, null);
      expect(plan.start).not.toBeNull();
      const items = day.blocks.flatMap((block) => block.items);
      for (const { id } of items) expect(plan.slots.get(id)).toMatchObject({ overlap: 0, gap: 0 });
      lengths.push((plan.end ?? 0) - (plan.start ?? 0));
    }
    expect(lengths).toEqual(LENGTHS[template.id]);
  });
});

test.each([
  ['en-GB', ['Any other business', 'Apologies', 'Matters arising']],
  ['en-US', []],
])('the templates have these British terms in %s: %j', async (locale, terms) => {
  const { format } = await loadTranslator('en', locale);
  const use = { title: '', timeZone: null, dates: [first], template: false, createdAt: 0 as Instant };
  const words = BUILT_IN_TEMPLATES.map((template) => [
    format(template.about),
    buildFromTemplate(template, use, () => 'id', format),
  ]);
  const found = JSON.stringify(words).match(/any other business|apologies|matters arising/gi) ?? [];
  expect([...new Set(found.map((term) => term.toLowerCase()))].sort()).toEqual(
    terms.map((term) => term.toLowerCase()),
  );
});
