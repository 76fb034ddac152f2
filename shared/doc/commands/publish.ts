import type * as Y from 'yjs';
import type { NewId, PublicationId } from '../../domain/ids.ts';
import type { Publication } from '../../domain/meeting.ts';
import type { Approval } from '../../domain/versions/version-facts.ts';
import { versionsOf, versionsWith } from '../../domain/versions/versions.ts';
import { addEntity, command, patchEntity, setMembers } from '../entity.ts';
import { readMeeting } from '../read-meeting.ts';
import { markRemoved } from '../removal.ts';
import { entityOf } from '../schema.ts';

/** Declares the minutes, as they are now, the next version; what is kept of them: shared/publish/published.ts. */
export function publishMinutes(
  doc: Y.Doc,
  newId: NewId,
  { lines, hidden, ...fields }: Omit<Publication, 'id'>,
): PublicationId {
  const id = newId() as PublicationId;
  command(doc, () => {
    const publication = addEntity(doc, 'publications', id, fields);
    setMembers(publication, 'lines', lines);
    setMembers(publication, 'hidden', hidden);
  });
  return id;
}

/** Withdraws the latest version, unless it is approved. Its number stays taken. */
export function withdrawVersion(doc: Y.Doc, version: PublicationId): boolean {
  const latest = versionsOf(readMeeting(doc).publications).at(-1);
  const entity = entityOf(doc, 'publications', version);
  if (!entity || latest?.publication.id !== version || latest.publication.approval) return false;
  command(doc, () => {
    // The oldest stored versions have no number of their own.
    patchEntity(entity, { number: latest.number });
    markRemoved(entity);
  });
  return true;
}

export function approveMinutes(doc: Y.Doc, version: PublicationId, approval: Approval): boolean {
  if (!readMeeting(doc).publications.some(({ id }) => id === version)) return false;
  command(doc, () => entityOf(doc, 'publications', version)?.set('approval', { ...approval }));
  return true;
}

/** From every version that has it. */
export function withdrawApproval(doc: Y.Doc, approval: Approval): boolean {
  const versions = versionsWith(readMeeting(doc).publications, approval);
  command(doc, () => {
    for (const { publication } of versions) entityOf(doc, 'publications', publication.id)?.delete('approval');
  });
  return versions.length > 0;
}
