// The tickets of the open meeting. It has its series' tracker, where the series has one.

import { type ReactNode, useEffect, useState } from 'react';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { cacheTickets, followTracker } from '../../../shared/doc/commands/tickets.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { readTicketCache, ticketCacheOf } from '../../../shared/doc/ticket-cache.ts';
import { reviewOf } from '../../../shared/domain/series/review.ts';
import { namedTickets } from '../../../shared/domain/tickets/named-tickets.ts';
import { parseTracker } from '../../../shared/domain/tickets/tracker.ts';
import { useMeeting, useOpenMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { setTracker } from '../../session/series/edit-series.ts';
import { useEditableDocument, useSeriesOf } from '../../session/series/use-series.ts';
import { useServices } from '../../session/services.tsx';
import type { TicketSource } from './ticket-source.ts';
import { TicketsProvider } from './tickets-provider.tsx';

export function MeetingTickets({ children }: { readonly children: ReactNode }): ReactNode {
  const services = useServices();
  const { id, doc } = useOpenMeeting();
  const readOnly = useReadOnly();
  const { tracker: own, seriesId, template, kind } = useMeeting(({ meta }) => meta);
  const found = useSeriesOf(id, seriesId);
  const series = template || !found?.document ? null : found;
  const editable = useEditableDocument(series);
  const inherited = series?.document?.tracker;
  const line = inherited ?? own ?? '';
  // Not again when the copy changes: two members with different states of the series would overwrite each other without end.
  useEffect(() => {
    if (inherited !== undefined && !readOnly) followTracker(doc, inherited);
  }, [doc, inherited, readOnly]);

  const [cached, setCached] = useState(() => readTicketCache(doc));
  useEffect(() => {
    const read = (): void => setCached(readTicketCache(doc));
    read();
    ticketCacheOf(doc).observe(read);
    return () => ticketCacheOf(doc).unobserve(read);
  }, [doc]);

  const source: TicketSource = {
    ...{
      scope: series?.id ?? id,
      ownScope: id,
      isSeries: series !== null || kind === 'series',
      line,
      cached,
      shown: cached,
    },
    save: (series ? !editable : readOnly)
      ? null
      : async (tracker) => (series ? setTracker(services, series.id, tracker) : editMeta(doc, { tracker })),
    mayCache: !readOnly && found !== undefined,
    named: () => {
      const [tracker, record] = [parseTracker(line), readRecord(doc)];
      const tasks = series ? reviewOf(readRegister(id, doc, record), series).tasks : [];
      return tracker ? namedTickets(tracker, record, tasks) : [];
    },
    write: async (fetched, named) => cacheTickets(doc, fetched, named),
    onEdit: (listener) => {
      doc.on('update', listener);
      return () => doc.off('update', listener);
    },
  };
  return <TicketsProvider source={source}>{children}</TicketsProvider>;
}
