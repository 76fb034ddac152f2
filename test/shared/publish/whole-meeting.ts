// Redacting a meeting and writing it in one call, without a host.

import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { layOut } from '../../../shared/publish/build-printable.ts';
import type { Printable } from '../../../shared/publish/layout/model.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { writeWebPage } from '../../../shared/publish/render-web-page.ts';
import { redactWithAmendments } from '../../../shared/publish/versions/amendments.ts';

export function buildPrintable(record: MeetingRecord, options: PublishOptions): Printable {
  return layOut(redactWithAmendments(record, options));
}

export function renderWebPage(record: MeetingRecord, options: PublishOptions): string {
  return writeWebPage(redactWithAmendments(record, options));
}

/** The meeting as a version that was published with this revision (shared/publish/revisions.ts). */
export function ofRevision(record: MeetingRecord, revision: number): MeetingRecord {
  const intact = { isErased: false, isMarked: false, isWithheld: false, moved: [] };
  return { ...record, asVersion: { revision, ...intact } };
}
