import type * as Y from 'yjs';
import { shiftDays } from '../../domain/plan/shift-dates.ts';
import { advance, formatRecurrence, parseRecurrence } from '../../domain/series/recurrence.ts';
import { command } from '../entity.ts';
import { readMeeting } from '../read-meeting.ts';
import { editDay } from './days.ts';
import { editMeta } from './meeting.ts';

/** Skips one date of a recurring meeting: its agenda and actions move to the next. False once it has started. */
export function skipOccurrence(doc: Y.Doc): boolean {
  const { meta, days, run } = readMeeting(doc);
  const rule = parseRecurrence(meta.repeat);
  if (!rule || run.length > 0) return false;
  const dates = days.map(({ date }) => date);
  const next = advance(rule, ...dates);
  const moved = shiftDays(dates, next.anchor);
  command(doc, () => {
    editMeta(doc, { repeat: formatRecurrence(next) });
    for (const [index, day] of days.entries()) editDay(doc, day.id, { date: moved[index] ?? day.date });
  });
  return true;
}
