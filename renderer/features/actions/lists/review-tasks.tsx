// The open tasks of the series in a meeting's review. A change is written to the task's own line, with a progress note.

import { type ReactNode, useCallback, useMemo } from 'react';
import { recordReview, recordReviewNotes } from '../../../../shared/doc/series/review-entries.ts';
import { knowPeople } from '../../../../shared/domain/people/known-people.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useOpenMeeting, useReadOnly } from '../../../session/meeting/meeting-context.tsx';
import { type OpenReview, useReview } from '../../../session/meeting/use-review.ts';
import { useToday } from '../../../session/series/use-today.ts';
import { useServices } from '../../../session/services.tsx';
import { type Edit, useEditing } from '../editing/use-editing.ts';
import { useWriteOpen } from '../editing/use-write.ts';
import { entryOf } from '../model/action-entry.ts';
import type { ActionChange } from '../model/change-action.ts';
import { noteKeys, reviewedStatuses, withChangeNote } from '../model/change-note.ts';
import type { LineHref } from '../register-context.ts';
import { useMe } from '../use-me.ts';
import styles from './task-list.module.css';
import { TaskList, TaskSection } from './task-list.tsx';

const FIRST = 100;

export function ReviewTasks({ lineHref }: { readonly lineHref: LineHref }): ReactNode {
  const review = useReview();
  // The copies that an older release wrote into the minutes are that meeting's review.
  const hasCopies = review?.own.actions.some(({ carriedFrom }) => carriedFrom !== null);
  if (!review || ((hasCopies || review.own.isReviewWritten) && review.tasks.length + review.missing === 0))
    return null;
  return <ReviewList review={review} title={t('actions.openTasks')} lineHref={lineHref} />;
}

export function ReviewList(props: {
  readonly review: OpenReview;
  readonly title: string;
  readonly lineHref: LineHref;
}): ReactNode {
  const { tasks, missing, own, series } = props.review;
  const { id } = useOpenMeeting();
  const { name } = useServices().me;
  const readOnly = useReadOnly();
  const today = useToday();
  const write = useWriteOpen();
  const people = useMemo(() => knowPeople([own, ...series.all]), [own, series]);
  const { me } = useMe(people);
  const { isFinal = false } = own;
  const record = useCallback(
    (changes: readonly ActionChange[], isUndo: boolean): void => {
      const reviewed = reviewedStatuses(changes, { isFinal, isUndo });
      const notes = noteKeys(changes);
      if (reviewed.length + notes.length > 0)
        void write(id, (doc) => recordReview(doc, reviewed, true) && recordReviewNotes(doc, notes, isUndo));
    },
    [write, id, isFinal],
  );
  const editing = useEditing(
    useMemo(() => tasks.map(entryOf), [tasks]),
    write,
    record,
  );
  const review = own.notes ? id : null;
  const edit = useCallback<Edit>(
    (changes, words) =>
      editing.edit(
        changes.map((change) =>
          withChangeNote(change, { id: people.idIn(change.entry.of, me), name }, today, review),
        ),
        words,
      ),
    [editing.edit, people, me, name, today, review],
  );
  const isAlone = series.all.every(({ meeting }) => meeting === id);
  // Until the review is final, only the tasks that somebody has changed in it are known to be missing.
  const isCounted = missing > 0 && (isFinal || !isAlone);
  const none = isAlone ? 'actions.review.alone' : 'actions.noOpenTasks';
  const isGuest = useSharingStates()(series.id).room?.guest === true;
  const here = new Set<string>(series.all.map(({ meeting }) => meeting));
  const lacksSome =
    isGuest &&
    Object.entries(series.plan.members).some(([member, isIn]) => isIn && member !== id && !here.has(member));
  return (
    <TaskSection title={props.title}>
      <TaskList
        entries={editing.entries}
        first={FIRST}
        empty={isCounted ? '' : t(isFinal ? 'actions.review.noneThen' : none)}
        reviewing={own}
        lineHref={props.lineHref}
        edit={edit}
        readOnly={readOnly}
      />
      {own.hasSecretReview && !readOnly && tasks.some(({ confidential }) => !confidential) && (
        <p className={styles.hint}>{t('actions.review.publicTasks')}</p>
      )}
      {isCounted && <p className={styles.hint}>{t('actions.review.missing', { count: missing })}</p>}
      {lacksSome && !isCounted && !isFinal && <p className={styles.hint}>{t('actions.review.partial')}</p>}
    </TaskSection>
  );
}
