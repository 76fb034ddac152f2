import type * as Y from 'yjs';
import { ok, type Result } from '../../../../shared/base/result.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { command } from '../../../../shared/doc/entity.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { addEntry, type Writer } from './add-entry.ts';

/**
 * Adds a typed line right after an item, or after a slot in its round. After the running one, it also passes what has been
 * held meanwhile, such as a break. Nobody ever sees a confidential one without its mark.
 */
export function addAfter(
  doc: Y.Doc,
  writer: Writer,
  {
    after,
    now,
    isConfidential,
  }: { readonly after: ItemId; readonly now: Instant; readonly isConfidential: boolean },
  line: string,
): Result<ItemId | null, string> {
  const meeting = readMeeting(doc);
  const found = findItem(meeting.days, after);
  if (!found) return ok(null);
  const { day, block, item } = found;
  const round = block.items.find(({ slots }) => slots.includes(item));
  const run = deriveRun(meeting.run);
  let last = after;
  const list = run.item === after ? (round?.slots ?? block.items) : [];
  for (const { id } of list.slice(list.indexOf(item) + 1)) {
    if (!run.done.has(id)) break;
    last = id;
  }
  const field = { day: day.id, block: block.id, round: round?.id ?? null, after: last, now };
  return command(doc, () => {
    const added = addEntry(doc, writer, field, line);
    if (added.ok && added.value && isConfidential) editItem(doc, added.value, { confidential: true });
    return added;
  });
}
