import { Pencil, Trash2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { Comment } from '../../../shared/domain/comments/comment.ts';
import { shownName } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { IconButton } from '../controls/button.tsx';
import { Avatar } from '../display/avatar.tsx';
import { useUndoToast } from '../overlays/use-undo-toast.ts';
import { CommentForm } from './comment-form.tsx';
import type { Commenting } from './commenting.ts';
import styles from './comments.module.css';

/** One entry of a thread. One's own words can be changed; deleting can be undone. */
export function CommentView(props: {
  readonly comment: Comment;
  readonly commenting: Commenting;
  /** Called before what has the focus goes away. */
  readonly keepFocus: () => void;
}): ReactNode {
  const { comment, commenting, keepFocus } = props;
  const { id, text, action, replacement } = comment;
  const { useDraft } = commenting;
  const [[unsent]] = useDraft(id);
  const [edit, setEdit] = useState<'kept' | 'asked' | null>(unsent ? 'kept' : null);
  const showUndo = useUndoToast(commenting.undo);
  const isOwn = commenting.isOwn(comment);
  const hasTools = !commenting.readOnly && !edit && !action;
  const name = shownName(comment.by);
  const when = commenting.times.dateTime(comment.at);
  const close = (): void => {
    keepFocus();
    setEdit(null);
  };
  return (
    <li>
      <div className={styles.head}>
        <Avatar name={comment.by} size="sm" />
        <span className={styles.byline}>
          <span className={styles.by}>{name}</span>
          <time dateTime={new Date(comment.at).toISOString()}>{when}</time>
          {action && <span>{t(`comments.did.${action}`)}</span>}
        </span>
        {hasTools && isOwn && (
          <IconButton
            size="sm"
            label={t('comments.edit', { when })}
            hideTooltip
            icon={<Pencil size={13} />}
            onPress={() => setEdit('asked')}
          />
        )}
        {hasTools && (isOwn || commenting.mayDeleteAll) && (
          <IconButton
            size="sm"
            label={t('comments.delete', { name, when })}
            hideTooltip
            icon={<Trash2 size={13} />}
            onPress={() => {
              keepFocus();
              if (commenting.remove(id))
                showUndo(isOwn ? t('comments.deleted') : t('comments.deletedOther', { name }));
            }}
          />
        )}
      </div>
      {replacement !== undefined && (
        <p className={styles.text}>
          <i>{t(replacement ? 'comments.replaceWith' : 'comments.suggestsDeleting')}</i>{' '}
          {replacement && <ins dir="auto">{replacement}</ins>}
        </p>
      )}
      {edit && !commenting.readOnly ? (
        <CommentForm
          commenting={commenting}
          label={t('comments.yours')}
          verb={t('common.save')}
          field={id}
          start={text}
          autoFocus={edit === 'asked'}
          mayBeEmpty={replacement !== undefined}
          onText={(next) => {
            const isSaved = next === text || commenting.edit(id, next);
            if (isSaved) close();
            return isSaved;
          }}
          onClose={close}
        />
      ) : (
        text && (
          <p className={styles.text} dir="auto">
            {text}
          </p>
        )
      )}
    </li>
  );
}
