import type * as Y from 'yjs';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import {
  knownTurns,
  linesBegun,
  noteLinesBegun,
  noteSentencesBegun,
  type TypingRun,
} from '../../../../shared/doc/late-lines.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { createEditTimer } from '../../../../shared/doc/unread-edits.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { isOwnEdit } from '../../library/rooms/unsent.ts';

/**
 * Records when the user begins a line or a sentence of the minutes, in a meeting that is timed or has a confidential item.
 * `isUnread` says whether an item is a closed session that the user cannot read. While there is one, the time of every edit is recorded.
 */
export function noteLineStarts(
  doc: Y.Doc,
  meeting: () => Meeting,
  now: () => Instant,
  isUnread?: (item: ItemId) => boolean,
): Dispose {
  let typing: (TypingRun & { readonly line: string | undefined }) | undefined;
  const timeEdit = createEditTimer(doc);
  const onTransaction = ({
    origin,
    local,
    changedParentTypes,
    beforeState,
    afterState,
  }: Y.Transaction): void => {
    if (!isOwnEdit(origin, local)) return;
    const changed: ReadonlyMap<unknown, unknown> = changedParentTypes;
    const { run, days } = meeting();
    const items = agendaItems(days);
    const since = beforeState.get(doc.clientID) ?? 0;
    const unread = items.flatMap(({ id }) => (isUnread?.(id) ? id : []));
    const after = afterState.get(doc.clientID) ?? 0;
    // A note for a transaction that wrote nothing would end an untouched meeting's following of its series.
    if (after > since) timeEdit(since, now(), unread);
    if (run.length === 0 && !items.some(({ confidential }) => confidential)) return;
    for (const { id } of items) {
      const text = itemText(doc, id, 'minutes');
      if (!text || !changed.has(text)) continue;
      const begun = linesBegun(text, since);
      if (begun.length > 0) noteLinesBegun(text, begun, now(), knownTurns(doc, isUnread));
      for (const line of layoutOf(text).lines) {
        if (!line.spans.some((span) => span.client === doc.clientID && span.clock + span.text.length > since))
          continue;
        const first = line.segments[0]?.id;
        const isBegun = begun.some((each) => each === first);
        if (!typing || typing.line !== first || isBegun)
          typing = {
            line: first,
            since: isBegun ? after : since,
            known: knownTurns(doc, isUnread),
            times: new Map(),
          };
        noteSentencesBegun(doc, line, typing, now());
      }
    }
  };
  doc.on('afterTransaction', onTransaction);
  return () => doc.off('afterTransaction', onTransaction);
}
