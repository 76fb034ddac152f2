// The minutes of an earlier meeting, which is not open: reading what there is to approve, and approving it.

import { approveMinutes } from '../../../../shared/doc/commands/publish.ts';
import { openSuggestions } from '../../../../shared/doc/comments/read-threads.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import type { PlacedThread } from '../../../../shared/domain/comments/threads.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Series } from '../../../../shared/domain/series/series-registers.ts';
import type { Approval } from '../../../../shared/domain/versions/version-facts.ts';
import { nextVersion, versionsOf } from '../../../../shared/domain/versions/versions.ts';
import { UserError } from '../../../../shared/i18n/message.ts';
import type { PublishOptions } from '../../../../shared/publish/publish-options.ts';
import { latestPublished, type Published } from '../../../../shared/publish/published.ts';
import { openVersion } from '../../../../shared/publish/versions/open-version.ts';
import type { EditServices } from '../../../session/library/edit-stored.ts';
import { fixNumbersIn } from '../../../session/library/exports/fix-numbers.ts';
import type { OpenMeeting } from '../../../session/meeting/open-meeting.ts';
import { type Outgoing, outgoingOf } from '../outgoing.ts';
import { storeVersion } from '../store-version.ts';

export interface EarlierMinutes {
  readonly published: Published | null;
  readonly next: number;
  readonly suggestions: readonly PlacedThread[];
  /** Those of its latest version, where that is stored. */
  readonly options: PublishOptions | null;
}

/** Rejects with a reason for the user. */
export async function readEarlier({ library }: EditServices, id: MeetingId): Promise<EarlierMinutes> {
  const opened = await library.open(id);
  if (!opened.ok) throw new UserError(opened.error.reason);
  try {
    const { doc } = opened.value;
    const record = readRecord(doc);
    const latest = versionsOf(record.publications).at(-1);
    const version = latest && openVersion(record, latest);
    return {
      published: latestPublished(record),
      next: nextVersion(record.publications),
      suggestions: openSuggestions(doc),
      options: version?.ok ? version.value.options : null,
    };
  } finally {
    await opened.value.close();
  }
}

/** For minutes that were corrected in the meeting that approves them, or never published. */
export function publishAndApprove(
  services: EditServices,
  open: Pick<OpenMeeting, 'id' | 'doc'>,
  how: { readonly series: Series; readonly options: PublishOptions; readonly approval: Approval },
): boolean {
  const { doc } = open;
  const read = (): Outgoing => outgoingOf(open, readRecord(doc), how.series, how.approval.date);
  // Its own numbers are fixed at once; those of the tasks that it reviews follow this edit.
  fixNumbersIn(services, read().numbered, { ...open, readOnly: false }).catch(console.warn);
  return approveMinutes(doc, storeVersion(doc, services, read(), how.options), how.approval);
}
