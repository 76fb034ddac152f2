// The rows of a review: first those to go through, then those that were finished before the meeting, folded into "11 done".
// A row stays in the part where it first appeared, so that no tick moves it, whoever makes it.

import { ChevronDown, ChevronRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { isFinished } from '../../../../shared/domain/registers/tasks.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useIsFinding } from '../../../editor/find/is-finding.ts';
import { Button } from '../../../ui/controls/button.tsx';
import type { ActionEntry } from '../model/action-entry.ts';
import styles from './task-list.module.css';
import { TaskList, type TaskListProps } from './task-list.tsx';

/** Whether it was finished before the meeting, and the review has neither changed it nor anything to decide. */
function isSettled(entry: ActionEntry): boolean {
  const { reviewed } = entry;
  if (!reviewed || !isFinished(entry) || !isFinished(reviewed.found)) return false;
  const { conflicts, updates, old } = reviewed;
  return conflicts.length === 0 && !old.notes?.length && !updates.some(({ update }) => update.inReview);
}

export function FoldedTasks(props: TaskListProps): ReactNode {
  const { entries } = props;
  const [isOpen, setOpen] = useState(false);
  const isFinding = useIsFinding();
  const [wasSettled, setWasSettled] = useState<ReadonlyMap<string, boolean>>(new Map());
  const added = entries.filter(({ key }) => !wasSettled.has(key));
  if (added.length > 0)
    setWasSettled(new Map([...wasSettled, ...added.map((entry) => [entry.key, isSettled(entry)] as const)]));
  const upper = entries.filter(({ key }) => !wasSettled.get(key));
  const lower = entries.filter(({ key }) => wasSettled.get(key));
  // A row that somebody reopens or writes a note on is shown, although the others are folded.
  const shown = isOpen || isFinding ? lower : lower.filter((entry) => !isSettled(entry));
  const finished = lower.filter(isFinished);
  const isAllDone = finished.every(({ status }) => status === 'done');
  return (
    <>
      <TaskList {...props} entries={upper} empty={lower.length > 0 ? '' : props.empty} />
      {lower.length > 0 && (
        <Button
          variant="quiet"
          size="sm"
          className={styles.more}
          icon={isOpen ? <ChevronDown size={14} /> : <ChevronRight size={14} />}
          aria-expanded={isOpen}
          data-folds-text
          onPress={() => setOpen(!isOpen)}
        >
          {t(isAllDone ? 'actions.review.done' : 'actions.review.doneOrCancelled', {
            count: finished.length,
          })}
        </Button>
      )}
      {shown.length > 0 && <TaskList {...props} entries={shown} />}
    </>
  );
}
