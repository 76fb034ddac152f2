// Run and Plan show questions that Publish's code draws and answers: the app hands them down.

import { createContext, type ReactNode, use, useMemo } from 'react';
import { findLikelySame } from '../../../shared/domain/people/likely-same.ts';
import { useLocked, useMeeting } from './meeting-context.tsx';

export const QuestionsContext = createContext<{ readonly all?: ReactNode; readonly samePeople?: ReactNode }>(
  {},
);

/** Offers to merge "Carl" into "Carl Ostrom". Its code is loaded only when there is such a pair. */
export function SamePeopleSlot(): ReactNode {
  const { samePeople } = use(QuestionsContext);
  const people = useMeeting((meeting) => meeting.people);
  const hasPair = useMemo(() => findLikelySame(people).length > 0, [people]);
  return !useLocked() && hasPair && samePeople;
}
