// What counts as confidential. Every export asks here.
//
// People mark items. A proposal, file, guest or title is confidential through the item that it belongs to, and gets a mark
// of its own wherever that link ends: by a deletion (doc/confidential.ts), an edit, or a copy to another meeting.

import { filesInTexts } from '../files/text-files.ts';
import type { ItemId, ProposalId } from '../ids.ts';
import type { AgendaItem, Block, Day, Markable, MeetingRecord, Proposal } from '../meeting.ts';

/** Items and sub-slots that are marked confidential, and everything nested in them. */
export function confidentialItems(days: readonly Day[]): ReadonlySet<ItemId> {
  const hidden = new Set<ItemId>();
  const visit = (items: readonly AgendaItem[], inherited: boolean): void => {
    for (const { id, confidential, slots } of items) {
      if (inherited || confidential) hidden.add(id);
      visit(slots, inherited || confidential);
    }
  };
  for (const day of days) for (const block of day.blocks) visit(block.items, false);
  return hidden;
}

/** Proposals that are marked or stand for a `hidden` item, those merged into them, and their parts that have no item. */
export function confidentialProposals(
  proposals: readonly Proposal[],
  hidden: ReadonlySet<string>,
): ReadonlySet<ProposalId | null> {
  const secret = new Set<ProposalId | null>();
  for (const { id, item, confidential } of proposals) {
    if (confidential || (item !== null && hidden.has(item))) secret.add(id);
  }
  // Iterating a set also visits what is added meanwhile.
  for (const source of secret) {
    for (const { id, item, mergedInto, splitFrom } of proposals) {
      if (mergedInto === source || (splitFrom === source && item === null)) secret.add(id);
    }
  }
  return secret;
}

/** Whether a section has, or had, confidential items and has no public one. Its title and moderators are then confidential too. */
export function isConfidentialSection({
  items,
  confidential,
}: Pick<Block, 'items' | 'confidential'>): boolean {
  const topics = items.filter(({ kind }) => kind === 'topic' || kind === 'round');
  return topics.length > 0 ? topics.every((topic) => topic.confidential) : confidential === true;
}

export function isConfidentialDay(day: Day): boolean {
  return isConfidentialSection({ ...day, items: day.blocks.flatMap(({ items }) => items) });
}

export function marked<T extends Markable>(part: T, isConfidential = true): T {
  return isConfidential && !part.confidential ? { ...part, confidential: true } : part;
}

/** Marks all that is confidential through something else, so that any part of the result can be copied by itself. */
export function withOwnMarks(record: MeetingRecord): MeetingRecord {
  const hidden = confidentialItems(record.days);
  const secret = confidentialProposals(record.proposals, hidden);
  if (hidden.size + secret.size === 0) return record;
  const shownInSecret = filesInTexts(
    record,
    (id) => hidden.has(id as ItemId) || secret.has(id as ProposalId),
  );
  return {
    ...record,
    days: record.days.map((day) => ({
      ...marked(day, day.title !== '' && isConfidentialDay(day)),
      blocks: day.blocks.map((block) => marked(block, hasHeading(block) && isConfidentialSection(block))),
    })),
    proposals: record.proposals.map((proposal) => marked(proposal, secret.has(proposal.id))),
    attachments: record.attachments.map((file) =>
      marked(file, (file.item !== null && hidden.has(file.item)) || shownInSecret.has(file.id)),
    ),
    people: record.people.map((person) =>
      marked(person, person.kind === 'named' || person.guestOf.some((id) => hidden.has(id))),
    ),
  };
}

export function hasHeading({ title, moderators = [] }: Pick<Block, 'title'> & Partial<Block>): boolean {
  return title !== '' || moderators.length > 0;
}
