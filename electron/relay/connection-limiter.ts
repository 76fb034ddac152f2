import { TokenBucket } from '../../shared/base/token-bucket.ts';

export interface ConnectionLimiter {
  /** `null` when the address is over a limit. `leave` may be called twice. */
  enter(address: string): { readonly leave: () => void } | null;
  /** Forgets the addresses that have no connection and have opened none lately. */
  sweep(): void;
  readonly size: number;
}

/** Limits how many connections each address has, and how fast it opens them. */
export function createConnectionLimiter(
  limits: {
    readonly connectionsPerAddress: number;
    readonly openBurst: number;
    readonly opensPerSecond: number;
  },
  now = (): number => performance.now(),
): ConnectionLimiter {
  const entries = new Map<string, { count: number; readonly opens: TokenBucket }>();
  return {
    enter: (address) => {
      const entry = entries.get(address) ?? {
        count: 0,
        opens: new TokenBucket(limits.openBurst, limits.opensPerSecond, now),
      };
      entries.set(address, entry);
      if (entry.count >= limits.connectionsPerAddress || !entry.opens.take()) return null;
      entry.count += 1;
      let here = true;
      return {
        leave: () => {
          if (here) entry.count -= 1;
          here = false;
        },
      };
    },
    sweep: () => {
      for (const [address, entry] of entries) {
        if (entry.count === 0 && entry.opens.isFull()) entries.delete(address);
      }
    },
    get size() {
      return entries.size;
    },
  };
}
