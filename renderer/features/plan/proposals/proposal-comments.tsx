// What people say about a proposal before it has a place: a short thread on its card. One's own words can be changed;
// taking out can be undone.

import { Pencil, X } from 'lucide-react';
import { type KeyboardEvent, useState } from 'react';
import { addComment, editComment, removeComment } from '../../../../shared/doc/commands/comments.ts';
import { formatClock, formatDate } from '../../../../shared/domain/calendar/display.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { ProposalId } from '../../../../shared/domain/ids.ts';
import type { Comment } from '../../../../shared/domain/meeting.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useKeptEntry } from '../../../session/meeting/saving/use-kept-entry.ts';
import { useServices } from '../../../session/services.tsx';
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { Avatar } from '../../../ui/display/avatar.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { usePlan } from '../plan-context.tsx';
import styles from './comments.module.css';

export function ProposalComments(props: {
  readonly proposal: ProposalId;
  readonly title: string;
  readonly comments: readonly Comment[];
  readonly onClose: () => void;
}) {
  const { proposal, title, comments } = props;
  const { doc, newId, readOnly } = usePlan();
  const { me, now } = useServices();
  const add = (text: string) => {
    addComment(doc, newId, proposal, { by: me.name, at: now(), text });
    announce(t('proposals.comments.added'));
  };
  return (
    <section className={styles.thread} aria-label={t('proposals.comments.on', { title })}>
      {comments.length > 0 && (
        <ul className={styles.list}>
          {comments.map((comment) => (
            <Said key={comment.id} comment={comment} isOwn={comment.by === me.name && !readOnly} />
          ))}
        </ul>
      )}
      {!readOnly && (
        <CommentForm
          label={t('proposals.comments.field')}
          verb={t('proposals.comments.submit')}
          field={proposal}
          start=""
          onText={add}
          onClose={props.onClose}
        />
      )}
    </section>
  );
}

function Said({ comment, isOwn }: { readonly comment: Comment; readonly isOwn: boolean }) {
  const { doc, ownZone, readOnly, undoable } = usePlan();
  const [isEdited, setEdited] = useState(false);
  const by = shownName(comment.by);
  const when = moment(comment.at, ownZone);
  return (
    <li className={styles.comment}>
      <div className={styles.head}>
        <Avatar name={comment.by} size="sm" />
        <span className={styles.byline}>
          <span className={styles.by}>{by}</span>
          <time className={styles.when} dateTime={new Date(comment.at).toISOString()}>
            {when}
          </time>
        </span>
        {isOwn && !isEdited && (
          <IconButton
            size="sm"
            label={t('proposals.comments.edit', { when })}
            hideTooltip
            icon={<Pencil size={13} />}
            onPress={() => setEdited(true)}
          />
        )}
        {!readOnly && !isEdited && (
          <IconButton
            size="sm"
            label={t('proposals.comments.delete', { name: by, when })}
            hideTooltip
            icon={<X size={13} />}
            onPress={() =>
              undoable(
                isOwn ? t('proposals.comments.deleted') : t('proposals.comments.deletedOther', { name: by }),
                () => removeComment(doc, comment.id),
              )
            }
          />
        )}
      </div>
      {isEdited ? (
        <CommentForm
          label={t('proposals.comments.yours')}
          verb={t('common.save')}
          field={comment.id}
          start={comment.text}
          onText={(text) => {
            if (text !== comment.text) editComment(doc, comment.id, text);
            setEdited(false);
          }}
          onClose={() => setEdited(false)}
        />
      ) : (
        <p className={styles.text} dir="auto">
          {comment.text}
        </p>
      )}
    </li>
  );
}

/** Enter sends, Shift Enter begins a new line, Escape closes it. */
function CommentForm(props: {
  readonly label: string;
  readonly verb: string;
  /** Names the place where its text waits until it is sent. */
  readonly field: string;
  readonly start: string;
  readonly onText: (text: string) => void;
  readonly onClose: () => void;
}) {
  const [[text = props.start], keep] = useKeptEntry(props.field);
  const tidy = text.trim();
  const close = () => {
    keep([]);
    props.onClose();
  };
  const send = () => {
    if (tidy === '') return;
    props.onText(tidy);
    keep([]);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'Enter' && !event.shiftKey) {
      event.preventDefault();
      send();
    } else if (event.key === 'Escape') {
      event.preventDefault();
      event.stopPropagation();
      close();
    }
  };
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        send();
      }}
    >
      <TextField
        label={props.label}
        hideLabel
        multiline
        rows={2}
        value={text}
        onChange={(typed) => keep([typed])}
        onKeyDown={onKeyDown}
        autoFocus
        placeholder={t('proposals.comments.placeholder')}
        maxLength={4000}
        className={styles.field}
      />
      <div className={styles.formActs}>
        <Button type="submit" size="sm" isDisabled={tidy === ''}>
          {props.verb}
        </Button>
        <Button size="sm" variant="quiet" onPress={close}>
          {props.start !== '' ? t('common.cancel') : t('common.close')}
        </Button>
      </div>
    </form>
  );
}

/** "Tue 10 Mar, 14:02", by the reader's clock. */
function moment(at: Instant, zone: TimeZone): string {
  const { date, minutes } = wallTime(at, zone);
  return `${formatDate(date, 'short')}, ${formatClock(minutes)}`;
}
