// Tickets as links, for whatever shows a text. Whoever knows the tracker provides it here.

import { createContext, Fragment, type ReactNode, use } from 'react';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { findMentions, hrefOfTicket, splitAtMentions } from '../../../shared/domain/tickets/mentions.ts';
import { type KnownTickets, NO_TICKETS, shortLine } from '../../../shared/domain/tickets/ticket-details.ts';
import { t } from '../../../shared/i18n/translate.ts';

export const TicketsContext = createContext(NO_TICKETS);
/** Opens the tracker's settings. */
export const TrackerDialogContext = createContext<() => void>(() => {});

export function useTickets(): KnownTickets {
  return use(TicketsContext);
}

/** "Move the map · In review · as of 9 March 2026"; '' where nothing was fetched. */
export function ticketSummary(href: string, { details }: KnownTickets): string {
  const found = details.get(href);
  if (!found) return '';
  const date = t('actions.ticket.asOf', { date: formatDate(found.asOf, 'long') });
  return [found.title, found.status, date].filter(Boolean).join(' · ');
}

/** Title and status are generated content (base.css), so that they are never edited, found or copied as text. */
export function ticketAttributes(href: string, tickets: KnownTickets): Record<string, string> {
  const found = tickets.details.get(href);
  if (!found) return { 'data-ticket': href };
  const words = [shortLine(found.title, 48), found.status].filter(Boolean).join(' · ');
  return { 'data-ticket': href, 'data-details': words, title: ticketSummary(href, tickets) };
}

export function TicketLink({
  href,
  children,
}: {
  readonly href: string;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <a href={href} target="_blank" rel="noopener noreferrer" {...ticketAttributes(href, useTickets())}>
      {children}
    </a>
  );
}

/** Plain text with its tickets as links. */
export function TicketText({ text }: { readonly text: string }): ReactNode {
  return splitAtMentions([{ text }], useTickets().tracker).map(({ text, ticket }, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: parts of a text have no identity but their place
    <Fragment key={index}>{ticket ? <TicketLink href={ticket}>{text}</TicketLink> : text}</Fragment>
  ));
}

/** An entry of an item's Tickets field. */
export function TicketName({ name }: { readonly name: string }): ReactNode {
  const href = hrefOfTicket(name, useTickets().tracker);
  return href ? <TicketLink href={href}>{name}</TicketLink> : name;
}

/** The tickets that a text names, each once: for beside a text that is a button or a link itself. */
export function useTicketsIn(text: string): readonly string[] {
  return [...new Set(findMentions(text, useTickets().tracker).map(({ name }) => name))];
}
