/** The wait before the next attempt: `firstMs`, doubled with each failure, up to `maxMs`. */
export function exponentialBackoff(failures: number, firstMs: number, maxMs: number): number {
  return Math.min(firstMs * 2 ** failures, maxMs);
}
