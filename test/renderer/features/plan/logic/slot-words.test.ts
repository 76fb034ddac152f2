import { expect, test } from 'vitest';
import {
  dayTimes,
  differenceWords,
  foreignCity,
  shortMinutes,
  speakSlot,
} from '../../../../../renderer/features/plan/logic/slot-words.ts';
import type { ZoneChoice } from '../../../../../shared/domain/calendar/time-format.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { CalendarDate, TimeZone } from '../../../../../shared/domain/time.ts';

const PHOENIX = 'America/Phoenix' as TimeZone;

test.each([
  [540, 550, '09:00–09:10'],
  [540, 540, '09:00'],
  [540, null, '09:00'],
  [null, null, ''],
  [1430, 1450, '23:50–00:10 +1'],
  [1450, 1460, '00:10–00:20 +1'],
])('%s to %s is %j', (start, end, text) => {
  const day = timeFormat({ ownZone: PHOENIX, zoneChoice: 'own' }).day('2026-03-10' as CalendarDate, null);
  expect(day.slot(start, end)).toBe(text);
});

test.each([
  ['60 minutes', '60'],
  ['1 hour?', '60?'],
  ['30 mins+', '30+'],
  ['45-60 min', '45–60'],
  ['a while', 'a while'],
])('%s is short for a column of minutes', (written, short) => {
  expect(shortMinutes(written)).toBe(short);
});

test('a slot read aloud begins as it is seen and names the zone, the other time and the pin', () => {
  const spoken = (
    zoneChoice: ZoneChoice,
    zone: TimeZone | null,
    from: number | null,
    pinned: boolean,
  ): string => {
    const times = timeFormat({ ownZone: 'Europe/Berlin' as TimeZone, zoneChoice }, zone);
    return speakSlot({ from, to: 630, pinned, format: times.day('2026-03-10' as CalendarDate, 540) });
  };
  expect(spoken('meeting', PHOENIX, 570, true)).toBe('09:30–10:30 Phoenix, 17:30 your time, pinned');
  expect(spoken('own', PHOENIX, 570, true)).toBe('17:30–18:30 your time, 09:30 Phoenix, pinned');
  expect(spoken('own', null, 570, false)).toBe('09:30–10:30');
  expect(spoken('own', PHOENIX, null, false)).toBe('No start time');
});

test('letters name the zone of a day only if they are true of both ends', () => {
  const zone = 'America/Los_Angeles' as TimeZone;
  const day = timeFormat({ ownZone: zone, zoneChoice: 'own' }, zone).day('2027-03-13' as CalendarDate, 1410);
  expect(dayTimes({ from: 1410, to: 1470 }, day)).toBe('23:30–00:30 +1 PST');
  expect(dayTimes({ from: 1410, to: 1620 }, day)).toBe('23:30–04:00 +1 Los Angeles');
});

test('the first column needs the name of its zone only for a time that is not the reader’s', () => {
  const times = timeFormat({ ownZone: 'Europe/Berlin' as TimeZone, zoneChoice: 'meeting' }, PHOENIX);
  const day = times.day('2026-03-10' as CalendarDate, 540);
  expect([foreignCity(day, 540), foreignCity(day, null), foreignCity(day.in('own'), 540)]).toEqual([
    'Phoenix',
    null,
    null,
  ]);
});

test('the difference to my zone in words', () => {
  expect([480, -330, 0, 45].map(differenceWords)).toEqual([
    '8 h later',
    '5 h 30 earlier',
    'same time',
    '45 min later',
  ]);
});
