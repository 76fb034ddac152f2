import type { MeetingRegister } from '../registers/register-lines.ts';
import type { Series } from './series-registers.ts';
import { undatedName } from './undated-name.ts';

/**
 * Whether a meeting stands beside the regular ones of its series, as a quarterly does beside the weekly call. A meeting that
 * was made from the standing agenda has the ids of its days. Any other is regular only with its title and number of days.
 */
export function hasOwnAgenda(
  { title, hours = [] }: Pick<MeetingRegister, 'title' | 'hours'>,
  { document }: Pick<Series, 'document'>,
): boolean {
  const standing = document?.hours ?? [];
  if (!document || standing.length === 0 || hours.length === 0) return false;
  if (hours.some(({ id }) => standing.some((day) => day.id === id))) return false;
  return hours.length !== standing.length || undatedName(title) !== (document.title || document.series);
}

/** The meetings of a series that have an agenda of their own, the oldest first. */
export function withOwnAgenda(series: Series): readonly MeetingRegister[] {
  return series.all.filter((each) => !each.kind && hasOwnAgenda(each, series));
}
