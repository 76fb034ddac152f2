import { withoutFollowUp } from '../../../shared/domain/follow-up/current-values.ts';
import { withoutLaterNotes } from '../../../shared/domain/follow-up/old-notes.ts';
import type { MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import { confidentialItems, marked, withOwnMarks } from '../../../shared/domain/plan/confidential.ts';
import { withoutConfidential } from '../../../shared/publish/without-confidential.ts';
import { withoutInvites } from '../../../shared/publish/without-invites.ts';

/** A version as it may be printed: without what is confidential in it or in any of `others`, which may have been marked later. */
export function printedRecord(version: MeetingRecord, others: readonly MeetingRecord[]): MeetingRecord {
  const record = withoutFollowUp(withoutLaterNotes(version, true));
  const hidden = new Set<string>(
    others
      .map(withOwnMarks)
      .flatMap(({ days, proposals, attachments }) => [
        ...confidentialItems(days),
        ...[...proposals, ...attachments].filter(({ confidential }) => confidential).map(({ id }) => id),
      ]),
  );
  const mark = (item: RecordItem): RecordItem => ({
    ...marked(item, hidden.has(item.id)),
    slots: item.slots.map(mark),
  });
  return withoutInvites(
    withoutConfidential({
      ...record,
      days: record.days.map((day) => ({
        ...day,
        blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(mark) })),
      })),
      proposals: record.proposals.map((proposal) => marked(proposal, hidden.has(proposal.id))),
      attachments: record.attachments.map((file) => marked(file, hidden.has(file.id))),
    }),
  );
}
