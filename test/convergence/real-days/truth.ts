// What really happened, as somebody with a watch would note it: who had the floor from when to when. Knows no presses.

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;

export interface Stretch {
  item: string;
  /** Index of the meeting's day. */
  day: number;
  from: number;
  to: number | null;
  pauses: { from: number; to: number | null }[];
  /** Since when people had waited for an item that was then skipped. */
  waitFrom?: number | undefined;
  /** It began because the one before it ended. */
  follows: boolean;
}

export function lengthOf({ from, to, pauses }: Stretch, now: number): number {
  const until = to ?? now;
  const within = (time: number) => Math.min(until, Math.max(from, time));
  return pauses.reduce(
    (left, pause) => left - (within(pause.to ?? until) - within(pause.from)),
    until - from,
  );
}

export function spentOn(stretches: readonly Stretch[], item: string, now: number): number {
  return stretches.reduce((sum, each) => sum + (each.item === item ? lengthOf(each, now) : 0), 0);
}

/** The parts of a stretch between its pauses of five minutes or more. */
export function aroundPauses(stretch: Stretch): Stretch[] {
  const parts: Stretch[] = [];
  let { from } = stretch;
  for (const pause of stretch.pauses) {
    const end = Math.min(pause.to ?? Infinity, stretch.to ?? Infinity);
    if (end === Infinity || end - pause.from < 5 * MINUTE) continue;
    parts.push({ ...stretch, from, to: pause.from, waitFrom: undefined });
    from = end;
  }
  return [...parts, { ...stretch, from, waitFrom: undefined }];
}

/** When people sat together. Nobody would call it a meeting that lasted seconds. */
export function meetingsOf(stretches: readonly Stretch[], gap = 4 * HOUR): { from: number; to: number }[] {
  const all: { from: number; to: number }[] = [];
  for (const { from: start, waitFrom: from = start, to } of stretches) {
    const last = all.at(-1);
    if (to === null) continue;
    if (last && from - last.to <= gap) last.to = to;
    else all.push({ from, to });
  }
  const real = all.filter(({ from, to }) => to - from >= MINUTE);
  return real.length > 0 ? real : all.slice(0, 1);
}

/** Read from Intl, not from the code under test. */
export function watchIn(timeZone: string) {
  const reader = (locale: string, options: Intl.DateTimeFormatOptions) => {
    const format = new Intl.DateTimeFormat(locale, { ...options, timeZone });
    return (at: number) => format.format(at).replace(',', '');
  };
  const clock = reader('en-GB', { hour: '2-digit', minute: '2-digit' });
  return {
    clock,
    date: reader('sv-SE', { dateStyle: 'short' }),
    shortDate: reader('en-GB', { weekday: 'short', day: 'numeric', month: 'short' }),
    longDate: reader('en-GB', { dateStyle: 'long' }),
    minutes: (at: number) => Number(clock(at).slice(0, 2)) * 60 + Number(clock(at).slice(3)),
  };
}
