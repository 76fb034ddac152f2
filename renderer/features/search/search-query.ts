// What the search page was asked, as its address keeps it: so that Back comes back to it, and a link leads to it.

import { addDays } from '../../../shared/domain/calendar/zones.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import type { HitKind, SearchQuestion } from '../../session/library/use-search.ts';
import { isKind } from './kinds.tsx';

/** The last so many days, or a year as "2026". */
export type SearchTime = '30d' | '90d' | '365d' | `${number}`;

export interface SearchQuery {
  readonly words: string;
  readonly kind: HitKind | null;
  readonly person: string | null;
  readonly series: string | null;
  readonly time: SearchTime | null;
}

const TIME = /^(?:30d|90d|365d|\d{4})$/;

/** Whatever cannot be read counts as not chosen. */
export function readQuery(address: string): SearchQuery {
  const fields = new URLSearchParams(address);
  const kind = fields.get('kind') ?? '';
  const time = fields.get('time') ?? '';
  return {
    words: fields.get('q') ?? '',
    kind: isKind(kind) ? kind : null,
    person: fields.get('person') || null,
    series: fields.get('series') || null,
    time: TIME.test(time) ? (time as SearchTime) : null,
  };
}

export function writeQuery({ words, kind, person, series, time }: SearchQuery): string {
  const fields = { q: words.trim(), kind, person, series, time };
  return new URLSearchParams(
    Object.entries(fields).flatMap(([name, value]) => (value ? [[name, value]] : [])),
  ).toString();
}

/** `null` where nothing was asked for yet. */
export function toQuestion(query: SearchQuery, today: CalendarDate, limit: number): SearchQuestion | null {
  const { words, kind, person, series, time } = query;
  if (words.trim() === '' && !kind && !person && !series && !time) return null;
  return {
    ...{ words, limit },
    ...(kind && { kind }),
    ...(person && { person }),
    ...(series && { series }),
    ...(time && daysOf(time, today)),
  };
}

function daysOf(time: SearchTime, today: CalendarDate): { from: CalendarDate; to: CalendarDate } {
  if (time.endsWith('d')) return { from: addDays(today, -Number.parseInt(time, 10)), to: today };
  return { from: `${time}-01-01` as CalendarDate, to: `${time}-12-31` as CalendarDate };
}
