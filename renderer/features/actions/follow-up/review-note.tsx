// Today's note under a reviewed action item. Only a note that is in view or in use has an editor, so that a long review types
// as quickly as the minutes.

import { type ReactNode, use, useCallback, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { openReviewNote, reviewNoteText } from '../../../../shared/doc/follow-up/review.ts';
import { entityOf } from '../../../../shared/doc/schema.ts';
import { deletedTasks } from '../../../../shared/domain/follow-up/exported.ts';
import type { ActionId, ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { NoteCaretsContext } from '../../../editor/carets/caret-source.ts';
import { CommentsContext } from '../../../editor/comments-slot.tsx';
import { focusNote } from '../../../editor/focus-text.ts';
import { TextEditor } from '../../../editor/text-editor.tsx';
import { useKeptMeetings } from '../../../session/library/use-meetings.ts';
import { useLocked, useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useTextServices } from '../../../session/meeting/text/use-text-services.ts';
import type { OpenReview } from '../../../session/meeting/use-review.ts';
import { ConfidentialLine } from '../../../ui/display/confidential-line.tsx';
import { holdTyping } from '../../../ui/hold-typing.ts';
import { NoteField } from '../details/progress.tsx';
import type { ActionEntry } from '../model/action-entry.ts';
import styles from './follow-up.module.css';

export function ReviewNote(props: {
  readonly item: ItemId;
  readonly task: ActionId;
  readonly label: string;
}): ReactNode {
  const { item, task, label } = props;
  const { doc } = useOpenMeeting();
  const readOnly = useLocked();
  const people = useMeeting((meeting) => meeting.people);
  const services = useTextServices(item);
  const carets = use(NoteCaretsContext);
  const box = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(false);
  const [hasFocus, setFocus] = useState(false);
  const text = useSyncExternalStore(
    useCallback(
      (onChange) => {
        const entity = entityOf(doc, 'items', item);
        entity?.observe(onChange);
        return () => entity?.unobserve(onChange);
      },
      [doc, item],
    ),
    () => reviewNoteText(doc, item, task),
  );
  useEffect(() => {
    const observer = new IntersectionObserver((all) => setNear(all.at(-1)?.isIntersecting === true));
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);

  const isLive = !readOnly && text !== null && (isNear || hasFocus);
  const enter = (): void => {
    if (document.activeElement === box.current) focusNote(box.current);
  };
  const goOn = (step: 1 | -1): boolean => {
    const notes = [
      ...(box.current?.closest('section')?.querySelectorAll<HTMLElement>('[data-review-note]') ?? []),
    ];
    const next = box.current && notes[notes.indexOf(box.current) + step];
    next?.focus();
    return Boolean(next);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it stands in for the editor, and hands the focus on to it
    <div
      ref={box}
      className={styles.note}
      data-review-note={readOnly ? undefined : ''}
      {...(!readOnly && (isLive ? { tabIndex: -1 } : { tabIndex: 0, role: 'textbox', 'aria-label': label }))}
      onMouseDown={(event) => {
        if (readOnly || (isLive && event.target !== box.current)) return;
        // The browser would go on to select what was clicked, and leave the new editor without a caret.
        event.preventDefault();
        box.current?.focus();
      }}
      onFocus={() => {
        if (readOnly) return;
        setFocus(true);
        if (isLive) return enter();
        box.current?.focus();
        openReviewNote(doc, item, task);
        holdTyping();
      }}
      onBlur={({ currentTarget, relatedTarget }) =>
        document.hasFocus() && setFocus(currentTarget.contains(relatedTarget))
      }
    >
      {text && (isLive || readOnly || text.length > 0) ? (
        <CommentsContext value={null}>
          <TextEditor
            {...services}
            {...{ text, people, label, carets }}
            placeholder={t('actions.addNote')}
            readOnly={!isLive}
            onReady={enter}
            note={{ onLeave: goOn }}
          />
        </CommentsContext>
      ) : (
        !readOnly && <span className={styles.placeholder}>{t('actions.addNote')}</span>
      )}
    </div>
  );
}

/** A note on a confidential action item is an update, which the series stores. */
export function ConfidentialNote(props: { readonly entry: ActionEntry; readonly label: string }): ReactNode {
  return (
    <div className={styles.note}>
      <NoteField {...props} />
    </div>
  );
}

/** The notes of this review whose action items are gone. One is printed only if its action item is known to have been public. */
export function OrphanedNotes({
  review: { own, tasks, series },
}: {
  readonly review: OpenReview;
}): ReactNode {
  const meetings = useKeptMeetings()?.all ?? [];
  // Where the action item's meeting has not arrived, nobody can tell whether it is confidential.
  const wasHere = (task: ActionId): boolean => {
    const home = own.review?.[task]?.meeting;
    return home ? meetings.some(({ id, waiting }) => id === home && !waiting) : series.document !== null;
  };
  const notes = (own.updates ?? []).flatMap(({ id, item, task }) =>
    item && !tasks.some((each) => each.id === task) && wasHere(task) ? { id, item, task } : [],
  );
  const printed = notes.length > 0 ? deletedTasks(own, series) : [];
  return notes.map(({ id, item, task }) => {
    const isPrinted = printed.some((each) => each.id === task);
    const label = t(isPrinted ? 'actions.review.onDeleted' : 'actions.review.orphan');
    return (
      <div key={id} className={styles.orphan}>
        <p>{label}</p>
        <ReviewNote item={item} task={task} label={label} />
        {!own.hasSecretReview && !isPrinted && <ConfidentialLine />}
      </div>
    );
  });
}
