/** Rate limiter: holds `capacity` tokens and refills `perSecond`. Each call takes one; false when it is empty. */
export function createTokenBucket(perSecond: number, capacity: number, now: () => number): () => boolean {
  let left = capacity;
  let last = now();
  return () => {
    const time = now();
    left = Math.min(capacity, left + ((time - last) * perSecond) / 1_000);
    last = time;
    if (left < 1) return false;
    left -= 1;
    return true;
  };
}
