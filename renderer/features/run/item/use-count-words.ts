import { useCallback, useEffect, useMemo } from 'react';
import { reviewNoteText } from '../../../../shared/doc/follow-up/review.ts';
import { overviewOf } from '../../../../shared/doc/schema.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { idsOf } from '../../../../shared/domain/people/aliases.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import type { Finder } from '../../../../shared/domain/search/find-words.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { knownLines } from '../../../editor/find/known-lines.ts';
import type { FoundItem } from '../../../editor/find/use-steps.ts';
import { itemTitle } from '../../../session/meeting/agenda/item-title.ts';
import { homeOf } from '../../../session/meeting/closed/use-closed.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useReview } from '../../../session/meeting/use-review.ts';
import { useRun } from '../run-context.tsx';

/**
 * Counts in the titles and texts of all items, the overview, and in the review's action items and notes. A text is read once, and again
 * after it has changed: while one types the words to look for, nothing is read.
 */
export function useCountWords(): (find: Finder) => readonly FoundItem[] {
  const open = useOpenMeeting();
  const days = useMeeting((meeting) => meeting.days);
  const people = useMeeting((meeting) => meeting.people);
  const review = useReview();
  const { folded } = useRun();
  const known = useMemo(
    () =>
      knownLines(new Map(people.flatMap((person) => idsOf(person).map((id) => [id, person.name] as const)))),
    [people],
  );
  useEffect(() => known.forget, [known]);
  return useCallback(
    (find) =>
      agendaItems(days).map((item, index) => {
        const { doc, meeting } = homeOf(open, item.id) ?? open;
        const title = itemTitle(meeting.getState().days, item.id) ?? '';
        const tasks = review?.own.reviewItem === item.id ? review.tasks : [];
        const notes = tasks.map(({ id }) => reviewNoteText(doc, item.id, id));
        const texts = [itemText(doc, item.id, 'prep'), itemText(doc, item.id, 'minutes'), ...notes];
        if (index === 0) texts.push(overviewOf(open.doc));
        const lines = [
          title,
          ...tasks.map(({ text }) => text),
          ...texts.flatMap((text) => (text ? known.read(text) : [])),
        ];
        const count = lines.reduce((sum, line) => sum + find(line).length, 0);
        const isFolded = folded.has(item.id);
        return { id: item.id, title: isFolded ? t('common.confidentialItem') : title, count, isFolded };
      }),
    [open, days, known, review, folded],
  );
}
