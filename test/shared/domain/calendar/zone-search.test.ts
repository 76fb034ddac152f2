import { describe, expect, test } from 'vitest';
import { knownZones, searchZones } from '../../../../shared/domain/calendar/zone-search.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';

const winter = knownZones(Date.UTC(2026, 1, 10) as Instant, null);
const summer = knownZones(Date.UTC(2026, 6, 10) as Instant, null);
const find = (typed: string, zones = winter) =>
  searchZones(zones, typed).map(({ label, description }) => `${label}: ${description}`);

describe('a time zone is found', () => {
  test.each([
    ['Arizona', 'Phoenix, United States: Arizona · MST (UTC−7)'],
    ['tucson', 'Phoenix, United States: Tucson · MST (UTC−7)'],
    ['germany', 'Berlin, Germany: CET (UTC+1)'],
    ['koln', 'Berlin, Germany: Köln · CET (UTC+1)'],
    ['India', 'Kolkata, India: IST (UTC+5:30)'],
    ['America/New_York', 'New York, United States: EST (UTC−5)'],
    ['UK', 'London, United Kingdom: UK · GMT (UTC+0)'],
    ['PST', 'Los Angeles, United States: PST (UTC−8)'],
    ['GMT', 'London, United Kingdom: GMT (UTC+0)'],
    ['Eastern Standard Time', 'New York, United States: Eastern Time · EST (UTC−5)'],
    ['UTC', 'UTC: UTC+0'],
  ])('by a place or by letters: %s', (typed, first) => {
    expect(find(typed)[0]).toBe(first);
  });

  test('by letters first where they are in force', () => {
    expect(find('MST').slice(0, 2)).toEqual([
      'Denver, United States: MST (UTC−7)',
      'Phoenix, United States: MST (UTC−7)',
    ]);
    expect(find('MST', summer)[0]).toBe('Phoenix, United States: MST (UTC−7)');
    expect(find('MST', summer).at(-1)).toMatch(/: MST · MDT \(UTC−6\)$/);
  });

  test.each(['UTC-7', 'utc−07:00', 'GMT -7', '-0700'])('by its offset: %s', (typed) => {
    expect(find(typed)).toContain('Phoenix, United States: MST (UTC−7)');
    expect(find(typed)).not.toContain('Los Angeles, United States: PST (UTC−8)');
  });

  test('by the middle of a word only where no word begins so', () => {
    expect(find('mst').join()).not.toContain('Amsterdam');
    expect(find('msterd')[0]).toMatch(/^Amsterdam/);
    expect(find('nowhere at all')).toEqual([]);
  });

  test('under the name by which it was chosen, however old that is', () => {
    const zones = knownZones(Date.UTC(2026, 1, 10) as Instant, 'Asia/Calcutta' as TimeZone);
    expect(zones.find(({ id }) => id === 'Asia/Calcutta')?.label).toBe('Calcutta, India');
    expect(new Set(zones.map(({ label }) => label)).size).toBe(zones.length);
  });
});
