import fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import { setRegion } from '../../../shared/domain/calendar/region.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import * as words from '../../../shared/grammar/date-words.ts';
import { byRegion } from '../../../shared/grammar/writing.ts';
import { isCalendarDate } from '../../../shared/text/rich-text-attrs.ts';

/** A Thursday. */
const TODAY = '2026-12-17' as CalendarDate;
const readDateWords = (typed: string, today: CalendarDate, language = 'en') =>
  words.readDateWords(typed, { today, resolve: byRegion, languages: [language] });
const findDeadline = (line: string, today: CalendarDate) => words.findDeadline(line, { today });

describe('dates in words', () => {
  test.each([
    ['16 mar', '2027-03-16'],
    ['2 Mar', '2027-03-02'],
    ['march 16', '2027-03-16'],
    ['16 march 2028', '2028-03-16'],
    ['january', '2027-01-01'],
    ['by March', '2027-03-01'],
    ['by Sept', '2027-09-01'],
    ['march 2028', '2028-03-01'],
    ['bis Mai', '2027-05-01'],
    ['by December', '2026-12-31'],
    ['by Jan', null],
    ['by Marc', null],
    ['today', '2026-12-17'],
    ['tomorrow', '2026-12-18'],
    ['fri', '2026-12-18'],
    ['friday', '2026-12-18'],
    ['next fri', '2026-12-25'],
    ['in 2 weeks', '2026-12-31'],
    ['in 3 days', '2026-12-20'],
    ['tmrw', '2026-12-18'],
    ['tonight', '2026-12-17'],
    ['yesterday', '2026-12-16'],
    ['friday at 10', '2026-12-18'],
    ['2 weeks', '2026-12-31'],
    ['by 2 weeks', null],
    ['+2w', '2026-12-31'],
    ['3d', '2026-12-20'],
    ['in a couple of days', '2026-12-19'],
    ['two weeks from now', '2026-12-31'],
    ['15 jan 28', '2028-01-15'],
    ['15-Jan', '2027-01-15'],
    ['next week', '2026-12-24'],
    ['3/4', '2027-04-03'],
    ['24.12.', '2026-12-24'],
    ['2027-01-31', '2027-01-31'],
  ])('%s', (typed, date) => {
    expect(readDateWords(typed, TODAY)).toBe(date);
  });

  test.each([
    ['de-AT', 'morgen', '2026-12-18'],
    ['de-AT', '15. März', '2027-03-15'],
    ['de-AT', '15 märz', '2027-03-15'],
    ['de-AT', 'nächsten Freitag', '2026-12-25'],
    ['de-AT', 'in 2 Wochen', '2026-12-31'],
    ['de-AT', 'next fri', '2026-12-25'],
    ['es', '15 de marzo', '2027-03-15'],
    ['fr-CA', 'demain', '2026-12-18'],
    ['it', '15 marzo', '2027-03-15'],
    ['nl', '15 maart', '2027-03-15'],
    ['pt-BR', 'amanhã', '2026-12-18'],
    ['sv', '15 mars', '2027-03-15'],
    ['de', 'fr', '2026-12-18'],
    ['de-AT', '15. Jänner', '2027-01-15'],
    ['it', 'venerdì prossimo', '2026-12-25'],
    ['nl', 'volgende week', '2026-12-24'],
    ['sv', 'nästa fredag', '2026-12-25'],
    ['de', 'offen', null],
    ['en-GB', 'morgen', null],
  ])('on a computer in %s: %s', (language, typed, date) => {
    expect(readDateWords(typed, TODAY, language)).toBe(date);
  });

  test.each(['', '5', 'done', 'in prog', 'the 16 mar or later', 'fri to mon', '10:30', 'or', 'km'])(
    '"%s" says none',
    (typed) => {
      expect(readDateWords(typed, TODAY)).toBeNull();
    },
  );

  test('whatever is typed gives a date of the calendar or nothing', () => {
    const word = fc.constantFrom(
      'next',
      'last',
      'fri',
      '31',
      'feb',
      '30',
      '/',
      '.',
      '99',
      'in',
      'weeks',
      '1e9',
      '-',
    );
    fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.array(word).map((words) => words.join(' ')),
        ),
        (typed) => {
          const date = readDateWords(typed, TODAY, 'de');
          if (date !== null) expect(isCalendarDate(date)).toBe(true);
        },
      ),
      { numRuns: 2_000 },
    );
  });
});

describe('deadlines', () => {
  afterEach(() => setRegion('en-GB'));

  test.each([
    ['en-US', '3/4', '2027-03-04'],
    ['en-US', '3/4/2028', '2028-03-04'],
    ['en-US', '3.4.', '2027-04-03'],
    ['en-US', '16 mar', '2027-03-16'],
    ['en-US', 'March 16, 2028', '2028-03-16'],
    ['en-US', '2027-03-04', '2027-03-04'],
    ['en-GB', '3/4', '2027-04-03'],
    ['de-DE', '3/4', '2027-04-03'],
    ['ja-JP', '3/4', '2027-03-04'],
    ['en-US', 'by Friday', '2026-12-18'],
    ['en-US', 'EOW', '2026-12-18'],
    ['en-US', 'eom', '2026-12-31'],
    ['en-US', 'end of next week', '2026-12-25'],
    ['en-US', 'by the end of February', '2027-02-28'],
    ['en-US', 'end of December', '2026-12-31'],
    ['en-US', 'bis Freitag', '2026-12-18'],
    ['de-DE', 'Ende März', '2027-03-31'],
    ['en-US', 'bis Ende März', '2027-03-31'],
    ['fr-FR', 'fin mars', '2027-03-31'],
    ['es-ES', 'fin de mes', '2026-12-31'],
    ['en-US', 'end of story', null],
  ])('in %s, "%s" is %s', (locale, typed, date) => {
    setRegion(locale);
    expect(readDateWords(typed, TODAY, locale)).toBe(date);
  });
});

describe('on a Friday', () => {
  const [FRIDAY, NEXT] = ['2026-12-18' as CalendarDate, '2026-12-25'];

  test.each([
    ['en', ['by Friday', 'fri', 'on Friday', 'by Friday 5pm', 'by Friday morning', 'next Friday']],
    ['de', ['bis Freitag', 'am Freitag', 'spätestens Freitag', 'bis nächsten Freitag']],
    ['fr', ['pour vendredi', 'd’ici vendredi', 'vendredi', 'vendredi prochain']],
    ['es', ['para el viernes', 'viernes', 'antes del viernes', 'el próximo viernes']],
  ])('its name means next week in %s', (language, phrases) => {
    for (const typed of phrases) expect(readDateWords(typed, FRIDAY, language), typed).toBe(NEXT);
  });

  test.each([
    ['en', ['by this Friday', 'Friday this week', 'by today', 'EOD', 'by EOW', 'Friday 18 December']],
    ['de', ['bis diesen Freitag', 'bis heute', 'bis Ende der Woche']],
    ['fr', ['pour ce vendredi', 'pour aujourd’hui', 'fin de semaine']],
    ['es', ['para este viernes', 'para hoy']],
  ])('"this Friday", "today" and the end of the week are today in %s', (language, phrases) => {
    for (const typed of phrases) expect(readDateWords(typed, FRIDAY, language), typed).toBe(FRIDAY);
  });

  test('a deadline at the end of a line is read the same way', () => {
    expect(findDeadline('book the room by Friday', FRIDAY)).toEqual({ date: NEXT, to: 13, saysMore: false });
    expect(findDeadline('book the room by Monday', FRIDAY)?.date).toBe('2026-12-21');
  });
});
