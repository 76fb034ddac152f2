// Before its day, an item that is opened from Plan has the caret in its preparation notes. Like `toWrite`, this is kept with
// the entry of the browser's history.

import type * as Y from 'yjs';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { computerZone, wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { agendaItems, findItem } from '../../../../shared/domain/plan/find-item.ts';
import { ownStays } from '../../../../shared/domain/run/carried-over.ts';
import { isDueToStart } from '../../../../shared/domain/run/off-plan.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { hasMinutes } from './has-minutes.ts';

/** The state for `navigate(path, { state })`. `null` once the item's day has begun, with or without the timer, or has passed. */
export function toPrepare(doc: Y.Doc, item: ItemId, now: Instant): { readonly prepare: ItemId } | null {
  const { days, meta, run: events } = readMeeting(doc);
  const [day, run, zone] = [findItem(days, item)?.day, deriveRun(events), meta.timeZone ?? computerZone()];
  if (!day || ownStays(day, run).length > 0) return null;
  const isBefore = isDueToStart(day, run, zone, now)
    ? !agendaItems([day]).some(({ id }) => hasMinutes(doc, id))
    : day.date >= wallTime(now, zone).date;
  return isBefore ? { prepare: item } : null;
}
