import type { TimeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { Comment, ThreadAction } from '../../../shared/domain/comments/comment.ts';
import type { CommentId } from '../../../shared/domain/ids.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';

/** What threads need of the meeting. A command gives false when it could not be done. */
export interface Commenting {
  readonly people: readonly Person[];
  readonly readOnly: boolean;
  /** The owner may; others only their own. */
  readonly mayDeleteAll: boolean;
  readonly times: TimeFormat;
  readonly undo: { last(): unknown; undo(step: unknown): boolean };
  /** Keeps what is typed into a field until it is sent. */
  readonly useDraft: (field: string) => [readonly string[], (lines: readonly string[]) => void];
  /** The fields that have a draft. */
  readonly useDraftFields: () => readonly string[];
  readonly isOwn: (comment: Comment) => boolean;
  readonly reply: (thread: CommentId, text: string) => boolean;
  readonly edit: (id: CommentId, text: string) => boolean;
  readonly remove: (id: CommentId) => boolean;
  /** Why it could not be done. */
  readonly act: (thread: CommentId, action: ThreadAction) => MessageKey | null;
}
