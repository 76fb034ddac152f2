import { afterEach, expect, test } from 'vitest';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import { setDisplayLanguage } from '../../../../shared/domain/calendar/region.ts';
import { knownZones, searchZones } from '../../../../shared/domain/calendar/zone-search.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';

afterEach(() => setDisplayLanguage('en'));

test.each([
  ['en', '10 March 2026'],
  ['de', '10. März 2026'],
  ['fr', '10 mars 2026'],
  ['es', '10 de marzo de 2026'],
])('dates follow the interface language: %s', (language, text) => {
  setDisplayLanguage(language);
  expect(formatDate('2026-03-10' as CalendarDate, 'long')).toBe(text);
});

test.each(['Frankreich', 'France'])('a German user finds a time zone by "%s"', (typed) => {
  setDisplayLanguage('de');
  const zones = knownZones(Date.UTC(2026, 1, 10) as Instant, null);
  expect(searchZones(zones, typed)[0]?.label).toBe('Paris, Frankreich');
});
