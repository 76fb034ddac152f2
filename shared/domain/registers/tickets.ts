// Tickets of other systems that an action item speaks of: their keys ("PLT-204") and addresses in its text. Title and
// state are those that were fetched or that somebody noted, whichever is later, and say how old they are.

import { safeHref } from '../../text/safe-href.ts';
import { findMentions } from '../tickets/mentions.ts';
import { type KnownTickets, NO_TICKETS } from '../tickets/ticket-details.ts';
import type { CalendarDate } from '../time.ts';
import type { ActionLine } from './register-lines.ts';

export interface Ticket {
  /** "PLT-204"; for an address without a key its last parts. */
  readonly name: string;
  readonly href: string | null;
  /** '' where it is not known. */
  readonly title: string;
  readonly state: string;
  readonly asOf: CalendarDate | null;
}

/** The address of a ticket by its key; `null` where no address of its project is known. */
export type TicketAddresses = (key: string) => string | null;

const KEY = /(?<![\w-])([A-Z][A-Z0-9]{1,9})-(\d{1,7})(?![\w-])/g;
/** What is written like a ticket and is none: standards, quarters and halves of a year, calendar weeks. */
const NO_PROJECT = /^(?:UTF|ISO|SHA|RFC|DIN|COVID|FY|CW|KW|[QH][1-4])$/;

/** For meetings without a tracker: learns from every address that names a ticket where the others of its project are. */
export function ticketAddresses(lines: readonly Pick<ActionLine, 'links'>[]): TicketAddresses {
  const projects = new Map<string, string>();
  for (const href of new Set(lines.flatMap(({ links }) => links))) {
    const [key] = keysIn(href);
    const [project, address] = [key?.split('-')[0], safeHref(href)];
    if (key && project && address) projects.set(project, address.replace(key, '\n'));
  }
  return (key) => projects.get(key.split('-')[0] ?? '')?.replace('\n', key) ?? null;
}

export function ticketsOf(
  { text, links, progress }: Pick<ActionLine, 'text' | 'links' | 'progress'>,
  addressOf: TicketAddresses,
  { tracker, details }: KnownTickets = NO_TICKETS,
): readonly Ticket[] {
  const tickets = new Map<string, string | null>();
  const noteOf = (name: string) => progress.findLast((each) => each.text.startsWith(`${name}: `));
  for (const key of keysIn(text))
    if (!tracker || noteOf(key)) tickets.set(key, tracker ? null : addressOf(key));
  for (const { name, href } of findMentions(text, tracker)) tickets.set(name, href);
  for (const href of links) {
    const address = safeHref(href);
    const [, host, path] = /^https?:\/\/([^/?#]+)([^?#]*)/i.exec(address ?? '') ?? [];
    if (host && ![...tickets.values()].includes(address))
      tickets.set(keysIn(href)[0] ?? nameOf(host, path ?? ''), address);
  }
  return [...tickets].map(([name, href]) => {
    const [note, fetched] = [noteOf(name), details.get(href ?? '')];
    if (fetched && fetched.asOf > (note?.date ?? ''))
      return { name, href, title: fetched.title, state: fetched.status, asOf: fetched.asOf };
    const [, title = '', state = ''] =
      /^(.*?)(?:\s*\(([^()]*)\))?$/.exec(note?.text.slice(name.length + 2) ?? '') ?? [];
    return { name, href, title, state, asOf: note?.date ?? null };
  });
}

/** The progress note that says what a ticket is called and how it stands. */
export function ticketNote({ name }: Pick<Ticket, 'name'>, title: string, state: string): string {
  const plain = (words: string) => words.replace(/[()\s]+/g, ' ').trim();
  return `${name}: ${title.trim()}${plain(state) === '' ? '' : ` (${plain(state)})`}`;
}

function keysIn(text: string): readonly string[] {
  return [...text.matchAll(KEY)].filter(([, project = '']) => !NO_PROJECT.test(project)).map(([key]) => key);
}

/** "github.com/quorum/issues/12" is "issues/12"; a page without a path is its host. */
function nameOf(host: string, path: string): string {
  return path.split('/').filter(Boolean).slice(-2).join('/') || host;
}
