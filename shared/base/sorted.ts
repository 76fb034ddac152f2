/** Binary search: the first index at which `isBefore` is false, in a list where it holds only for a leading part. */
export function bisect<T>(list: readonly T[], isBefore: (entry: T) => boolean): number {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(list[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A longest subsequence of `indexes` whose `values` increase, last first. */
export function longestIncreasing(indexes: Iterable<number>, values: readonly number[]): number[] {
  const tails: number[] = [];
  const previous = new Map<number, number | undefined>();
  for (const i of indexes) {
    const length = bisect(tails, (tail) => Number(values[tail]) < Number(values[i]));
    previous.set(i, tails[length - 1]);
    tails[length] = i;
  }
  const found: number[] = [];
  for (let i = tails.at(-1); i !== undefined; i = previous.get(i)) found.push(i);
  return found;
}

/** Orders by code unit, which is the same on every computer. */
export function compare(a: string, b: string): number {
  return a < b ? -1 : Number(a > b);
}
