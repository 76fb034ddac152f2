/** A rate limiter. It starts with `capacity` tokens and regains `perSecond` of them. */
export class TokenBucket {
  readonly #capacity: number;
  readonly #perSecond: number;
  readonly #now: () => number;
  #tokens: number;
  #refilledAt: number;

  /** `now` returns milliseconds and never goes backwards. */
  constructor(capacity: number, perSecond: number, now: () => number) {
    this.#capacity = capacity;
    this.#perSecond = perSecond;
    this.#now = now;
    this.#tokens = capacity;
    this.#refilledAt = now();
  }

  /** Takes `amount` tokens, or none if there are fewer. */
  take(amount = 1): boolean {
    if (amount > this.#refill()) return false;
    this.#tokens -= amount;
    return true;
  }

  isFull(): boolean {
    return this.#refill() === this.#capacity;
  }

  #refill(): number {
    const now = this.#now();
    this.#tokens = Math.min(
      this.#capacity,
      this.#tokens + ((now - this.#refilledAt) * this.#perSecond) / 1_000,
    );
    this.#refilledAt = now;
    return this.#tokens;
  }
}
