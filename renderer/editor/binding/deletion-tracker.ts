// Notices when the user deletes much or whole lines, at once or key by key.

import type { Transaction } from '@tiptap/pm/state';
import { ReplaceAroundStep, ReplaceStep } from '@tiptap/pm/transform';
import type * as Y from 'yjs';
import {
  type DeletionStart,
  dropSettledNotes,
  noteDeletion,
  startDeletion,
} from '../../../shared/doc/large-deletions/note.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { isPaste } from './drafts.ts';
import { REWORDING } from './sync-state.ts';

/** Deletions that follow each other within this many milliseconds count as one. */
const PAUSE = 2_000;
/** A single Backspace is not looked into. */
const FEW = 2;

export class DeletionTracker {
  readonly #text: SharedText;
  #run: { readonly start: DeletionStart; size: number } | null = null;
  #lastAt = 0;

  constructor(text: SharedText) {
    this.#text = text;
  }

  /** Calls `write`, which writes `edits` into the text. To be called in a transaction. */
  track<T>(edits: readonly Transaction[], write: () => T): T {
    if (edits.some((tr) => tr.getMeta(REWORDING))) {
      this.end();
      return write();
    }
    let size = 0;
    let isTyped = false;
    for (const { steps } of edits) {
      for (const step of steps) {
        if (!(step instanceof ReplaceStep || step instanceof ReplaceAroundStep)) continue;
        const { content } = step.slice;
        size += step.to - step.from;
        isTyped ||= content.firstChild?.isText === true;
      }
    }
    const isCut = edits.some((tr) => tr.getMeta('uiEvent') === 'cut');
    const standsAlone = isTyped || isCut || edits.some(isPaste);
    if (standsAlone || performance.now() - this.#lastAt >= PAUSE) this.#run = null;
    if (size > 0) {
      this.#run ??= { start: startDeletion(this.#text), size: 0 };
      this.#run.size += size;
    }
    const written = write();
    if (this.#run && size > 0 && this.#run.size >= FEW) noteDeletion(this.#run.start, isCut);
    if (edits.some(isPaste)) dropSettledNotes(this.#text.doc as Y.Doc);
    if (standsAlone) this.#run = null;
    else if (size > 0) this.#lastAt = performance.now();
    return written;
  }

  /** The next deletion is a new one. */
  end(): void {
    this.#run = null;
  }
}
