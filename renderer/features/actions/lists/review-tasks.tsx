// The open tasks of the series in a meeting's review. Ticks and notes are stored in this meeting.

import { type ReactNode, useCallback, useEffect, useMemo } from 'react';
import { recordReview } from '../../../../shared/doc/follow-up/review.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useLocked, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { type OpenReview, useReview } from '../../../session/meeting/use-review.ts';
import { upgradeSeries } from '../../../session/series/follow-up.ts';
import { useServices } from '../../../session/services.tsx';
import { ConfidentialLine } from '../../../ui/display/confidential-line.tsx';
import { useEditing } from '../editing/use-editing.ts';
import { useWriteOpen } from '../editing/use-write.ts';
import { OrphanedNotes, ReviewNote } from '../follow-up/review-note.tsx';
import { type ActionEntry, reviewEntry } from '../model/action-entry.ts';
import type { LineHref } from '../register-context.ts';
import styles from './task-list.module.css';
import { TaskList, TaskSection } from './task-list.tsx';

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

export function ReviewList(props: {
  readonly review: OpenReview;
  readonly title: string;
  /** It is shown without its agenda item, which would say who can read a confidential review. */
  readonly standsAlone?: boolean;
  readonly lineHref: LineHref;
}): ReactNode {
  const { tasks, missing, own, series } = props.review;
  const { id, doc } = useOpenMeeting();
  const services = useServices();
  const readOnly = useLocked();
  const { isFinal = false } = own;
  const { entries, edit } = useEditing(
    useMemo(() => tasks.map(reviewEntry), [tasks]),
    useWriteOpen(),
    own,
  );
  // The review's record says where the action item of each note is, which an erasure needs to know.
  useEffect(() => {
    const noted = tasks.filter(
      (task) => !own.review?.[task.id] && task.reviewed.updates.some(({ update }) => update.item),
    );
    if (readOnly || noted.length === 0) return;
    recordReview(doc, noted);
    upgradeSeries(services, id).catch(console.warn);
  }, [tasks, own, readOnly, doc, services, id]);
  const { reviewItem, hasSecretReview } = own;
  const renderNote = useCallback(
    ({ id, text, confidential }: ActionEntry) =>
      reviewItem && (
        <>
          <ReviewNote item={reviewItem} task={id} label={t('actions.review.noteOn', { text })} />
          {/* The note is stored in this meeting, so a guest who lacks the action item still receives it. */}
          {confidential && !hasSecretReview && <ConfidentialLine />}
        </>
      ),
    [reviewItem, hasSecretReview],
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
      {props.standsAlone && hasSecretReview && <ConfidentialLine />}
      <TaskList
        entries={entries}
        first={FIRST}
        empty={isCounted ? '' : t(isFinal ? 'actions.review.noneThen' : none)}
        reviewing={own}
        renderNote={renderNote}
        lineHref={props.lineHref}
        edit={edit}
        readOnly={readOnly}
      />
      <OrphanedNotes review={props.review} />
      {isPrivate && !readOnly && tasks.length > 0 && (
        <p className={styles.hint}>{t('actions.review.unshared')}</p>
      )}
      {hasSecretReview && !readOnly && tasks.some(({ confidential }) => !confidential) && (
        <p className={styles.hint}>{t('actions.review.publicTasks')}</p>
      )}
      {isCounted && <p className={styles.hint}>{t('actions.review.missing', { count: missing })}</p>}
      {lacksSome && !isCounted && !isFinal && <p className={styles.hint}>{t('actions.review.partial')}</p>}
    </TaskSection>
  );
}
