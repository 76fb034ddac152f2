import type * as Y from 'yjs';
import { storedDefaults } from '../../domain/fields/field.ts';
import { ATTACHMENT } from '../../domain/fields/tables.ts';
import type { AttachmentId, ItemId, NewId } from '../../domain/ids.ts';
import type { Attachment } from '../../domain/meeting.ts';
import { addListed, editEntity, removeEntity } from '../change.ts';
import { keepingConfidential } from '../confidential.ts';
import { command } from '../entity.ts';
import { readMeeting } from '../read-meeting.ts';
import { isRemoved } from '../removal.ts';
import { entityOf, REMOVED } from '../schema.ts';

export type AttachmentFields = Partial<Omit<Attachment, 'id'>>;

/** Adds the reference to a file; its bytes never enter the document. */
export function addAttachment(doc: Y.Doc, newId: NewId, fields: AttachmentFields): AttachmentId {
  const id = newId() as AttachmentId;
  addListed(doc, 'attachments', id, { ...storedDefaults(ATTACHMENT), ...fields });
  return id;
}

/** A file whose bytes are kept on this computer. */
export type KeptFile = Pick<Attachment, 'name' | 'type' | 'author' | 'date' | 'transcript' | 'offset'> & {
  readonly size: number;
  readonly sha256: string;
};

export interface AttachedFile {
  readonly id: AttachmentId;
  /** `given`: it was only listed, by the same name, and has its file now. `there`: the same file was attached already. */
  readonly how: 'added' | 'given' | 'there';
}

/** Attaches files to an item, or to the meeting as a whole (`null`), as one step to undo. */
export function attachFiles(
  doc: Y.Doc,
  newId: NewId,
  files: readonly KeptFile[],
  item: ItemId | null,
): readonly AttachedFile[] {
  return command(doc, () =>
    files.map((file): AttachedFile => {
      const { attachments } = readMeeting(doc);
      const same = attachments.find((other) => other.sha256 === file.sha256 && other.item === item);
      if (same) return { id: same.id, how: 'there' };
      const listed = attachments.find((other) => isWaitingFor(other, file, item));
      if (!listed) return { id: addAttachment(doc, newId, { ...file, item }), how: 'added' };
      editAttachment(doc, listed.id, { ...contentOf(file), item: item ?? listed.item });
      return { id: listed.id, how: 'given' };
    }),
  );
}

/** What an entry that was only listed takes from its file. A transcript's date is part of its content. */
export function contentOf({ name: _, author: __, date, ...content }: KeptFile): AttachmentFields {
  return content.transcript ? { ...content, date } : content;
}

/** Listed without bytes, as pages list their files, by this name; not if that is the file of another item. */
function isWaitingFor(listed: Attachment, { name }: KeptFile, item: ItemId | null): boolean {
  if (listed.sha256 !== null || listed.name.trim().toLowerCase() !== name.trim().toLowerCase()) return false;
  return listed.item === null || item === null || listed.item === item;
}

/** A confidential file stays so in another place, unless the patch says otherwise. */
export function editAttachment(doc: Y.Doc, id: AttachmentId, patch: AttachmentFields): boolean {
  const edit = (): boolean => editEntity(doc, 'attachments', id, patch);
  return patch.confidential === undefined ? keepingConfidential(doc, edit) : edit();
}

export function removeAttachment(doc: Y.Doc, id: AttachmentId): boolean {
  return removeEntity(doc, 'attachments', id);
}

/** Brings back removed files, unless they were erased. To be called in a command. */
export function restoreAttachments(doc: Y.Doc, ids: readonly AttachmentId[]): void {
  for (const id of ids) {
    const file = entityOf(doc, 'attachments', id);
    if (file?.get('sha256') && isRemoved(file)) file.set(REMOVED, false);
  }
}
