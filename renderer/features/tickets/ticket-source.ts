import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { TicketDetails } from '../../../shared/domain/tickets/ticket-details.ts';
import type { TicketCache } from './ticket-fetcher.ts';

/** The tickets of the open meeting, or of a series page. */
export interface TicketSource extends Omit<TicketCache, 'read'> {
  /** The meeting or series that the tracker is set for. */
  readonly scope: MeetingId;
  /** A meeting's own id: the scope that it had before it joined a series. */
  readonly ownScope?: MeetingId;
  readonly isSeries: boolean;
  /** As in `meta.tracker`. */
  readonly line: string;
  /** `null` where the user may not change it. Rejects with a reason for the user. */
  readonly save: ((line: string) => Promise<void>) | null;
  readonly mayCache: boolean;
  /** In the document that `write` writes to. */
  readonly cached: readonly TicketDetails[];
  /** Those, and any of other documents. */
  readonly shown: readonly TicketDetails[];
  onEdit?(listener: () => void): Dispose;
}

/** `on`, `off`, or why fetching has stopped although the user did not turn it off. */
export type OptIn = 'on' | 'off' | 'changed' | 'series';

/** From the settings of the scope and of the meeting itself. Turning it off stores ''. */
export function optInOf(line: string, ofScope?: string | null, ofMeeting?: string | null): OptIn {
  if (line === '') return 'off';
  if (ofScope) return ofScope === line ? 'on' : 'changed';
  return ofScope !== '' && ofMeeting ? 'series' : 'off';
}
