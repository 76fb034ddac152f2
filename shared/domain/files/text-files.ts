import { mapBlocks } from '../../text/map-blocks.ts';
import type { AttachmentId } from '../ids.ts';
import type { MeetingRecord } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';

/** The files that are shown in the texts of a meeting: without them there would be holes in it. */
export function filesInTexts(
  record: MeetingRecord,
  isIn: (itemOrProposal: string) => boolean = () => true,
): ReadonlySet<AttachmentId> {
  const files = new Set<AttachmentId>();
  const texts = [
    ...agendaItems(record.days).flatMap(({ id, prep, minutes }) => (isIn(id) ? [prep, minutes] : [])),
    ...record.proposals.flatMap(({ id, notes }) => (isIn(id) ? [notes] : [])),
  ];
  for (const text of texts) {
    mapBlocks(text, (block) => {
      if (block.type === 'image' && block.attrs.file !== null) files.add(block.attrs.file);
      return block;
    });
  }
  return files;
}
