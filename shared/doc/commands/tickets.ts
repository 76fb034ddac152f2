// What the app writes about tickets by itself. It is no step to undo and nobody's edit, and an untouched occurrence stays so.

import type * as Y from 'yjs';
import type { TicketDetails } from '../../domain/tickets/ticket-details.ts';
import { requireFields } from '../limits.ts';
import { writeUnattended } from '../people/write-claims.ts';
import { readMeta } from '../rows.ts';
import { metaOf } from '../schema.ts';
import { updateTicketCache } from '../ticket-cache.ts';
import { setField } from '../values.ts';

/** Copies the series' tracker into its meeting, for guests who have only that. */
export function followTracker(doc: Y.Doc, line: string): void {
  requireFields(doc, { tracker: line });
  if ((readMeta(doc).tracker ?? '') !== line)
    writeUnattended(doc, (to) => setField(metaOf(to), 'tracker', line));
}

export function cacheTickets(doc: Y.Doc, fetched: readonly TicketDetails[], named: readonly string[]): void {
  writeUnattended(doc, (to) => updateTicketCache(to, fetched, named));
}
