// The other computers of the room, as far as files go: what each has, what it was asked for, and what it asks.

import { TokenBucket } from '../../../shared/base/token-bucket.ts';
import type { Hello } from '../transport.ts';

export interface Other {
  readonly hello: Hello;
  /** All files of the meeting that it has whole, as it says; `null` until it does. */
  has: ReadonlySet<string> | null;
  /** When it was asked for what is not here yet, by `questionName`; Infinity: it has come and is being kept. */
  readonly asked: Map<string, number>;
  /** When it last answered. */
  answeredAt: number;
  /** False: it says what it has more often than any honest app. */
  readonly maySpeak: TokenBucket;
  /** Answers one question after the other. False: it has asked for more than it takes. */
  attend(answer: () => Promise<void>): boolean;
}

/** Twice what an honest app asks for at a time: it asks again after its path was replaced. */
const MAX_QUESTIONS = 12;
const SPEAKS_PER_SECOND = 10;
const BURST = 40;

export function questionName(sha256: string, piece: 'manifest' | number): string {
  return `${sha256} ${piece}`;
}

export function createOther(hello: Hello, now: () => number): Other {
  let waiting = 0;
  let working = Promise.resolve();
  return {
    hello,
    has: null,
    asked: new Map(),
    answeredAt: 0,
    maySpeak: new TokenBucket(BURST, SPEAKS_PER_SECOND, now),
    attend: (answer) => {
      if (waiting >= MAX_QUESTIONS) return false;
      waiting += 1;
      working = working.then(answer).finally(() => {
        waiting -= 1;
      });
      return true;
    },
  };
}
