// The tickets of a row. Rows come from many meetings, so each has the tracker of its own meeting or series.

import { type ReactNode, useMemo } from 'react';
import { useStore } from 'zustand';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { ticketsOf } from '../../../../shared/domain/registers/tickets.ts';
import { translateStates } from '../../../../shared/domain/tickets/github-states.ts';
import { type KnownTickets, knowTickets } from '../../../../shared/domain/tickets/ticket-details.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { registerStoreOf } from '../../../session/library/register-store.ts';
import { useServices } from '../../../session/services.tsx';
import { TicketsContext, TicketText, ticketSummary, useTickets } from '../../../ui/text/tickets.tsx';
import type { ActionEntry } from '../model/action-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from '../table/register-table.module.css';

/** With what the screen around it has fetched since. Rows are not drawn again when other registers change. */
export function useTicketsOf({ seriesId, tracker, ticketCache = NONE }: MeetingRegister): KnownTickets {
  const { library, ownZone } = useServices();
  const { details } = useTickets();
  const line = useStore(
    registerStoreOf(library),
    ({ all }) => all?.series.find(({ meeting }) => meeting === seriesId)?.tracker ?? tracker,
  );
  return useMemo(
    () => translateStates(knowTickets(line, [...ticketCache, ...details.values()], ownZone), t),
    [line, ticketCache, details, ownZone],
  );
}

const NONE = [] as const;

export function LineText({ of, text }: { readonly of: MeetingRegister; readonly text: string }): ReactNode {
  return (
    <TicketsContext value={useTicketsOf(of)}>
      <TicketText text={text} />
    </TicketsContext>
  );
}

/** Below a task, whose own words are a button. */
export function TaskTickets({ entry }: { readonly entry: ActionEntry }): ReactNode {
  const known = useTicketsOf(entry.of);
  return ticketsOf(entry, useRegister().addressOf, known).map(({ name, href, title, state }) => {
    const words = `${name}${title && ` ${title}`}${state && ` (${state})`}`;
    return href === null ? (
      title !== '' && (
        <div key={name} className={styles.ticket}>
          {words}
        </div>
      )
    ) : (
      <a
        key={name}
        href={href}
        target="_blank"
        rel="noopener noreferrer"
        className={styles.ticket}
        title={ticketSummary(href, known) || undefined}
      >
        {words}
      </a>
    );
  });
}
