// The identity of characters: Yjs ids, and compact sets of them.

export interface CharId {
  readonly client: number;
  readonly clock: number;
}

export type IdRange = readonly [client: number, clock: number, length: number];

export function keyOf({ client, clock }: CharId): string {
  return `${client.toString(36)}.${clock.toString(36)}`;
}

export function sameId(a: CharId, b: CharId): boolean {
  return a.client === b.client && a.clock === b.clock;
}

/** Keeps the order of `ids`. */
export function toRanges(ids: readonly CharId[]): IdRange[] {
  const ranges: [number, number, number][] = [];
  for (const { client, clock } of ids) {
    const last = ranges.at(-1);
    if (last?.[0] === client && last[1] + last[2] === clock) last[2] += 1;
    else ranges.push([client, clock, 1]);
  }
  return ranges;
}

/** How many ids of `ranges` come before `id`; -1 if it is not among them. */
export function indexInRanges(ranges: readonly IdRange[], id: CharId): number {
  let before = 0;
  for (const [client, clock, length] of ranges) {
    if (client === id.client && id.clock >= clock && id.clock < clock + length)
      return before + id.clock - clock;
    before += length;
  }
  return -1;
}

export function idInRanges(ranges: readonly IdRange[], index: number): CharId | null {
  let rest = index;
  for (const [client, clock, length] of ranges) {
    if (rest >= 0 && rest < length) return { client, clock: clock + rest };
    rest -= length;
  }
  return null;
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}

/** Whether `value` is a list of tuples of `size` whole numbers. */
export function isTuples(value: unknown, size: number): boolean {
  return (
    Array.isArray(value) &&
    value.every((entry) => Array.isArray(entry) && entry.length === size && entry.every(isCount))
  );
}
