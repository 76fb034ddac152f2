import { expect, test } from 'vitest';
import { cleanUp } from '../../../renderer/storage/clean-up.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { MEETING, openTestDb } from './test-db.ts';

const [START, DAY] = [Date.UTC(2030, 0, 1), 86_400_000];
const every = (step: number, from = 0): number[] =>
  Array.from({ length: 40 }, (_, index) => from + index * step);

test.each<[string, readonly number[], number]>([
  ['is used daily', every(1), 31],
  ['is used weekly', every(7), 42],
  ['is used monthly', every(30), 210],
  ['starts several times with its clock years ahead', [0, 3_650, 3_650, 3_651, 3_660, ...every(1, 11)], 31],
  ['keeps a clock that is years ahead', [0, ...every(1, 3_650)], 3_680],
  ['had its clock decades behind at the deletion', [-20_000, ...every(1)], 30],
])('a device that %s keeps a deleted meeting for 30 days, and purges it later', async (_, days, expected) => {
  const db = await openTestDb();
  const at = (day = 0): Instant => (START + day * DAY) as Instant;
  await db.meetings.add({ id: MEETING, createdAt: at(), deletedAt: at(days[0]) });
  const purged: number[] = [];
  for (const day of days) await cleanUp(db, at(day), async () => void purged.push(day));
  expect(purged[0]).toBe(expected);
});
