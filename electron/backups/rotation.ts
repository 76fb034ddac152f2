const DAY = 24 * 60 * 60_000;

/** Keeps the newest backup of each of the last `count` periods that have one, so an idle meeting loses none. */
const KEEP = [
  { period: 1, count: 3 },
  { period: DAY, count: 7 },
  { period: 30 * DAY, count: 6 },
];

/** The backups to delete. `times` is newest first. */
export function expiredBackups(times: readonly number[]): number[] {
  const kept = KEEP.flatMap(({ period, count }) => {
    const periods = times.map((time) => Math.floor(time / period));
    return times.filter((_, index) => periods[index] !== periods[index - 1]).slice(0, count);
  });
  return times.filter((time) => !kept.includes(time));
}
