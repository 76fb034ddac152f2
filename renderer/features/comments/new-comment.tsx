import { type ReactNode, useState } from 'react';
import { commentOnPassage } from '../../../shared/doc/commands/comments.ts';
import type { Selected } from '../../../shared/doc/comments/anchors.ts';
import { MAX_COMMENT } from '../../../shared/domain/comments/comment.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useCommenting } from '../../session/meeting/comments/use-commenting.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useKeptEntry } from '../../session/meeting/saving/use-kept-entry.ts';
import { useServices } from '../../session/services.tsx';
import { CommentForm } from '../../ui/comments/comment-form.tsx';
import styles from '../../ui/comments/comments.module.css';
import { Button } from '../../ui/controls/button.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { announce } from '../../ui/overlays/live-region.tsx';

/** A comment or a suggestion that is being written. */
export function NewComment(props: {
  readonly selected: Selected;
  readonly field: string;
  readonly onClose: () => void;
}): ReactNode {
  const { selected, field } = props;
  const { doc } = useOpenMeeting();
  const { newId } = useServices();
  const commenting = useCommenting();
  const [[kept], keep] = useKeptEntry(`${field}-replacement`);
  const [isAsked, setAsked] = useState(false);
  // A suggestion replaces words within one line.
  const maySuggest = !selected.quote.includes('\n');
  const replacement = maySuggest ? (kept ?? (isAsked ? selected.quote : undefined)) : undefined;
  const isSuggestion = replacement !== undefined && replacement !== selected.quote;
  const close = (): void => {
    keep([]);
    props.onClose();
  };
  const add = (text: string): boolean => {
    commentOnPassage(doc, newId, selected, {
      ...commenting.written(text),
      ...(isSuggestion && { replacement }),
    });
    announce(t('comments.added'));
    close();
    return true;
  };
  return (
    <div className={`${styles.thread} ${styles.active}`}>
      {selected.quote && (
        <blockquote dir="auto" className={styles.quote}>
          {selected.quote}
        </blockquote>
      )}
      <CommentForm
        commenting={commenting}
        label={t('comments.field')}
        verb={t(isSuggestion ? 'comments.suggestSubmit' : 'comments.submit')}
        field={field}
        mayBeEmpty={isSuggestion}
        autoFocus={false}
        head={
          replacement !== undefined && (
            <TextField
              label={t('comments.replaceWith')}
              value={replacement}
              onChange={(typed) => keep([typed])}
              maxLength={MAX_COMMENT}
              autoFocus={isAsked}
            />
          )
        }
        tools={
          maySuggest &&
          selected.quote !== '' &&
          replacement === undefined && (
            <Button size="sm" variant="quiet" onPress={() => setAsked(true)}>
              {t('comments.suggest')}
            </Button>
          )
        }
        onText={add}
        onClose={close}
      />
    </div>
  );
}
