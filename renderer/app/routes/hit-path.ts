import type { SearchHit } from '../../session/library/use-search.ts';
import { meetingPath, REPORT, wordsPath } from './paths.ts';

/** Where something that was found is read: the line in the texts of its item, the proposal, or the plan of the meeting. */
export function hitPath({
  meeting,
  item,
  proposal,
  line,
  isInList,
  action,
}: Pick<SearchHit, 'meeting' | 'item' | 'proposal' | 'line' | 'isInList' | 'action'>) {
  // A progress note has no item if it was written outside the meeting of its action item.
  if (action && (isInList || !item)) return `${REPORT}/${action}`;
  if (isInList) return REPORT;
  // A scheduled proposal has an item as well; it is the proposal that was found.
  if (proposal) return `/m/${meeting}/plan/${proposal}`;
  if (!item) return meetingPath(meeting, 'plan');
  return line ? wordsPath(meeting, item, line) : meetingPath(meeting, 'run', item);
}
