import { exportedReview } from '../../domain/follow-up/exported.ts';
import { notesWrittenLater } from '../../domain/follow-up/old-notes.ts';
import type { MeetingRegister } from '../../domain/registers/register-lines.ts';
import { lateMarks } from '../../domain/series/late-marks.ts';
import { reviewOf } from '../../domain/series/review.ts';
import { seriesCalls } from '../../domain/series/series-calls.ts';
import { inOrder, quotable, type Series } from '../../domain/series/series-registers.ts';
import { dateAfter, scheduleOfSeries } from '../../domain/series/series-schedule.ts';
import { seriesAnswers } from '../../domain/series/with-series.ts';
import type { CalendarDate } from '../../domain/time.ts';

/**
 * Lists what `withSeries` gives the minutes of each meeting of a series, from registers alone. While that and the meeting
 * itself stay the same, so does its file, and the meeting need not be loaded.
 */
export function seriesInputs(series: Series, today: CalendarDate): (own: MeetingRegister) => unknown {
  const { all, document } = series;
  const first = all.find(({ kind }) => !kind);
  const schedule = first && scheduleOfSeries(first, series);
  return (own) => {
    const review = own.reviewItem ? exportedReview(reviewOf(own, series), own, series) : null;
    const approved = all.flatMap(({ firstDay, plannedDay, approvals }) =>
      approvals?.some(({ meeting, date }) => meeting === own.meeting || date === own.firstDay)
        ? [firstDay, plannedDay, approvals]
        : [],
    );
    // A published version may name any earlier meeting, and review its action items.
    const earlier = quotable(series)
      .filter((of) => own.isPublished && (of.kind || inOrder(of, own) < 0))
      .flatMap(({ firstDay, actions, topics = [] }) => [
        firstDay,
        ...[...actions, ...topics].flatMap(({ id, confidential }) => (confidential ? id : [])),
      ]);
    return [
      [
        document?.series,
        document?.tracker,
        Object.entries(document?.layout ?? {}).filter(([name]) => name.startsWith('minutes.')),
      ],
      schedule && dateAfter(schedule, own.hours?.at(-1)?.date),
      lateMarks(own, series, today),
      notesWrittenLater(own, series),
      [review?.tasks, review?.missing, approved, earlier],
      seriesAnswers(own, series, review),
      seriesCalls(own, series),
    ];
  };
}
