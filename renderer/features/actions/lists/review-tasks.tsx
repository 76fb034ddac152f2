// The open tasks of the series in a meeting's review. Until it is over, ticks and notes are stored in this meeting.

import { type ReactNode, useCallback, useEffect, useMemo } from 'react';
import { recordReview } from '../../../../shared/doc/follow-up/review.ts';
import { isReviewedAfter } from '../../../../shared/domain/follow-up/route-change.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import {
  useIsOnRecord,
  useLocked,
  useOpenMeeting,
  useReadOnly,
} from '../../../session/meeting/meeting-context.tsx';
import { type OpenReview, useReview } from '../../../session/meeting/use-review.ts';
import { useToday } from '../../../session/series/use-today.ts';
import { ConfidentialLine } from '../../../ui/display/confidential-line.tsx';
import { ConfidentialNote, OrphanedNotes, ReviewNote } from '../follow-up/review-note.tsx';
import { type ActionEntry, entryOf, reviewEntry } from '../model/action-entry.ts';
import type { LineHref } from '../register-context.ts';
import { type Edit, useEditing } from '../use-editing.ts';
import { FoldedTasks } from './folded-tasks.tsx';
import styles from './task-list.module.css';
import { TaskSection } from './task-list.tsx';

const FIRST = 100;

export function ReviewTasks(props: {
  readonly lineHref: LineHref;
  /** Says who cannot see the action items. It is asked for only where something is shared. */
  readonly renderSharing: (review: OpenReview) => ReactNode;
}): ReactNode {
  const review = useReview();
  const sharingOf = useSharingStates();
  // The copies that an older release wrote into the minutes are that meeting's review.
  const hasCopies = review?.own.actions.some(({ carriedFrom }) => carriedFrom !== null);
  if (!review || ((hasCopies || review.own.isReviewWritten) && review.tasks.length + review.missing === 0))
    return null;
  const isShared = [review.own.meeting, review.series.id].some((id) => sharingOf(id).room);
  return (
    <>
      {isShared && review.tasks.length > 0 && props.renderSharing(review)}
      <ReviewList review={review} title={t('actions.openTasks')} lineHref={props.lineHref} />
    </>
  );
}

/**
 * The rows of a review. Once the meeting is over, `isList` gives the current values. Otherwise the rows keep the values that
 * the meeting left, and only their checkboxes show the current status.
 */
function useRows(
  { tasks, own: register, series }: OpenReview,
  isOver: boolean,
  isList: boolean,
): ReturnType<typeof useEditing> {
  const today = useToday();
  // The document may not name the series that lists it.
  const own = useMemo(() => ({ ...register, seriesId: series.id }), [register, series.id]);
  const now = useEditing(
    useMemo(() => (isOver ? tasks.map(entryOf) : []), [tasks, isOver]),
    own,
  );
  const left = useMemo(
    () =>
      tasks.map((task, index): ActionEntry => {
        const [entry, current] = [reviewEntry(task), now.entries[index]];
        if (!current) return entry;
        const isFixed = isReviewedAfter(own, task, { today, registers: series.all });
        return { ...entry, current, statusNow: current.status, asOf: own.firstDay, isFixed };
      }),
    [tasks, now.entries, own, series, today],
  );
  const then = useEditing(left, own);
  const edit = useCallback<Edit>(
    (changes, words) => (isOver && !changes[0]?.entry.current ? now.edit : then.edit)(changes, words),
    [isOver, now.edit, then.edit],
  );
  return { entries: isList ? now.entries : then.entries, edit };
}

export function ReviewList(props: {
  readonly review: OpenReview;
  readonly title: string;
  /** It is shown without its agenda item, which would say who can read a confidential review. */
  readonly standsAlone?: boolean;
  readonly lineHref: LineHref;
}): ReactNode {
  const { tasks, missing, own, series } = props.review;
  const { id, doc } = useOpenMeeting();
  const [readOnly, isViewOnly, isOver] = [useLocked(), useReadOnly(), useIsOnRecord()];
  const { isFinal = false } = own;
  // Apart from its minutes, a past review is a list like any other.
  const isList = isOver && props.standsAlone === true;
  const { entries, edit } = useRows(props.review, isOver, isList);
  // The review's record says where the action item of each note is, which an erasure needs to know.
  useEffect(() => {
    const noted = tasks.filter(
      (task) => !own.review?.[task.id] && task.reviewed.updates.some(({ update }) => update.item),
    );
    if (readOnly || noted.length === 0) return;
    recordReview(doc, noted);
  }, [tasks, own, readOnly, doc]);
  const { reviewItem, hasSecretReview } = own;
  const renderNote = useCallback(
    (entry: ActionEntry) => {
      const label = t('actions.review.noteOn', { text: entry.text });
      // A review's note is a text of this meeting, which a guest receives even without the action item.
      const hasNote = entry.history?.some(
        ({ update, of }) => update.item === reviewItem && of.meeting === id,
      );
      if (!reviewItem) return null;
      if (entry.confidential && !hasNote)
        return !readOnly && <ConfidentialNote entry={entry} label={label} />;
      return (
        <>
          <ReviewNote item={reviewItem} task={entry.id} label={label} />
          {entry.confidential && !hasSecretReview && <ConfidentialLine />}
        </>
      );
    },
    [id, readOnly, reviewItem, hasSecretReview],
  );
  const sharingOf = useSharingStates();
  const isPrivate =
    sharingOf(series.id).room !== null && !sharingOf(id).room?.invite.series && !sharingOf(id).follows;
  const isAlone = series.all.every(({ meeting }) => meeting === id);
  // Until the review is final, only the tasks that somebody has changed in it are known to be missing.
  const isCounted = missing > 0 && (isFinal || !isAlone);
  const none = isAlone ? 'actions.review.alone' : 'actions.noOpenTasks';
  const isGuest = sharingOf(series.id).room?.guest === true;
  const here = new Set<string>(series.all.map(({ meeting }) => meeting));
  const lacksSome =
    isGuest &&
    Object.entries(series.plan.members).some(([member, isIn]) => isIn && member !== id && !here.has(member));
  return (
    <TaskSection title={props.title}>
      {props.standsAlone && !isList && hasSecretReview && <ConfidentialLine />}
      <FoldedTasks
        entries={entries}
        first={FIRST}
        empty={
          isCounted || (lacksSome && !isFinal && !isAlone)
            ? ''
            : t(isFinal ? 'actions.review.noneThen' : none)
        }
        {...(!isList && { reviewing: own, renderNote })}
        lineHref={props.lineHref}
        edit={edit}
        readOnly={isList ? isViewOnly : readOnly}
      />
      {isOver && !isList && !readOnly && tasks.length > 0 && (
        <p className={styles.hint}>{t('actions.review.over')}</p>
      )}
      <OrphanedNotes review={props.review} />
      {isPrivate && !readOnly && tasks.length > 0 && (
        <p className={styles.hint}>{t('actions.review.unshared')}</p>
      )}
      {hasSecretReview && !isList && !readOnly && tasks.some(({ confidential }) => !confidential) && (
        <p className={styles.hint}>{t('actions.review.publicTasks')}</p>
      )}
      {isCounted && <p className={styles.hint}>{t('actions.review.missing', { count: missing })}</p>}
      {lacksSome && !isCounted && !isFinal && <p className={styles.hint}>{t('actions.review.partial')}</p>}
    </TaskSection>
  );
}
