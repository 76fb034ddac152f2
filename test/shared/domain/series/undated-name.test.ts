import { expect, test } from 'vitest';
import { addDays, formatDate } from '../../../../shared/domain/calendar/zones.ts';
import { undatedName } from '../../../../shared/domain/series/undated-name.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { loadTranslator } from '../../../../shared/i18n/load-translator.ts';

test.each([
  ['Committee Meeting, 2020-02-25 to 27', 'Committee Meeting'],
  ['2020-02-25: Committee Meeting', 'Committee Meeting'],
  ['Committee Meeting (2020-02-25/27)', 'Committee Meeting'],
  ['Plenary, 2020-03-30 to 2020-04-02, Phoenix', 'Plenary, Phoenix'],
  ['Plenary of 10–12 March 2026', 'Plenary'],
  ['Plenary, 30 March to 2 April', 'Plenary'],
  ['Plenary - March 10th to 12th, 2026', 'Plenary'],
  ['Plenary March 2026 in Phoenix', 'Plenary in Phoenix'],
  ['Vorstand vom 10. bis 12. März 2026', 'Vorstand'],
  ['Vorstand am 10.03.2026', 'Vorstand'],
  ['Conseil du 1er au 3 août', 'Conseil'],
  ['Conseil d’avril 2026', 'Conseil'],
  ['Junta del 10 al 12 de marzo de 2026', 'Junta'],
  ['Junta de marzo de 2026', 'Junta'],
])('the next of "%s" is called "%s"', (name, next) => {
  expect(undatedName(name)).toBe(next);
});

test.each([
  'Platform leads, winter review',
  'The 102nd meeting',
  'Marching orders',
  'Marketing 2026',
  'Top 3 decisions',
  'Les 3 maisons',
  'Goals for 2030',
  '2020-02-25',
  '',
])('"%s" has no date to lose', (name) => {
  expect(undatedName(name)).toBe(name);
});

test.each([
  ['en', 'en-GB', 'Meeting'],
  ['en', 'en-US', 'Meeting'],
  ['de', 'de', 'Meeting'],
  ['fr', 'fr', 'Réunion'],
  ['es', 'es', 'Reunión'],
] as const)('the default title in %s (%s) is "%s" without its date', async (language, locale, name) => {
  const { format } = await loadTranslator(language);
  for (let day = 0; day < 365; day++) {
    const date = formatDate(addDays('2027-01-01' as CalendarDate, day), 'long', locale);
    expect(undatedName(format('library.defaultTitle', { date }))).toBe(name);
  }
});
