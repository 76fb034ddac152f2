// Confidential items are taken out before anything else is done with a record that leaves: whoever builds on it cannot
// know of them. Those who come after keep their times.

import type { ItemId, ProposalId } from '../domain/ids.ts';
import type { Day, MeetingRecord, RecordItem } from '../domain/meeting.ts';
import { planDay } from '../domain/plan/plan-times.ts';
import { namesOfLines } from '../domain/registers/registers.ts';
import { DAY_MINUTES, type TimeOfDay, type TimeZone } from '../domain/time.ts';

/** The same record where nothing is confidential. */
export function withoutConfidential(record: MeetingRecord): MeetingRecord {
  const items = record.days.flatMap((day) => day.blocks.flatMap((block) => block.items));
  const hidden = new Set(items.filter(({ confidential }) => confidential).flatMap(idsIn));
  if (hidden.size === 0 && record.publications.every((each) => each.hidden.length === 0)) return record;
  const days = record.days.map((day) => openPart(day, record.meta.timeZone));
  const proposals = record.proposals.filter(({ item }) => item === null || !hidden.has(item));
  const known = new Set<ProposalId>(proposals.map(({ id }) => id));
  const proposalOrNull = (id: ProposalId | null) => (id !== null && known.has(id) ? id : null);
  const spoken = JSON.stringify([days, proposals]);
  const people = record.people.flatMap((person) => {
    const guestOf = person.guestOf.filter((id) => !hidden.has(id));
    const wasAsked = guestOf.length > 0 || person.guestOf.length === 0;
    const isIn = person.kind === 'named' ? spoken.includes(`"${person.id}"`) : wasAsked;
    return isIn ? [{ ...person, guestOf }] : [];
  });
  const here = new Set(people.map(({ id }) => id));
  const unseen = new Set(hiddenLines(record));
  return {
    ...record,
    days,
    people,
    proposals: proposals.map((proposal) => ({
      ...proposal,
      mergedInto: proposalOrNull(proposal.mergedInto),
      splitFrom: proposalOrNull(proposal.splitFrom),
    })),
    comments: record.comments.filter(({ proposal }) => known.has(proposal)),
    attendance: record.attendance.filter(({ person }) => here.has(person)),
    attachments: record.attachments.filter(({ item }) => item === null || !hidden.has(item)),
    // The numbers of the others close up: a gap would say that there is something.
    publications: record.publications.map((publication) => ({
      ...publication,
      lines: publication.lines.filter((name) => !unseen.has(name)),
      hidden: [],
    })),
  };
}

/** Names of the lines in confidential items, and of those that were published there and have gone since. */
export function hiddenLines(record: MeetingRecord): readonly string[] {
  const open = record.days.map((day) => ({
    ...day,
    blocks: day.blocks.map((block) => ({
      ...block,
      items: block.items.filter(({ confidential }) => !confidential),
    })),
  }));
  const seen = new Set(namesOfLines({ ...record, days: open }));
  const known = [...record.publications.flatMap(({ hidden }) => hidden), ...namesOfLines(record)];
  return [...new Set(known)].filter((name) => !seen.has(name));
}

/** How many items would be left out. */
export function countConfidential({ days }: Pick<MeetingRecord, 'days'>): number {
  return days.flatMap((day) => day.blocks.flatMap((block) => block.items)).filter((item) => item.confidential)
    .length;
}

function idsIn(item: RecordItem): readonly ItemId[] {
  return [item.id, ...item.slots.flatMap(idsIn)];
}

/** What followed a confidential item starts when it did, by a start of its own. */
function openPart(day: Day<RecordItem>, zone: TimeZone | null): Day<RecordItem> {
  const { slots } = planDay(day, zone);
  let isMoved = false;
  const blocks = day.blocks.map((block) => ({
    ...block,
    items: block.items.flatMap((item) => {
      if (item.confidential) {
        isMoved = true;
        return [];
      }
      const planned = slots.get(item.id)?.start ?? null;
      if (!isMoved || item.cancelled !== null || planned === null) return [item];
      isMoved = false;
      return [{ ...item, start: item.start ?? ((planned % DAY_MINUTES) as TimeOfDay) }];
    }),
  }));
  return { ...day, blocks };
}
