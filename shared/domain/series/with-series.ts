// The one step between a stored meeting and every export: it resolves what the meeting takes from its series.

import { addDays } from '../calendar/zones.ts';
import { type Answer, asAnswers } from '../doubts/answers.ts';
import { linesIn } from '../doubts/lines.ts';
import { exportedFollowUp, exportedReview } from '../follow-up/exported.ts';
import { notesWrittenLater } from '../follow-up/old-notes.ts';
import type { MeetingRecord, RecordItem } from '../meeting.ts';
import { marked } from '../plan/confidential.ts';
import { agendaItems } from '../plan/find-item.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import type { CalendarDate } from '../time.ts';
import { withApprovals, withheldTasks } from './approvals.ts';
import { lateMarks } from './late-marks.ts';
import { advance, formatRecurrence } from './recurrence.ts';
import { reviewOf } from './review.ts';
import { seriesCalls } from './series-calls.ts';
import { currentRule, EMPTY_PLAN } from './series-plan.ts';
import { keepsSeriesName, type Series } from './series-registers.ts';
import { scheduleOfSeries } from './series-schedule.ts';

/**
 * `own` is the register of `record`. The meeting's texts and numbers stay as they are.
 * Whatever minutes take from here must also be in `seriesInputs`, or a Markdown folder misses its changes.
 */
export function withSeries(
  record: MeetingRecord,
  own: MeetingRegister,
  found: Series | null,
  today: CalendarDate,
): MeetingRecord {
  if (record.meta.template) return record;
  const series = found ?? { id: own.meeting, document: null, plan: EMPTY_PLAN, all: [] };
  const { withheldTasks: _, ...result } = withMarks(record, lateMarks(own, series, today));
  const item = own.reviewItem;
  const { tasks, missing } = reviewOf(own, series);
  const schedule = scheduleOfSeries(own, series);
  const repeat = repeatOf(series, schedule?.meetings.find(({ isOwn }) => isOwn)?.date ?? own.occurrence);
  const tracker = series.document?.tracker;
  const withheld = withheldTasks(record, series);
  const later = [...(record.laterNotes ?? []), ...notesWrittenLater(own, series)];
  const laterNotes = [...new Map(later.map((note) => [note.key, note])).values()];
  const review = exportedReview({ tasks, missing }, own, series);
  const followUp = exportedFollowUp(own, series, tasks);
  const calls = seriesCalls(own, series);
  return {
    ...withApprovals(result, own, series),
    meta: {
      ...record.meta,
      series:
        (keepsSeriesName(own, today) && record.meta.series) || series.document?.series || record.meta.series,
      ...(repeat && { repeat }),
      ...(tracker !== undefined && { tracker }),
    },
    ...(item && review.tasks.length + missing > 0 && { review: { item, ...review } }),
    ...(own.leftRoom && { leftRoom: own.leftRoom }),
    ...asAnswers([...(record.answers ?? []), ...seriesAnswers(own, series, [review, followUp])]),
    ...(followUp && { followUp }),
    ...(laterNotes.length > 0 && { laterNotes }),
    ...(calls && { seriesCalls: calls }),
    ...(schedule && { schedule }),
    ...(withheld.length > 0 && { withheldTasks: withheld }),
  };
}

/** The answers that other meetings store for the words that `own` takes from them. */
export function seriesAnswers(own: MeetingRegister, series: Series, taken: unknown): readonly Answer[] {
  const given = series.all.flatMap(({ meeting, answers = [] }) => (meeting === own.meeting ? [] : answers));
  const lines = new Set(
    given.length > 0 ? linesIn(taken).flatMap(({ text }) => [text, ...text.split('\n')]) : [],
  );
  return given.filter(({ line }) => lines.has(line));
}

/** The latest rule that has this date. A series that has ended gives none, or an import would start it again. */
function repeatOf({ plan }: Series, date: CalendarDate | undefined): string | null {
  if (!date || !currentRule(plan)) return null;
  const rule = plan.rules.findLast(
    ({ rule }) => rule && (rule.anchor === date || advance(rule, addDays(date, -1)).anchor === date),
  )?.rule;
  return rule ? formatRecurrence({ ...rule, anchor: date }) : null;
}

/** What `applyLateMarks` writes, for a viewer, who cannot. The published seal is taken without them. */
function withMarks(record: MeetingRecord, ids: readonly string[]): MeetingRecord {
  if (ids.length === 0) return record;
  const scheduled = record.proposals.flatMap(({ id, state, item }) =>
    ids.includes(id) && state === 'scheduled' && item ? item : [],
  );
  const secret = new Set([...ids, ...scheduled]);
  const item = (each: RecordItem): RecordItem =>
    marked({ ...each, slots: each.slots.map(item) }, secret.has(each.id));
  return {
    ...record,
    lateMarks: agendaItems(record.days).flatMap(({ id, confidential }) =>
      secret.has(id) && !confidential ? id : [],
    ),
    proposals: record.proposals.map((each) => marked(each, secret.has(each.id))),
    days: record.days.map((day) => ({
      ...marked(day, secret.has(day.id)),
      blocks: day.blocks.map((block) => ({
        ...marked(block, secret.has(block.id)),
        items: block.items.map(item),
      })),
    })),
  };
}
