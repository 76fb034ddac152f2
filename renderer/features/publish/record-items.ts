import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { hasMinutes, type PublishWhat } from '../../../shared/publish/publish-options.ts';

/** Items that are to be talked about: no breaks, no closes, nothing cancelled. */
export function plannable(record: MeetingRecord): readonly RecordItem[] {
  return agendaItems(record.days).filter(
    (item) => item.cancelled === null && (item.kind === 'topic' || item.kind === 'round'),
  );
}

/** The item on the timer, if minutes are made while it runs or is paused. */
export function unendedItem(record: MeetingRecord, what: PublishWhat): ItemId | null {
  return hasMinutes(what) ? deriveRun(record.run).item : null;
}

/** A round is minuted when one of its slots is. */
export function isMinuted(item: RecordItem): boolean {
  return plainText(item.minutes).trim() !== '' || item.slots.some(isMinuted);
}
