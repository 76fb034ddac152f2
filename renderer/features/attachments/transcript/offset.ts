/** "2:05", "-0:30", "1:02:05". */
export function formatOffset(seconds: number): string {
  const whole = Math.floor(Math.abs(seconds));
  const clock = [whole / 3600, (whole / 60) % 60, whole % 60]
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':');
  return `${seconds < 0 ? '-' : ''}${clock.replace(/^00:/, '').replace(/^0/, '')}`;
}

/** The reverse; `null` for anything else. */
export function parseOffset(text: string): number | null {
  const [, minus, clock] = /^([-−])?(0|\d{1,3}(?::[0-5]\d){1,2})$/.exec(text.trim()) ?? [];
  return clock?.split(':').reduce((sum, part) => sum * 60 + (minus ? -1 : 1) * Number(part), 0) ?? null;
}
