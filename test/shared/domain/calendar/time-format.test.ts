import { describe, expect, test } from 'vitest';
import {
  type TimeFormat,
  timeFormat,
  type ZoneChoice,
} from '../../../../shared/domain/calendar/time-format.ts';
import type { CalendarDate, Instant, TimeOfDay, TimeZone } from '../../../../shared/domain/time.ts';

const [TOKYO, LOS_ANGELES, BERLIN, PARIS] = [
  'Asia/Tokyo',
  'America/Los_Angeles',
  'Europe/Berlin',
  'Europe/Paris',
];
const TUESDAY = '2027-01-12' as CalendarDate;
/** 10:21 on that day in Tokyo. */
const AT = Date.parse('2027-01-12T01:21:00Z') as Instant;

const times = (own: string, zoneChoice: ZoneChoice, meeting: string | null): TimeFormat =>
  timeFormat({ ownZone: own as TimeZone, zoneChoice }, meeting as TimeZone | null);

describe('17 hours from the meeting', () => {
  const [own, meeting] = [times(LOS_ANGELES, 'own', TOKYO), times(LOS_ANGELES, 'meeting', TOKYO)];

  test('a moment is the reader’s own, or names its zone', () => {
    expect([own.dateTime(AT), own.date(AT, 'short')]).toEqual(['Mon 11 Jan, 17:21', 'Mon 11 Jan']);
    expect([meeting.dateTime(AT), meeting.date(AT, 'short')]).toEqual([
      'Tue 12 Jan, 10:21 Tokyo',
      'Tue 12 Jan (Tokyo)',
    ]);
  });

  test('so are a day and its slots', () => {
    const words = (format: TimeFormat): readonly string[] => {
      const day = format.day(TUESDAY, 600);
      return [day.date('short'), day.slot(600, 630), day.clock(17 * 60 + 30)];
    };
    expect(words(own)).toEqual(['Mon 11 Jan', '17:00–17:30', '00:30 +1']);
    expect(words(meeting)).toEqual(['Tue 12 Jan (Tokyo)', '10:00–10:30 Tokyo', '17:30 Tokyo']);
  });

  test('a day without a start stays in the meeting’s calendar, and so does a range with it', () => {
    const [first, next] = [own.day(TUESDAY, 600), '2027-01-13' as CalendarDate];
    expect(own.day(next, null).date('short')).toBe('Wed 13 Jan (Tokyo)');
    expect(own.dates(first, own.day(next, null))).toBe('12–13 Jan 2027 (Tokyo)');
    expect(own.dates(first, own.day(next, 600))).toBe('11–12 Jan 2027');
  });

  test('a typed time is read in the zone that is shown', () => {
    expect(own.day(TUESDAY, 600).typed((18 * 60) as TimeOfDay, 600)).toEqual([11 * 60]);
    expect(meeting.day(TUESDAY, 600).typed((18 * 60) as TimeOfDay, 600)).toEqual([18 * 60]);
  });
});

test.each([
  ['the meeting’s zone', BERLIN, BERLIN],
  ['a zone with the same clocks', PARIS, BERLIN],
  ['a meeting without a zone', BERLIN, null],
])('nothing is labelled for %s', (_, own, zone) => {
  const format = times(own, 'meeting', zone);
  expect([
    format.time(AT),
    format.day(TUESDAY, null).date('short'),
    format.day(TUESDAY, 600).slot(600),
  ]).toEqual(['02:21', 'Tue 12 Jan', '10:00']);
});

describe('daylight saving', () => {
  const own = times(LOS_ANGELES, 'own', BERLIN);

  test('moves a weekly meeting while only one side has changed its clocks', () => {
    const starts = ['2027-03-09', '2027-03-16', '2027-03-30'].map((date) =>
      own.day(date as CalendarDate, 1020).slot(1020),
    );
    expect(starts).toEqual(['08:00', '09:00', '08:00']);
  });

  test('during a meeting holds for what is shown and what is typed', () => {
    // At 11:00 in Berlin, Los Angeles goes from 02:00 to 03:00.
    const day = own.day('2027-03-14' as CalendarDate, 600);
    expect(day.slot(630, 690)).toBe('01:30–03:30');
    expect([90, 150, 210].map((typed) => day.typed(typed as TimeOfDay, 600))).toEqual([[630], [], [690]]);
  });

  test('labels a zone only while its clocks differ', () => {
    const format = times('America/Phoenix', 'meeting', LOS_ANGELES);
    const shown = ['2027-01-12', '2027-07-13'].map((date) => format.day(date as CalendarDate, 600).slot(600));
    expect(shown).toEqual(['10:00 Los Angeles', '10:00']);
  });
});
