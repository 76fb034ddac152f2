// Up to 0.10, a closed session was approved with the open minutes. That holds for the versions that those releases published:
// a reader's device stores the session's wording before it can change, as a version with the id of the approved one.

import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { PURGE } from '../../../../shared/doc/origins.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { fixNumbers } from '../../../../shared/doc/sent-numbers.ts';
import type { Around } from '../../../../shared/domain/closed/outside.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import { numbersOfLines } from '../../../../shared/domain/registers/registers.ts';
import { thaw } from '../../../../shared/domain/versions/frozen.ts';
import { approvedVersions } from '../../../../shared/domain/versions/versions.ts';
import { closedMinutes, placeIn } from '../../../../shared/publish/closed-minutes.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import { layoutOptions } from '../../../../shared/publish/versions/layout-options.ts';
import type { OpenMeeting } from '../open-meeting.ts';
import { isWhole } from '../room/first-copy.ts';
import type { OwnSession } from './use-closed.ts';

/** The first format of published versions whose approval leaves the closed minutes out. */
const APPROVED_APART = 6;

/** Does nothing if the wording is stored already, or the session has a version of its own. It cannot be undone. */
export function keepApprovedWording(
  doc: OpenMeeting['doc'],
  open: Around,
  participants: readonly PersonId[],
): void {
  const approved = approvedVersions(open.publications).at(-1);
  if (!approved) return;
  const { id, at, by } = approved.publication;
  const { format = 1, layout = {} } = thaw(approved.publication) ?? {};
  const record = readRecord(doc);
  const isSettled = record.publications.some(
    (own) => own.id === id || !open.publications.some((each) => each.id === own.id),
  );
  if (format >= APPROVED_APART || isSettled) return;
  const options = {
    ...{ ...defaultPublishOptions('minutes', at), ...layoutOptions(layout) },
    ...{ confidential: true, partOf: placeIn(open, record) },
  };
  doc.transact(() => {
    fixNumbers(doc, numbersOfLines(record), record.days[0]?.date ?? null, at);
    const version = freezeVersion(closedMinutes(readRecord(doc), open, participants), { by, options });
    publishMinutes(doc, () => id, { ...version, number: approved.number });
  }, PURGE);
}

/** Call it before an approved session is exported or can change, so that its minutes list a change as an amendment. */
export function keepApproved(
  around: OpenMeeting,
  { open, isPreview, outside, participants }: OwnSession,
): void {
  if (!isPreview && open.access.getState().kind === 'edit' && isWhole(open.sync))
    keepApprovedWording(open.doc, { ...around.meeting.getState(), outside }, participants);
}
