// The tickets of a series page. It shows what the meetings have cached, and fetches those of the open tasks.

import { type ReactNode, useMemo } from 'react';
import { cacheTickets } from '../../../shared/doc/commands/tickets.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { isFinished } from '../../../shared/domain/registers/tasks.ts';
import { seriesIn } from '../../../shared/domain/series/series-registers.ts';
import { namedTickets } from '../../../shared/domain/tickets/named-tickets.ts';
import type { TicketDetails } from '../../../shared/domain/tickets/ticket-details.ts';
import { parseTracker } from '../../../shared/domain/tickets/tracker.ts';
import { useRegisters } from '../../session/library/use-registers.ts';
import { setTracker } from '../../session/series/edit-series.ts';
import { editDocument } from '../../session/series/series-services.ts';
import { useEditableDocument } from '../../session/series/use-series.ts';
import { useServices } from '../../session/services.tsx';
import type { TicketSource } from './ticket-source.ts';
import { TicketsProvider } from './tickets-provider.tsx';

export function SeriesTickets({
  id,
  children,
}: {
  readonly id: MeetingId;
  readonly children: ReactNode;
}): ReactNode {
  const services = useServices();
  const registers = useRegisters();
  const series = useMemo(() => registers && seriesIn(registers, id), [registers, id]);
  const mayEdit = useEditableDocument(series) !== null;
  const all = series?.all ?? [];
  const line = (series?.document ?? all.findLast(({ tracker }) => tracker))?.tracker ?? '';
  // By value, so that ticking a task does not draw every row again.
  const json = useMemo(
    () => JSON.stringify(series?.all.flatMap(({ ticketCache = [] }) => ticketCache) ?? []),
    [series],
  );
  const shown = useMemo((): readonly TicketDetails[] => JSON.parse(json), [json]);
  const source: TicketSource = {
    ...{
      scope: id,
      isSeries: true,
      line,
      shown,
      cached: series?.document?.ticketCache ?? [],
      mayCache: mayEdit,
    },
    save: mayEdit ? (tracker) => setTracker(services, id, tracker) : null,
    named: () => {
      const tracker = parseTracker(line);
      const tasks = all.flatMap(({ actions }) => actions.filter((task) => !isFinished(task))).reverse();
      return tracker ? namedTickets(tracker, { days: [], proposals: [] }, tasks) : [];
    },
    write: (fetched, named) =>
      editDocument(services, id, (doc) => {
        cacheTickets(doc, fetched, named);
        return true;
      }),
  };
  return <TicketsProvider source={source}>{children}</TicketsProvider>;
}
