// Write protection for minutes that are *on record*: once a meeting has ended, what they say changes only when a person means to
// correct them (RULES.md, D138). It checks every write except a person's own edit in that meeting's page.

import type * as Y from 'yjs';
import { REVIEW_WRITTEN, reviewEntriesOf } from '../../../shared/doc/follow-up/review.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readMeta } from '../../../shared/doc/rows.ts';
import { rootOf } from '../../../shared/doc/schema.ts';
import { computerZone, wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { isMeetingOver } from '../../../shared/domain/run/meeting-over.ts';
import { wasStarted } from '../../../shared/domain/run/run-log.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { MINUTE } from '../../../shared/domain/time.ts';
import type { Services } from '../services.tsx';
import { type Act, changesMinutes } from './lock.ts';

/**
 * The writers that may change minutes on record. One that `passesLock` also writes into approved or deleted minutes.
 * Confidential marks, updates of action items, the tracker and the layout need no entry: they change nothing that
 * `changesMinutes` compares.
 */
export const EXCEPTIONS = {
  /** Erasing deleted text. */
  erasure: { passesLock: true },
  /** Moving a closed item's words into its session, or back. */
  closing: { passesLock: true },
  /** Publishing a version, and storing the numbers under which lines were sent. */
  publishing: { passesLock: true },
  /** Merging a Quorum file, which brings a colleague's late words as sync would. */
  lateWords: { passesLock: true },
  /** Approving minutes in a later meeting, withdrawing that, and accepting their suggestions. */
  approval: { passesLock: false },
  /** Rewording an action item from a review or a list. */
  rewording: { passesLock: false },
  /** A person adds or corrects one line of a meeting that they chose, or undoes what they did in its page. */
  correction: { passesLock: false },
  /** The first name that a user gives replaces the placeholder under which "@me" listed them. */
  ownName: { passesLock: false },
} as const satisfies Record<string, { readonly passesLock: boolean }>;

export type Exception = keyof typeof EXCEPTIONS;

export type Clock = Pick<Services, 'now'> & Partial<Pick<Services, 'ownZone'>>;

/** A meeting whose timer was used this recently is being held, whatever its date. */
const STILL_HELD = 12 * 60 * MINUTE;

/**
 * Whether a meeting has ended, has been published, or lies before today in its own time zone. Unlike `isPast`, which sorts lists,
 * it reads the document, and spares a meeting that runs past midnight.
 */
export function isPastOrPublished(
  { now, ownZone }: Clock,
  { meta, days, run, publications }: Meeting,
): boolean {
  if (meta.kind || meta.template) return false;
  if (publications.length > 0 || isMeetingOver(days, deriveRun(run))) return true;
  const today = wallTime(now(), meta.timeZone ?? ownZone ?? computerZone()).date;
  return (days.at(-1)?.date ?? today) < today && !run.some(({ at }) => now() - at < STILL_HELD);
}

/** Whether a document holds the minutes of a past meeting, or imported ones. */
export function isOnRecord(clock: Clock, doc: Y.Doc, meeting: Meeting = readMeeting(doc)): boolean {
  return (
    isPastOrPublished(clock, meeting) ||
    (reviewEntriesOf(doc).has(REVIEW_WRITTEN) && !wasStarted(meeting.run))
  );
}

/** Whether `act` would change minutes that are on record. Only such minutes are copied for a dry run. */
export function changesRecord(clock: Clock, doc: Y.Doc, act: Act): boolean {
  return isOnRecord(clock, doc) && changesMinutes(doc, act);
}

/** A first copy comes in parts, and only the last may say that the meeting is over. Whether `act` has to wait for that. */
export function needsWholeCopy(doc: Y.Doc, isArriving: boolean, act: Act): boolean {
  const { kind, template } = readMeta(doc);
  return !kind && !template && (isArriving || rootOf(doc, 'days').size === 0) && changesMinutes(doc, act);
}
