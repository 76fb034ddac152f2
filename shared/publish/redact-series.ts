// What a copy keeps of the series and of the stored numbers. Part of redact.ts.

import type { MeetingRecord, Publication } from '../domain/meeting.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { numberText } from '../domain/registers/line-numbers.ts';
import { namesOfLines, numbersOfLines } from '../domain/registers/registers.ts';
import { impliedNextDate } from '../domain/series/series-schedule.ts';
import type { Instant } from '../domain/time.ts';
import { BY_RULE, dateByRuleIn } from '../domain/versions/frozen.ts';
import { hasMinutes, type PublishOptions } from './publish-options.ts';

/** `cut` is what remains of `whole`. The review goes with its item, and no number tells of a line that was left out. */
export function redactSeries(
  cut: MeetingRecord,
  whole: MeetingRecord,
  { what }: PublishOptions,
  latest: Publication | undefined,
): MeetingRecord {
  const { review, numbers, schedule: _, lateMarks: __, leftRoom, ...record } = cut;
  // Published minutes read as they were published, whatever becomes of the rule.
  const isOpenEnded = what === 'minutes' && whole.next.length === 0;
  const dates = isOpenEnded && (latest ? dateByRuleIn(latest) : impliedNextDate(whole));
  const shown = new Set(numbers && namesOfLines(cut));
  const kept = [...(numbers ? numbersOfLines(whole) : [])].flatMap(([line, given]) =>
    shown.has(line) ? { line, number: numberText(given), at: 0 as Instant, day: given.fixedOn ?? null } : [],
  );
  return {
    ...record,
    ...(dates && { next: [{ id: BY_RULE, title: '', dates, mode: '', note: '' }] }),
    ...(agendaItems(cut.days).some(({ id }) => id === review?.item) &&
      review && {
        review: hasMinutes(what)
          ? review
          : { ...review, tasks: review.tasks.map(({ notes: _, reworded: __, ...task }) => task) },
      }),
    ...(leftRoom &&
      hasMinutes(what) && {
        leftRoom: leftRoom.filter(({ person }) => cut.people.some(({ id }) => id === person)),
      }),
    ...(kept.length > 0 && { numbers: kept }),
  };
}
