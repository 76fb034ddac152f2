// Removes confidential items, and everything that is in the meeting only because of them. Part of redact.ts.

import { filesInTexts } from '../domain/files/text-files.ts';
import type { ItemId, ProposalId } from '../domain/ids.ts';
import type { Day, MeetingRecord, RecordItem } from '../domain/meeting.ts';
import { confidentialItems, isClosedSession } from '../domain/plan/confidential.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { planDay } from '../domain/plan/plan-times.ts';
import { namesOfLines } from '../domain/registers/registers.ts';
import { DAY_MINUTES, type TimeOfDay, type TimeZone } from '../domain/time.ts';

/** Returns the same record where nothing is confidential. */
export function withoutConfidential(record: MeetingRecord): MeetingRecord {
  if (countConfidential(record) === 0) return record;
  const hidden = confidentialItems(record.days);
  const days = record.days.map((day) => openPart(day, record.meta.timeZone));
  const secret = confidentialProposals(record, hidden);
  const proposals = record.proposals
    .filter(({ id }) => !secret.has(id))
    .map((proposal) => (secret.has(proposal.splitFrom) ? { ...proposal, splitFrom: null } : proposal));
  const remaining = JSON.stringify([days, proposals]);
  const people = record.people.flatMap((person) => {
    const guestOf = person.guestOf.filter((id) => !hidden.has(id));
    const cameForSecret = person.kind === 'guest' && guestOf.length === 0 && person.guestOf.length > 0;
    if (person.kind !== 'named' && !cameForSecret) return [{ ...person, guestOf }];
    return remaining.includes(`"${person.id}"`) ? [{ ...person, kind: 'named' as const, guestOf }] : [];
  });
  const listed = new Set(people.map(({ id }) => id));
  const shownAnywhere = filesInTexts(record);
  const shownOpenly = filesInTexts({ ...record, days, proposals });
  return {
    ...record,
    days,
    people,
    proposals,
    comments: record.comments.filter(({ proposal }) => !secret.has(proposal)),
    attendance: record.attendance.filter(({ person }) => listed.has(person)),
    attachments: record.attachments.filter(
      ({ id, item }) =>
        (item === null || !hidden.has(item)) && (shownOpenly.has(id) || !shownAnywhere.has(id)),
    ),
  };
}

/** Proposals for a confidential item, those merged into them, and their parts that have no open item of their own. */
function confidentialProposals(
  { proposals }: MeetingRecord,
  hidden: ReadonlySet<ItemId>,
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

/** Names of the lines in confidential items, and of those that were published there and have gone since. */
export function hiddenLines(record: MeetingRecord): readonly string[] {
  const days = record.days.map((day) => openPart(day, record.meta.timeZone));
  const seen = new Set(namesOfLines({ ...record, days }));
  const known = [...record.publications.flatMap(({ hidden }) => hidden), ...namesOfLines(record)];
  return [...new Set(known)].filter((name) => !seen.has(name));
}

/** How many items, sub-slots and proposals are marked confidential. */
export function countConfidential({
  days,
  proposals = [],
}: Pick<MeetingRecord, 'days'> & Partial<Pick<MeetingRecord, 'proposals'>>): number {
  return [...agendaItems(days), ...proposals].filter(({ confidential }) => confidential).length;
}

/** An item that followed a confidential one gets a pinned start, so that it keeps its time. */
function openPart(day: Day<RecordItem>, zone: TimeZone | null): Day<RecordItem> {
  const { slots } = planDay(day, zone);
  let followsGap = false;
  const open = (item: RecordItem): readonly RecordItem[] => {
    if (item.confidential) {
      followsGap = true;
      return [];
    }
    const planned = slots.get(item.id)?.start ?? null;
    const pin = followsGap && item.cancelled === null && planned !== null;
    if (pin) followsGap = false;
    const start = item.start ?? (pin ? ((planned % DAY_MINUTES) as TimeOfDay) : null);
    const openSlots = item.slots.flatMap(open);
    // A round may be as long as its sub-slots together.
    if (openSlots.length < item.slots.length) followsGap = true;
    return [{ ...item, start, slots: openSlots }];
  };
  const blocks = day.blocks.flatMap((block) => {
    const items = block.items.flatMap(open);
    if (!isClosedSession(block)) return [{ ...block, items }];
    return items.length === 0 ? [] : [{ ...block, title: '', moderators: [], items }];
  });
  const isClosed = isClosedSession({ items: day.blocks.flatMap(({ items }) => items) });
  return { ...day, title: isClosed ? '' : day.title, blocks };
}
