// Title and status as they were fetched from the tracker. They are a cache: no record, seal or export has them.

import { wallTime } from '../calendar/zones.ts';
import type { CalendarDate, Instant, TimeZone } from '../time.ts';
import { parseTracker, type Tracker } from './tracker.ts';

export interface TicketDetails {
  /** Names the ticket, so that the details of another tracker never show. */
  readonly href: string;
  readonly title: string;
  readonly status: string;
  readonly at: Instant;
}

/** What a screen needs to show tickets. */
export interface KnownTickets {
  readonly tracker: Tracker | null;
  /** By address. */
  readonly details: ReadonlyMap<string, TicketDetails & { readonly asOf: CalendarDate }>;
}

export const NO_TICKETS: KnownTickets = { tracker: null, details: new Map() };

/** In one meeting. */
export const MAX_TICKETS = 200;

/** Of several details of one ticket, the latest count. */
export function knowTickets(
  line: string | undefined,
  cached: readonly TicketDetails[],
  zone: TimeZone,
): KnownTickets {
  const tracker = parseTracker(line);
  if (!tracker) return NO_TICKETS;
  const latest = new Map(cached.toSorted((a, b) => a.at - b.at).map((each) => [each.href, each]));
  const dated = [...latest.values()].map((each) => ({ ...each, asOf: wallTime(each.at, zone).date }));
  return { tracker, details: new Map(dated.map((each) => [each.href, each])) };
}

/** From a tracker or a peer: one line, without marks that reorder text. */
export function shortLine(text: string, most: number): string {
  const line = text.slice(0, 4 * most).replace(/[\s\p{Cc}\p{Bidi_Control}]+/gu, ' ');
  const letters = [...line.trim()];
  return letters.length > most ? `${letters.slice(0, most - 1).join('')}…` : letters.join('');
}
