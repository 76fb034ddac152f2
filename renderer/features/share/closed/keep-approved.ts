// A closed session is approved with the open minutes, by somebody who may not read it. So a reader's device stores its
// wording before that can change, as a version with the id of the approved one. The approval stays in the open meeting.

import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { PURGE } from '../../../../shared/doc/origins.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import type { Around } from '../../../../shared/domain/closed/outside.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import { approvedVersions } from '../../../../shared/domain/versions/versions.ts';
import { closedMinutes } from '../../../../shared/publish/closed-minutes.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import type { OwnSession } from '../../../session/meeting/closed/use-closed.ts';
import type { OpenMeeting } from '../../../session/meeting/open-meeting.ts';

/** Does nothing if the open minutes are not approved, or the wording is stored already. It cannot be undone. */
export function keepApprovedWording(
  doc: OpenMeeting['doc'],
  open: Around,
  participants: readonly PersonId[],
): void {
  const approved = approvedVersions(open.publications).at(-1);
  const record = readRecord(doc);
  if (!approved || record.publications.some(({ id }) => id === approved.publication.id)) return;
  const { id, at, by } = approved.publication;
  const options = { ...defaultPublishOptions('minutes', at), confidential: true };
  const version = freezeVersion(closedMinutes(record, open, participants), { by, options });
  doc.transact(() => publishMinutes(doc, () => id, { ...version, number: approved.number }), PURGE);
}

/** Call it before an approved session can change, so that its minutes list the change as an amendment. */
export function keepApproved(
  around: OpenMeeting,
  { open, isPreview, outside, participants }: OwnSession,
): void {
  if (!isPreview && open.access.getState().kind === 'edit')
    keepApprovedWording(open.doc, { ...around.meeting.getState(), outside }, participants);
}
