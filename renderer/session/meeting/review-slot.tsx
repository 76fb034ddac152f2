// Run shows the review of tasks and the minutes to approve, and other features draw them: the app hands them down.

import { createContext, type ReactNode, use } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { approvalItemOf } from '../../../shared/domain/versions/versions.ts';
import { useMeeting } from './meeting-context.tsx';
import { useShowsReview } from './use-review.ts';

export const ReviewContext = createContext<{ readonly tasks?: ReactNode; readonly minutes?: ReactNode }>({});

/** Nothing for any item but the review item and the approval item. */
export function ReviewSlot({ item }: { readonly item: ItemId }): ReactNode {
  const { tasks, minutes } = use(ReviewContext);
  const isReview = useShowsReview(item);
  const isApproval = useMeeting(({ days }) => approvalItemOf(agendaItems(days))?.id === item);
  return (
    <>
      {isApproval && minutes}
      {isReview && tasks}
    </>
  );
}
