import { useMemo } from 'react';
import { useStore } from 'zustand';
import {
  acceptSuggestion,
  addReply,
  editComment,
  markThread,
  removeComment,
  type Signature,
  type Written,
} from '../../../../shared/doc/commands/comments.ts';
import { listedName } from '../../../../shared/doc/people/read-claims.ts';
import type { Comment, ThreadAction } from '../../../../shared/domain/comments/comment.ts';
import { mentionsIn } from '../../../../shared/domain/comments/mentions.ts';
import type { CommentId } from '../../../../shared/domain/ids.ts';
import { ownPersonId } from '../../../../shared/domain/people/claims.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { isLocked } from '../../library/lock.ts';
import { isOwner } from '../../library/rooms/room-memory.ts';
import { useServices } from '../../services.tsx';
import { useAccess, useMeeting, useOpenMeeting } from '../meeting-context.tsx';
import { useKeptEntry, useKeptFields } from '../saving/use-kept-entry.ts';
import { useTimeFormat } from '../use-time-format.ts';

/** What the person here can do with the open meeting's comments: `Commenting` of ui/comments, and `written`. */
export function useCommenting() {
  const { doc, undo, sync } = useOpenMeeting();
  const mayDeleteAll = useStore(sync.room, ({ room }) => !room || isOwner(room));
  const { me, now, newId } = useServices();
  const times = useTimeFormat();
  const people = useMeeting((meeting) => meeting.people);
  const readOnly = useAccess().kind !== 'edit';
  return useMemo(() => {
    const author = ownPersonId(me.user);
    const signed = (): Signature => ({ by: listedName(doc, people, me), at: now(), author });
    const written = (text: string): Written => ({ ...signed(), text, mentions: mentionsIn(text, people) });
    return {
      ...{ people, readOnly, mayDeleteAll, undo, written, times, useDraft: useKeptEntry },
      useDraftFields: useKeptFields,
      isOwn: (comment: Comment) => (comment.author ? comment.author === author : comment.by === me.name),
      reply: (thread: CommentId, text: string) => addReply(doc, newId, thread, written(text)) !== null,
      edit: (id: CommentId, text: string) =>
        editComment(doc, id, text, mentionsIn(text, people), { newId, signature: signed() }),
      remove: (id: CommentId) => removeComment(doc, id),
      act: (thread: CommentId, action: ThreadAction): MessageKey | null => {
        if (action !== 'accept')
          return markThread(doc, newId, thread, action, signed()) ? null : 'comments.threadGone';
        if (isLocked(doc)) return 'app.edit.locked';
        return acceptSuggestion(doc, newId, thread, signed()) === 'accepted' ? null : 'comments.textChanged';
      },
    };
  }, [doc, undo, me, now, newId, times, people, readOnly, mayDeleteAll]);
}
