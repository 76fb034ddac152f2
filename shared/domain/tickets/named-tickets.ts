// Which tickets are worth fetching.

import type { MeetingRecord } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import type { ActionLine } from '../registers/register-lines.ts';
import { plainText } from '../registers/registers.ts';
import { findMentions, hrefOfTicket } from './mentions.ts';
import { MAX_TICKETS } from './ticket-details.ts';
import type { Tracker } from './tracker.ts';
import { apiOf } from './tracker-api.ts';

/**
 * The addresses of those in a meeting and in tasks of other meetings. Confidential tasks are passed over, because their titles
 * would be stored where other people read.
 */
export function namedTickets(
  tracker: Tracker,
  record: Pick<MeetingRecord, 'days' | 'proposals'>,
  tasks: readonly Pick<ActionLine, 'text' | 'confidential'>[],
): readonly string[] {
  const items = agendaItems(record.days);
  const texts = [
    ...items.flatMap(({ title, prep, minutes }) => [title, plainText(prep), plainText(minutes)]),
    ...record.proposals.flatMap(({ title, notes }) => [title, plainText(notes)]),
    ...tasks.flatMap(({ text, confidential }) => (confidential ? [] : text)),
  ];
  const named = new Set([
    ...items.flatMap(({ tickets }) => tickets.flatMap((name) => hrefOfTicket(name, tracker) ?? [])),
    ...texts.flatMap((text) => findMentions(text, tracker).map(({ href }) => href)),
  ]);
  const api = apiOf(tracker);
  return [...named].filter((href) => api?.addressOf(href)).slice(0, MAX_TICKETS);
}
