// Which meetings of the library look like the same meeting as another. Pure.

import { plannedDayOf } from '../../../shared/domain/run/held-dates.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';

type Meetings = readonly MeetingSummary[];
type Likeness = Pick<MeetingSummary, 'title' | 'firstDay' | 'plannedDay'>;

const isMeeting = ({ kind, template, isUntouched }: MeetingSummary): boolean =>
  !kind && !template && !isUntouched;
const isListed = (one: MeetingSummary): boolean => one.deletedAt === null && isMeeting(one);
const isAlike = (a: Likeness, b: Likeness): boolean =>
  isSameDay(a, b) && a.title !== '' && a.title === b.title;

export function isSameDay(a: Omit<Likeness, 'title'>, b: Omit<Likeness, 'title'>): boolean {
  return a.firstDay === b.firstDay || plannedDayOf(a) === plannedDayOf(b);
}

/** One with its day and title, or else with its file, preferably on that day. Only a file of a known size is hashed. */
export function findDuplicate(
  all: Meetings,
  meeting: Likeness,
  file: { readonly size: number; readonly hash: () => string },
): MeetingSummary | undefined {
  const alike = all.find((one) => isAlike(one, meeting) && isListed(one));
  if (alike) return alike;
  const size = `${file.size}/`;
  const copies = all.filter(
    (one) => one.original?.startsWith(size) && isListed(one) && one.original === size + file.hash(),
  );
  return copies.find((one) => isSameDay(one, meeting)) ?? copies[0];
}

/** How many of these deleted documents are meetings that the library has again. */
export function countDuplicates(all: Meetings, deleted: Meetings): number {
  // A file may have been imported again to correct its date. Start now gives all of a day's meetings one title.
  const isSame = (a: MeetingSummary, b: MeetingSummary): boolean =>
    (a.original !== undefined && a.original === b.original) ||
    (isAlike(a, b) && a.startMinutes === b.startMinutes);
  return deleted.filter((old) => isMeeting(old) && all.some((one) => isListed(one) && isSame(one, old)))
    .length;
}

/** Those that share their day and original file with another, however that came: by Undo, a backup or a colleague. */
export function importedTwice(meetings: Meetings): ReadonlySet<MeetingSummary> {
  const copies = Map.groupBy(
    meetings.filter(({ original }) => original),
    ({ firstDay, original }) => `${firstDay}/${original}`,
  );
  return new Set([...copies.values()].filter(({ length }) => length > 1).flat());
}
