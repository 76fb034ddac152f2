import type * as Y from 'yjs';
import { checkVersion } from '../../../shared/doc/upgrade.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { CalendarDate, TimeZone } from '../../../shared/domain/time.ts';
import { inheritSeries } from '../access/series-link.ts';
import { type EditServices, editStored } from '../library/edit-stored.ts';
import type { Exception } from '../library/gate.ts';
import { listMeetings } from '../library/read-library.ts';
import { seedStored } from '../library/seed-stored.ts';
import type { Services } from '../services.tsx';

export type SeriesServices = EditServices & Pick<Services, 'ownZone'>;

/** The date where the meeting takes place: colleagues far apart agree on which one is next. */
export function todayIn(
  { now, ownZone }: Pick<Services, 'now' | 'ownZone'>,
  zone: TimeZone | null,
): CalendarDate {
  return wallTime(now(), zone ?? ownZone).date;
}

/** Rejects with a reason for the user. */
export async function editDocument(
  services: EditServices,
  id: MeetingId,
  act: (doc: Y.Doc) => boolean,
  exception?: Exception,
): Promise<void> {
  const result = await editStored(services)(id, act, exception);
  if (!result.ok) throw new Error(result.error);
}

/**
 * Creates a document under a derived id, shared with the series link of `from` and with its files. A colleague may have
 * been faster: their copy stays, and if it has not arrived yet, this one merges with it.
 */
export async function createDerived(
  services: Pick<Services, 'library' | 'now'>,
  id: MeetingId,
  from: MeetingId | null,
  seed: (doc: Y.Doc) => void,
): Promise<void> {
  const { library } = services;
  if (from) await inheritSeries(library, from, id);
  await library.create(seed, { id, ...(from && { from }) }).catch(async (error: unknown) => {
    if (!(await listMeetings(library)).some((each) => each.id === id)) throw error;
    await seedStored(services, id, (doc) => checkVersion(doc) === 'empty' && seed(doc));
  });
}
