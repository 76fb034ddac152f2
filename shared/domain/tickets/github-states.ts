// GitHub's states are cached in English, for everybody in the meeting, and shown in each reader's language.

import type { MessageKey } from '../../i18n/message.ts';
import type { KnownTickets } from './ticket-details.ts';
import { apiOf } from './tracker-api.ts';

const STATES = new Map<string, MessageKey>([
  ['Open', 'tickets.state.open'],
  ['Closed', 'tickets.state.closed'],
  ['Merged', 'tickets.state.merged'],
]);

/** A Jira status stays as its team named it. */
export function translateStates(known: KnownTickets, translate: (key: MessageKey) => string): KnownTickets {
  if (!known.tracker || apiOf(known.tracker)?.kind !== 'github') return known;
  const details = [...known.details].map(([href, ticket]) => {
    const key = STATES.get(ticket.status);
    return [href, key ? { ...ticket, status: translate(key) } : ticket] as const;
  });
  return { ...known, details: new Map(details) };
}
