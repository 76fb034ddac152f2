import type { MeetingRecord, RecordItem } from '../../domain/meeting.ts';
import { canonicalIds, findPerson, type MergedPerson } from '../../domain/people/aliases.ts';
import { mapBlocks } from '../../text/map-blocks.ts';
import type { RichBlock } from '../../text/rich-text.ts';

/** Points the texts at canonical people and drops the aliases, so that exports and registers never see any. */
export function resolveAliases(record: MeetingRecord): MeetingRecord {
  const people: readonly MergedPerson[] = record.people;
  const merged = people.filter(({ aliases }) => aliases !== undefined);
  if (merged.length === 0) return record;
  const inBlock = (block: RichBlock): RichBlock => {
    if (block.type !== 'actionItem') return block;
    const assignees = canonicalIds(merged, block.attrs.assignees);
    const helpers = canonicalIds(merged, block.attrs.helpers);
    const content = block.content.map((part) => {
      if (part.type !== 'progressNote' || part.attrs.by === null) return part;
      return {
        ...part,
        attrs: { ...part.attrs, by: findPerson(merged, part.attrs.by)?.id ?? part.attrs.by },
      };
    });
    return { ...block, attrs: { ...block.attrs, assignees, helpers }, content };
  };
  const inItem = (item: RecordItem): RecordItem => ({
    ...item,
    slots: item.slots.map(inItem),
    prep: mapBlocks(item.prep, inBlock),
    minutes: mapBlocks(item.minutes, inBlock),
  });
  return {
    ...record,
    people: people.map(({ aliases: _, ...person }) => person),
    days: record.days.map((day) => ({
      ...day,
      blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(inItem) })),
    })),
    proposals: record.proposals.map((proposal) => ({
      ...proposal,
      notes: mapBlocks(proposal.notes, inBlock),
    })),
  };
}
