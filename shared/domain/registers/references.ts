// How people refer to a task outside the meeting where it arose: "2 Feb A6".

import type { Task } from './tasks.ts';

export function referenceOf({ origin: { of, line } }: Pick<Task, 'origin'>, locale: string): string {
  if (of.kind === 'tasks') return line.carriedFrom ?? `A${line.number}`;
  const day = new Date(of.firstDay ?? line.day);
  return `${day.toLocaleDateString(locale, { day: 'numeric', month: 'short', timeZone: 'UTC' })} A${line.number}`;
}
