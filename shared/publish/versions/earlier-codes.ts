import type { MeetingRecord } from '../../domain/meeting.ts';
import { withoutKnownCodes } from '../without-access.ts';

/**
 * A published review is stored without the passcodes of earlier meetings, because it reaches guests. This puts them back
 * where the series still has the same words, so that a member's export obeys the switch for dial-in details.
 */
export function withEarlierCodes(
  version: MeetingRecord,
  { review, seriesCalls }: MeetingRecord,
): MeetingRecord {
  if (!seriesCalls) return version;
  if (!version.review) return { ...version, seriesCalls };
  const tasks = version.review.tasks.map((task) => {
    const now = review?.tasks.find(({ id }) => id === task.id);
    const whole = now ? [now, ...(now.notes ?? [])].map(({ text }) => text) : [];
    const cut = withoutKnownCodes(whole, seriesCalls);
    const restore = <T extends { readonly text: string }>(line: T): T => ({
      ...line,
      text: whole[cut.indexOf(line.text)] ?? line.text,
    });
    return { ...restore(task), ...(task.notes && { notes: task.notes.map(restore) }) };
  });
  return { ...version, seriesCalls, review: { ...version.review, tasks } };
}
