// Refuses an edit that would make a text or its meeting too large for peers, before it is shown or written.

import type { Slice } from '@tiptap/pm/model';
import { Plugin, type Transaction } from '@tiptap/pm/state';
import { ReplaceAroundStep, ReplaceStep } from '@tiptap/pm/transform';
import type * as Y from 'yjs';
import { LimitError } from '../../../shared/base/limit-error.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import {
  BYTES_PER_LETTER,
  MAX_TEXT,
  PARTS_OF_DELETION,
  requireBytes,
  requireLetters,
} from '../../../shared/text/crdt/size.ts';
import { refusals } from '../../stores/refusals.ts';
import { isFromDocument } from './sync-state.ts';

/** Two people can paste this much while apart, and the text is still within `MAX_TEXT`. */
const MAX_BY_PASTE = 900_000;
/** The rest is kept for the records that deleting writes. */
const MAX_BY_TYPING = 1_900_000;
/** Less than this is typing, and is added up before the text is measured again. */
const SMALL = 2_000;
const PARTS_PER_NODE = 10;

function sizeOf({ content }: Slice): number {
  let size = content.size;
  content.descendants(() => {
    size += PARTS_PER_NODE;
  });
  return size;
}

export function sizeGuard(text: SharedText): Plugin {
  let unmeasured = SMALL;

  function allows(check: () => void): boolean {
    try {
      check();
      return true;
    } catch (error) {
      if (!(error instanceof LimitError)) throw error;
      refusals.setState({ limit: error.limit });
      return false;
    }
  }

  /** `content` is serialized only for a large edit, whose links and attributes may outweigh its letters. */
  function requireRoom(added: number, records: number, content: unknown): void {
    if (unmeasured + added + records < SMALL) {
      unmeasured += added + records;
      return;
    }
    requireLetters(
      text,
      added + records,
      added >= SMALL ? MAX_BY_PASTE : added > 0 ? MAX_BY_TYPING : MAX_TEXT - SMALL,
    );
    if (added === 0) return;
    requireBytes(text.doc as Y.Doc, (unmeasured + added) * BYTES_PER_LETTER + JSON.stringify(content).length);
    unmeasured = 0;
  }

  function requireRoomFor({ steps, docs, doc, before }: Transaction): void {
    let [added, records] = [0, 0];
    for (const [i, step] of steps.entries()) {
      const replaces = step instanceof ReplaceStep || step instanceof ReplaceAroundStep;
      added += replaces ? sizeOf(step.slice) : PARTS_PER_NODE;
      if (replaces && step.to > step.from)
        docs[i]?.nodesBetween(step.from, step.to, ({ isTextblock, isLeaf }) => {
          if (isTextblock || isLeaf) records += PARTS_OF_DELETION;
          return !isTextblock;
        });
    }
    // A deletion may add the empty line that it leaves.
    const isDeletion = doc.nodeSize < before.nodeSize && added < SMALL;
    requireRoom(isDeletion ? 0 : added, isDeletion ? added + records : records, steps);
  }

  /** This spares the parsing of what is plainly too long. */
  function refusesData(event: Event, data: DataTransfer | null): boolean {
    if ((data?.getData('text/plain').length ?? 0) <= MAX_BY_PASTE) return false;
    event.preventDefault();
    refusals.setState({ limit: 'text' });
    return true;
  }

  return new Plugin({
    filterTransaction: (tr) => !tr.docChanged || isFromDocument(tr) || allows(() => requireRoomFor(tr)),
    props: {
      handleDOMEvents: {
        paste: (_, event) => refusesData(event, event.clipboardData),
        drop: (_, event) => refusesData(event, event.dataTransfer),
      },
      // A paste deletes the selected lines in a transaction of its own, so it is refused ahead of that.
      handlePaste: (_, __, slice) => !allows(() => requireRoom(sizeOf(slice), 0, slice)),
    },
  });
}
