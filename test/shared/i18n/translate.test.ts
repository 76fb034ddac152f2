import { afterEach, expect, test } from 'vitest';
import { loadTranslator, matchLanguage } from '../../../shared/i18n/load-translator.ts';
import { ENGLISH, message, UserError } from '../../../shared/i18n/message.ts';
import { errorText, formatList, setTranslator, t } from '../../../shared/i18n/translate.ts';

afterEach(() => setTranslator(ENGLISH));

test.each([
  [['de-AT', 'en'], 'de'],
  [['it-IT', 'fr-CH', 'de'], 'fr'],
  [['es_MX'], 'es'],
  [['en-US', 'de'], 'en'],
  [['C'], 'en'],
  [[], 'en'],
])('the locales %j get %s', (locales, language) => {
  expect(matchLanguage(locales)).toBe(language);
});

test.each([
  ['en', '0 items, 1 item and 12,000 items'],
  ['de', '0 Punkte, 1 Punkt und 12.000 Punkte'],
  ['fr', '0 point, 1 point et 12\u202f000 points'],
  ['es', '0 puntos, 1 punto y 12.000 puntos'],
] as const)('plurals, numbers and lists in %s', async (language, text) => {
  setTranslator(await loadTranslator(language));
  expect(formatList([0, 1, 12_000].map((count) => t('common.itemCount', { count })))).toBe(text);
});

test('a value stays text, in the pseudo-locale too', async () => {
  const name = "<b>{name}</b> '#' $&";
  expect(t('common.removeNamed', { name })).toBe(`Remove ${name}`);
  setTranslator(await loadTranslator('en-XA'));
  expect(t('common.removeNamed', { name })).toBe(`Ŕééḿööṽéé ${name}`);
});

test('an error is English in logs and translated on screen', async () => {
  setTranslator(await loadTranslator('de'));
  const error = new UserError(message('common.nothingFound'));
  expect([error.message, errorText(error)]).toEqual(['Nothing found', 'Keine Treffer']);
  expect(errorText(new Error('EIO'))).toBe('EIO');
});
