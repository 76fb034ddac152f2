const DAY = 24 * 60 * 60_000;
const LATEST_KEPT = 3;

/** Keeps the newest backup of each of the last `count` periods that have one, so an idle meeting loses none. */
const KEEP = [
  { period: DAY, count: 7 },
  { period: 30 * DAY, count: 6 },
];

/** The backups to delete. `times` is newest first, and `madeAt` corrects those that are too late. */
export function expiredBackups(
  times: readonly number[],
  madeAt: Readonly<Record<number, number>> = {},
): number[] {
  const kept = KEEP.flatMap(({ period, count }) => {
    const periods = times.map((time) => Math.floor((madeAt[time] ?? time) / period));
    return times.filter((_, index) => periods[index] !== periods[index - 1]).slice(0, count);
  });
  return times.slice(LATEST_KEPT).filter((time) => !kept.includes(time));
}
