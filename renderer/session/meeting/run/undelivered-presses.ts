// Marks the timer presses of this session that were still on their way when the connection was found to be lost.

import type * as Y from 'yjs';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { WRITER } from '../../../../shared/doc/origins.ts';
import { UNDELIVERED } from '../../../../shared/doc/read-run.ts';
import { runOf } from '../../../../shared/doc/schema.ts';
import type { EventId } from '../../../../shared/domain/ids.ts';

export interface PendingPresses {
  /** Another computer has every press so far. */
  confirm(): void;
  markUndelivered(): void;
  readonly dispose: Dispose;
}

export function watchPendingPresses(doc: Y.Doc): PendingPresses {
  const run = runOf(doc);
  const pending: EventId[] = [];
  const onPress = ({ changes }: Y.YArrayEvent<unknown>): void => {
    const own = [...changes.added].filter(({ id }) => id.client === doc.clientID);
    for (const entry of own.flatMap(({ content }) => content.getContent()))
      if (entry?.user && !entry.offline) pending.push(entry.id);
  };
  run.observe(onPress);
  return {
    confirm: () => void pending.splice(0),
    markUndelivered: () => {
      const marks = pending.splice(0).map((event) => ({ type: UNDELIVERED, event }));
      if (marks.length > 0) doc.transact(() => run.push(marks), WRITER);
    },
    dispose: () => run.unobserve(onPress),
  };
}
