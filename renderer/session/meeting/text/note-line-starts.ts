import type * as Y from 'yjs';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { linesBegun, noteLinesBegun } from '../../../../shared/doc/late-lines.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { isOwnEdit } from '../../library/rooms/unsent.ts';

/** Records when the user begins a line of the minutes, in a meeting that is timed or has a confidential item. */
export function noteLineStarts(doc: Y.Doc, meeting: () => Meeting, now: () => Instant): Dispose {
  const onTransaction = ({ origin, local, changedParentTypes, beforeState }: Y.Transaction): void => {
    if (!isOwnEdit(origin, local)) return;
    const changed: ReadonlyMap<unknown, unknown> = changedParentTypes;
    const { run, days } = meeting();
    const items = agendaItems(days);
    if (run.length === 0 && !items.some(({ confidential }) => confidential)) return;
    for (const { id } of items) {
      const text = itemText(doc, id, 'minutes');
      if (!text || !changed.has(text)) continue;
      const begun = linesBegun(text, beforeState.get(doc.clientID) ?? 0);
      if (begun.length > 0) noteLinesBegun(text, begun, now());
    }
  };
  doc.on('afterTransaction', onTransaction);
  return () => doc.off('afterTransaction', onTransaction);
}
