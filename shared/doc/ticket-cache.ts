// The fetched titles in a document. An array, because Yjs keeps the keys of a map for good.

import type * as Y from 'yjs';
import { MAX_TICKETS, shortLine, type TicketDetails } from '../domain/tickets/ticket-details.ts';
import type { Instant } from '../domain/time.ts';

/** The year 9000. */
const LATEST = 221_845_392_000_000;

export function ticketCacheOf(doc: Y.Doc): Y.Array<unknown> {
  return doc.getArray('ticketCache');
}

/** Peers who fetch at once each add theirs, so a ticket may be there twice. */
export function readTicketCache(doc: Y.Doc): readonly TicketDetails[] {
  const cache = ticketCacheOf(doc);
  return cache.slice(Math.max(0, cache.length - 4 * MAX_TICKETS)).flatMap((each) => readEntry(each) ?? []);
}

/** Adds `fetched`, and drops what it replaces and what is no longer `named`. */
export function updateTicketCache(
  doc: Y.Doc,
  fetched: readonly TicketDetails[],
  named: readonly string[],
): void {
  const cache = ticketCacheOf(doc);
  const kept = new Set(named.filter((href) => !fetched.some((each) => each.href === href)));
  for (const [index, each] of [...cache.toArray().entries()].reverse())
    if (!kept.delete(readEntry(each)?.href ?? '')) cache.delete(index);
  if (fetched.length > 0) cache.push([...fetched]);
}

export function clearTicketCache(doc: Y.Doc): void {
  const cache = ticketCacheOf(doc);
  cache.delete(0, cache.length);
}

function readEntry(value: unknown): TicketDetails | null {
  const { href, title, status, at }: Readonly<Record<string, unknown>> = Object(value);
  if (typeof href !== 'string' || typeof title !== 'string' || typeof status !== 'string') return null;
  if (typeof at !== 'number' || !(at >= 0 && at < LATEST) || href.length > 500) return null;
  return { href, title: shortLine(title, 255), status: shortLine(status, 60), at: at as Instant };
}
