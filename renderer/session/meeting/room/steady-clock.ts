// This computer's time for one meeting, kept steady while its timer runs. The system clock can be set at any moment, and on
// some systems the monotonic clock stands still in a sleep; every reading compares the two, so no wake-up event is needed.
//
// A jump back is the clock being set. A jump forward looks exactly like a sleep and counts as one, unless it puts right what
// the clock was known to be off by.

/** What outlives a reload, as long as the timer runs. */
export interface ClockMemory {
  /** The meeting's time minus the system clock. */
  readonly offset: number;
  /** The meeting's time when this was written. */
  readonly at: number;
  readonly isSource: boolean;
}

export interface SteadyClockOptions {
  /** Milliseconds that only go on: `performance.now()`. */
  readonly mono: () => number;
  /** The system clock. */
  readonly wall: () => number;
  readonly memory?: { read(): ClockMemory | null; write(memory: ClockMemory | null): void };
}

export interface SteadyClock {
  /** The system clock; while the timer runs, as if nobody had set it. */
  now(): number;
  offset(): number;
  /** Monotonic milliseconds that include sleeps. */
  elapsed(): number;
  /** How often the system clock has jumped. */
  jumps(): number;
  /** Takes over the time of the room. */
  set(time: number): void;
  /** `pressed`: the timer's latest press, `null` while nothing runs. `isOwn`: it was made by this clock. */
  setTimer(pressed: number | null, isOwn: boolean): void;
  /** The time that it is at least: the running timer's latest press. */
  floor(): number;
  isIdle(): boolean;
  /** Whether the running timer was stamped by this clock, or by one that this has been set to. */
  isSource(): boolean;
  markSource(): void;
}

/** Less is taken for jitter: some browsers round their clocks. */
export const JUMP = 2_000;
const REMEMBER_EVERY = 15_000;

export function createSteadyClock({ mono, wall, memory }: SteadyClockOptions): SteadyClock {
  let saved = memory?.read() ?? null;
  let offset = saved?.offset ?? 0;
  let isSource = saved?.isSource ?? false;
  // The clock may have been set back while the app was closed.
  if (saved) offset = Math.max(offset, saved.at - wall());
  let isIdle = false;
  let floor = Number.NEGATIVE_INFINITY;
  let skew = wall() - mono();
  let slept = 0;
  let lastSleep: { readonly length: number; readonly offset: number } | null = null;
  let jumps = 0;

  /** Reads the system clock, and accounts for what happened to it since the last reading. */
  function read(): number {
    const [before, time, after] = [mono(), wall(), mono()];
    // Suspended between the readings: they cannot be compared.
    if (after - before > JUMP / 2) return read();
    const jump = time - after - skew;
    skew += jump;
    if (Math.abs(jump) <= JUMP) return time;
    jumps += 1;
    const isAbout = (a: number, b: number) => Math.abs(a - b) <= JUMP;
    // Set forward and back again: that was no sleep.
    const undoesSleep = lastSleep && isAbout(-jump, lastSleep.length) && isAbout(offset, lastSleep.offset);
    const isSleep = jump > 0 && !isAbout(jump, offset);
    if (isSleep || undoesSleep) slept += jump;
    else offset -= jump;
    lastSleep = isSleep ? { length: jump, offset } : null;
    return time;
  }

  function remember(at: number): void {
    const isCurrent = saved?.isSource === isSource && Math.abs(saved.offset - offset) < JUMP / 4;
    if (isIdle || (saved && isCurrent && Math.abs(at - saved.at) < REMEMBER_EVERY)) return;
    saved = { offset, at, isSource };
    memory?.write(saved);
  }

  function now(): number {
    const time = read();
    if (isIdle) return time;
    if (floor - (time + offset) > JUMP) offset = floor - time;
    remember(time + offset);
    return time + offset;
  }

  return {
    now,
    offset: () => {
      now();
      return isIdle ? 0 : offset;
    },
    elapsed: () => {
      read();
      return mono() + slept;
    },
    jumps: () => {
      read();
      return jumps;
    },
    set: (time) => {
      const system = read();
      offset = time - system;
      remember(time);
    },
    setTimer: (pressed, isOwn) => {
      read();
      if (isIdle !== (pressed === null)) offset = 0;
      isIdle = pressed === null;
      floor = pressed ?? Number.NEGATIVE_INFINITY;
      isSource = !isIdle && (isSource || isOwn);
      if (!isIdle || !saved) return;
      saved = null;
      memory?.write(null);
    },
    floor: () => floor,
    isIdle: () => isIdle,
    isSource: () => isSource,
    markSource: () => {
      isSource = !isIdle;
    },
  };
}
