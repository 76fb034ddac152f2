// The skipped dates, members and handled topics of a series document. Each is a map of plain values, so changes that are
// made apart add up.

import * as Y from 'yjs';
import { compare } from '../../base/sorted.ts';
import type { MeetingId } from '../../domain/ids.ts';
import { SERIES, type SeriesPlan } from '../../domain/series/series-plan.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { MAX_ENTRIES, MAX_FIELD } from '../check-document.ts';
import { hashedUpdate } from '../derived-writes.ts';
import { command, patchEntity } from '../entity.ts';
import { IMPORTED } from '../origins.ts';
import { calendarDate } from '../read-fields.ts';
import { readTable } from '../read-table.ts';
import { isEntityId, metaOf } from '../schema.ts';
import { readRules, setRules } from './rules.ts';

type PlanRoot = 'skipped' | 'members' | 'handled';

function entriesOf(doc: Y.Doc, root: PlanRoot): readonly (readonly [string, unknown])[] {
  return [...doc.getMap(root)]
    .filter(([key]) => isEntityId(key))
    .sort(([a], [b]) => compare(a, b))
    .slice(-MAX_ENTRIES);
}

/** Passes over what it cannot read. */
export function readPlan(doc: Y.Doc): SeriesPlan {
  const valuesOf = <T>(root: PlanRoot, type: string): Record<string, T> =>
    Object.fromEntries(entriesOf(doc, root).filter(([, value]) => typeof value === type)) as Record<
      string,
      T
    >;
  const { recipients, ...fields } = readTable(SERIES, metaOf(doc));
  const skipped = entriesOf(doc, 'skipped').flatMap(([key, value]) => (value === true ? key : []));
  const skippedMeetings = skipped.filter((key) => !calendarDate(key));
  return {
    ...readRules(doc),
    skipped: skipped.flatMap((key) => calendarDate(key) ?? []),
    ...(skippedMeetings.length > 0 && { skippedMeetings }),
    members: valuesOf<boolean>('members', 'boolean'),
    handled: valuesOf<string>('handled', 'string'),
    ...fields,
    ...(typeof recipients === 'string' && recipients.length <= MAX_FIELD && { recipients }),
  };
}

/** The plan of a new series, as derived writes. */
export function seedPlan(doc: Y.Doc, { rules, since }: Pick<SeriesPlan, 'rules' | 'since'>): void {
  const seed = (edit: (to: Y.Doc) => unknown): void => Y.applyUpdate(doc, hashedUpdate([], edit), IMPORTED);
  if (rules.length > 0) seed((to) => setRules(to, rules));
  if (since) seed((to) => setInboxSince(to, since));
}

export function setSkipped(doc: Y.Doc, date: CalendarDate, isSkipped: boolean): true {
  return set(doc, 'skipped', [date], isSkipped);
}

export function setSkippedMeetings(doc: Y.Doc, ids: readonly MeetingId[], isSkipped: boolean): true {
  return set(doc, 'skipped', ids, isSkipped);
}

export function setMembership(doc: Y.Doc, ids: readonly MeetingId[], isIn: boolean): true {
  return set(doc, 'members', ids, isIn);
}

/** `by` is the meeting that took the topic; '' dismisses it, and `null` puts it back. */
export function setHandled(doc: Y.Doc, topic: string, by: MeetingId | '' | null): true {
  return set(doc, 'handled', [topic], by);
}

export function setInboxSince(doc: Y.Doc, since: CalendarDate): true {
  command(doc, () => patchEntity(metaOf(doc), { since }));
  return true;
}

export function setRecipients(doc: Y.Doc, addresses: readonly string[]): true {
  command(doc, () => patchEntity(metaOf(doc), { recipients: addresses.join(', ') }));
  return true;
}

function set(doc: Y.Doc, root: PlanRoot, keys: readonly string[], value: unknown): true {
  command(doc, () => patchEntity(doc.getMap(root), Object.fromEntries(keys.map((key) => [key, value]))));
  return true;
}
