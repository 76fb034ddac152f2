import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { useLocked, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { ReadersQuestion } from './readers-question.tsx';

/** Asks in turn about the marked items that everybody can read although nobody chose that. `children` follow the last answer. */
export function Unanswered(props: {
  readonly onClose: () => void;
  readonly children?: ReactNode;
}): ReactNode {
  const unanswered = useStore(useOpenMeeting().closed.store, (state) => state.unanswered);
  const isLocked = useLocked();
  // An item leaves the list as soon as it is closed, and its words take longer to move.
  const [asked, setAsked] = useState<ItemId | null>(null);
  const [answered, setAnswered] = useState<readonly ItemId[]>([]);
  const item = isLocked ? null : (asked ?? unanswered.find((each) => !answered.includes(each)) ?? null);
  if (item !== asked) setAsked(item);
  if (!item) return props.children;
  const next = (): void => {
    setAnswered([...answered, item]);
    setAsked(null);
  };
  return <ReadersQuestion key={item} item={item} isUnasked onDone={next} onClose={props.onClose} />;
}
