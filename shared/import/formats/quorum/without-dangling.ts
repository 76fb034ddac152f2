import type { ItemId, PersonId, ProposalId } from '../../../domain/ids.ts';
import type { MeetingRecord, RecordItem } from '../../../domain/meeting.ts';
import { mapItems } from '../../../domain/versions/said.ts';

/** Leaves out references whose person or item is not in the meeting, as everything else of Quorum does. */
export function withoutDangling(record: MeetingRecord): MeetingRecord {
  const people = new Set(record.people.map((person) => person.id));
  const idsOf = ({ id, slots }: RecordItem): ItemId[] => [id, ...slots.flatMap(idsOf)];
  const blocks = record.days.flatMap((day) => day.blocks);
  const items = new Set(blocks.flatMap((block) => block.items.flatMap(idsOf)));
  const known = (list: readonly PersonId[]): PersonId[] => list.filter((id) => people.has(id));
  const itemOrNull = (id: ItemId | null): ItemId | null => (id !== null && items.has(id) ? id : null);
  const proposals = new Set(record.proposals.map(({ id }) => id));
  const proposalOrNull = (id: ProposalId | null) => (id !== null && proposals.has(id) ? id : null);
  const threads = new Set(
    record.comments.flatMap(({ id, proposal, passage }) =>
      (proposalOrNull(proposal) ?? itemOrNull(passage?.item ?? null)) === null ? [] : id,
    ),
  );
  return {
    ...record,
    people: record.people.map((person) => ({
      ...person,
      guestOf: person.guestOf.filter((id) => items.has(id)),
    })),
    days: mapItems(record, (item) => ({ ...item, presenters: known(item.presenters) })).days.map((day) => ({
      ...day,
      blocks: day.blocks.map((block) => ({ ...block, moderators: known(block.moderators) })),
    })),
    proposals: record.proposals.map((proposal) => ({
      ...proposal,
      requestedBy: known(proposal.requestedBy),
      presenters: known(proposal.presenters),
      item: itemOrNull(proposal.item),
      mergedInto: proposalOrNull(proposal.mergedInto),
      splitFrom: proposalOrNull(proposal.splitFrom),
    })),
    comments: record.comments.filter(({ id, parent = id }) => threads.has(parent)),
    attendance: record.attendance.filter(({ person }) => people.has(person)),
    attachments: record.attachments.map((file) => ({ ...file, item: itemOrNull(file.item) })),
  };
}
