// Keeps a user's typing in order while their item becomes a closed session. A reader may be typing in an item at the moment when
// a colleague closes it. Their last keys then reach the session with a later move. Until they have, the session takes no keys on
// this device, and after that typing goes on behind the last of them.

import * as Y from 'yjs';
import { copiesIn } from '../../../shared/doc/closed/char-copies.ts';
import { PURGE } from '../../../shared/doc/origins.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { CharId } from '../../../shared/text/crdt/char-ids.ts';
import { charsOf, type SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf } from '../../../shared/text/crdt/read/text-index.ts';
import { isOwnEdit } from '../library/rooms/unsent.ts';

/** Milliseconds after the last key for which the session is waited for. A key that a colleague has deleted never arrives. */
export const WAIT_MS = 15_000;
/** Milliseconds after the last key for which the next one belongs to the same line. */
const TYPING_MS = 60_000;

export interface Interruptions {
  /** To be called for each transaction of the open meeting. */
  note(transaction: Y.Transaction): void;
  /** The user has turned to something else. */
  forget(): void;
  /** Whether the session still lacks the last key that the user has just typed in the item. */
  isAwaited(session: Y.Doc, item: ItemId): boolean;
  /** The copy of that key in the session, unless the user had begun a new line since. */
  resumeAfter(session: Y.Doc, item: ItemId): CharId | undefined;
}

export function watchInterruptions(doc: Y.Doc, now: () => number): Interruptions {
  let typed: { at: number; types: ReadonlyMap<unknown, unknown>; last?: LastKey | null } | null = null;
  function lastKeyIn(item: ItemId, within: number): LastKey | null {
    const text = itemText(doc, item, 'minutes');
    if (!text || !typed?.types.has(text) || now() - typed.at >= within) return null;
    // Read once: if this device makes the move, its blanking looks like the user's own deletion.
    typed.last ??= lastKey(text, doc.clientID);
    return typed.last;
  }
  return {
    note: ({ origin, local, changedParentTypes: types }) => {
      if (origin === PURGE || !isOwnEdit(origin, local)) return;
      if ([...types.keys()].some((type) => type instanceof Y.XmlFragment)) typed = { at: now(), types };
    },
    forget: () => {
      typed = null;
    },
    isAwaited: (session, item) => {
      const last = lastKeyIn(item, WAIT_MS);
      return last !== null && copiesIn(session)(last.char).length === 0;
    },
    resumeAfter: (session, item) => {
      const last = lastKeyIn(item, TYPING_MS);
      return last && !last.hasNewLine ? copiesIn(session)(last.char).at(-1) : undefined;
    },
  };
}

interface LastKey {
  readonly char: CharId;
  readonly hasNewLine: boolean;
}

function lastKey(text: SharedText, client: number): LastKey | null {
  const strands = indexOf(text).strands();
  const spans = strands.flatMap((strand) => strand.spans).filter((span) => span.client === client);
  const kept = charsOf(spans.filter(({ hiddenBy }) => hiddenBy.every((edit) => edit.client !== client)));
  const [char] = kept.sort((a, b) => b.clock - a.clock);
  const starts = [...strands.map(({ child }) => child.id), ...spans.filter(({ marker }) => marker)];
  if (!char) return null;
  return { char, hasNewLine: starts.some((start) => start.client === client && start.clock > char.clock) };
}
