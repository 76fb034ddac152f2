import { type ReactNode, use } from 'react';
import { isMeetingOver } from '../../../../shared/domain/run/meeting-over.ts';
import { CURRENT_MINUTES } from '../../../editor/focus-text.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { QuestionsContext } from '../../../session/meeting/question-slots.tsx';
import { PanelBoundary } from '../../../ui/error-boundaries.tsx';
import { useRun } from '../run-context.tsx';
import styles from './run-bar.module.css';

/** The room that the editor's toolbar may take at the top of the minutes. */
const TOOLBAR_PX = 64;

/** From End until the minutes are published, whoever runs the meeting is asked about what they would state. */
export function EndedQuestions({ isInBar }: { readonly isInBar?: boolean }): ReactNode {
  const { state, days, canControl } = useRun();
  const { all } = use(QuestionsContext);
  const isDraft = useMeeting(({ publications }) => publications.length === 0);
  if (!canControl || !isDraft || !isMeetingOver(days, state)) return null;
  const list = <PanelBoundary>{all}</PanelBoundary>;
  return isInBar ? (
    <div ref={keepMinutesInSight} className={styles.questions}>
      {list}
    </div>
  ) : (
    list
  );
}

/** Scroll anchoring holds the minutes in their place on screen, which the list above them may now cover. */
function keepMinutesInSight(list: HTMLDivElement): () => void {
  const reveal = (): void => {
    const minutes = document.querySelector(CURRENT_MINUTES);
    const caret = getSelection()?.focusNode;
    const line =
      minutes?.contains(caret ?? null) && (caret instanceof Element ? caret : caret?.parentElement);
    const shown = line || minutes;
    if (shown && shown.getBoundingClientRect().bottom < list.getBoundingClientRect().bottom + TOOLBAR_PX)
      shown.scrollIntoView({ block: 'end' });
  };
  const observer = new ResizeObserver(() => list.offsetHeight > 0 && requestAnimationFrame(reveal));
  observer.observe(list);
  return () => observer.disconnect();
}
