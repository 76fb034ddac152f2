// Writes the user's edits into the shared text.

import type { Node } from '@tiptap/pm/model';
import type { Transaction } from '@tiptap/pm/state';
import { ReplaceStep } from '@tiptap/pm/transform';
import { followWords } from '../../../shared/doc/comments/follow-words.ts';
import { type Gap, gapOf, noteCutPasted, noteCutsSeen } from '../../../shared/doc/cut-lines.ts';
import { type CharId, keyOf } from '../../../shared/text/crdt/char-ids.ts';
import { type Char, charsOf, type Line, type SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf, type TextIndex } from '../../../shared/text/crdt/read/text-index.ts';
import { findRemoved, type Removed } from '../../../shared/text/crdt/write/match.ts';
import { isPasteOf, notePaste } from '../../../shared/text/crdt/write/pasted-from.ts';
import { reconcile } from '../../../shared/text/crdt/write/reconcile.ts';
import { storeGhosts } from '../../../shared/text/crdt/write/settle.ts';
import { nextId } from '../../../shared/text/crdt/write/strands.ts';
import { replaceInLine, type Typed } from '../../../shared/text/crdt/write/typing.ts';
import { withoutGhosts } from '../../../shared/text/crdt/write/write-rich-text.ts';
import { DISPUTED } from '../../../shared/text/runs.ts';
import { isPaste, runsOf, toDrafts } from './drafts.ts';
import { type Shown, toPlace } from './shown.ts';

/** Backspace erases for good only this far back in what was just typed. */
const TYPO_REACH = 32;

/** After this many milliseconds, a key no longer continues the word before: the user has seen what arrived since. */
const PAUSE = 10_000;

/** Lives as long as the text: the user may look at another item between cut and paste. */
const lastCut = new WeakMap<SharedText, readonly Removed[]>();
/** By document: ties what was cut, and its comments, to the copy that is pasted into another text. */
const afterPaste = new WeakMap<object, (into: TextIndex, since: CharId) => void>();
/** By document: the last cut. It outlasts a paste, which may have gone to the wrong item. */
const lastGap = new WeakMap<object, { text: SharedText; gap: Gap; removed: readonly Removed[] }>();

/** Whether a transaction only replaces text within the caret's line. */
export function isInline({ steps, docs }: Transaction): boolean {
  return steps.every((step, i) => {
    if (!(step instanceof ReplaceStep) || step.slice.content.firstChild?.isBlock) return false;
    const $from = docs[i]?.resolve(step.from);
    return $from?.parent.isTextblock && step.to <= $from.end();
  });
}

export interface Written {
  /** It was plain typing, and the document says what the editor does. */
  readonly isAsTyped: boolean;
  /** Where the editor's own mapping may not know: the character that the caret belongs after. */
  readonly caret: CharId | null;
}

/** Its methods are to be called in a transaction. */
export class EditWriter {
  readonly #text: SharedText;
  /** The clock at which the user began to type without moving the caret. */
  #typingSince: number | null = null;
  #last: CharId | null = null;
  #lastAt = 0;

  constructor(text: SharedText) {
    this.#text = text;
  }

  /** The character that the user's last key left the caret behind, until the caret moves. */
  get last(): CharId | null {
    return this.#last;
  }

  endTyping(): void {
    this.#typingSince = this.#last = null;
  }

  write(shown: Shown, doc: Node, edits: readonly Transaction[]): Written {
    const index = indexOf(this.#text);
    noteCutsSeen(this.#text);
    const isCut = edits.some((tr) => tr.getMeta('uiEvent') === 'cut');
    const isClipboard = isCut || edits.some((tr) => isPaste(tr) || tr.getMeta('uiEvent'));
    const [step, ...others] = edits.flatMap((tr) => tr.steps);
    const isPlain =
      step instanceof ReplaceStep && others.length === 0 && !isClipboard && edits.every(isInline);
    // Storing a ghost changes no text, so the editor's document still fits the layout.
    let before = shown;
    const store = (lines: readonly Pick<Line, 'spans'>[]): void => {
      if (storeGhosts(index, lines)) this.endTyping();
      before = { ...shown, layout: index.layout() };
    };
    if (performance.now() - this.#lastAt >= PAUSE) this.#last = null;
    if (isPlain) {
      const { line = 0, offset = 0 } = toPlace(shown, step.from) ?? {};
      const spans = shown.layout.lines[line]?.spans ?? [];
      const near = charsOf(spans, offset - 2, offset + step.to - step.from + 1);
      // The space at a seam depends on every letter of the words beside it.
      const mayCloseSeam = step.to > step.from && spans.some(({ ghost }) => ghost === 'seam');
      // Only the typist in front of a made-up space stores it, so that it is stored once.
      const isTypingOn = this.#last && step.from === step.to && !near[Math.min(2, offset)]?.ghost;
      if (!isTypingOn) store([{ spans: mayCloseSeam ? spans : near }]);
    }
    if (isClipboard) this.endTyping();
    else this.#typingSince ??= nextId(index).clock;
    if (isPlain && step.to - step.from < before.doc.resolve(step.from).parent.content.size) {
      const typed = this.#replace(before, doc, step.from, step.to);
      const isMarked = step.slice.content.firstChild?.marks.some(({ type }) => type.name === DISPUTED);
      const isAsTyped = !typed?.isMerged && !isMarked && before.layout === shown.layout;
      if (edits.at(-1)?.selection.head !== step.from + step.slice.size) this.#last = null;
      if (typed) return { isAsTyped, caret: typed.isMerged ? this.#last : null };
    }
    const cut = edits.some(isPaste) ? this.#takeCut() : [];
    const sources = new Set(cut.flatMap(({ chars }) => chars.map(({ strand }) => strand)));
    store(before.layout.lines.filter(({ segments }) => segments.some(({ strand }) => sources.has(strand))));
    const drafts = withoutGhosts(index, () =>
      toDrafts({ ...shown, layout: index.layout() }, doc, edits, cut),
    );
    if (isCut) {
      const [removed, moveComments] = [findRemoved(index.layout().lines, drafts), followWords(index.doc)];
      lastCut.set(this.#text, removed);
      afterPaste.set(index.doc, (into, since) => {
        if (into !== index) notePaste(into, since, index.text, removed);
        moveComments();
        // This paste may be undone, and made elsewhere.
        afterPaste.set(index.doc, moveComments);
      });
    }
    this.#last = null;
    const since = nextId(index);
    const { lines } = index.layout();
    reconcile(index, drafts, this.#isTypo, isCut ? 'cut' : 'edit');
    if (isCut)
      lastGap.set(index.doc, {
        text: this.#text,
        gap: gapOf(this.#text, lines, drafts),
        removed: lastCut.get(this.#text) ?? [],
      });
    if (edits.some(isPaste)) {
      afterPaste.get(index.doc)?.(index, since);
      const from = lastGap.get(index.doc);
      if (from && from.text !== this.#text && isPasteOf(index, since, from.removed))
        noteCutPasted(from.text, from.gap, this.#text);
    }
    return { isAsTyped: false, caret: null };
  }

  #replace(before: Shown, doc: Node, from: number, to: number): Typed | null {
    const place = toPlace(before, from);
    const line = place && before.layout.lines[place.line];
    if (!line) return null;
    // An edit that begins or ends inside a surrogate pair takes the whole pair.
    const isInPair = (at: number): number =>
      Number(/[\uDC00-\uDFFF]/.test(charsOf(line.spans, at, at + 1)[0]?.text ?? ''));
    const start = Math.max(0, place.offset - isInPair(place.offset));
    const end = place.offset + to - from + isInPair(place.offset + to - from);
    const { parent } = doc.resolve(from);
    const added = parent.content.cut(start, end + doc.content.size - before.doc.content.size);
    const runs = runsOf(added, parent);
    this.#lastAt = performance.now();
    const typed = replaceInLine(indexOf(this.#text), line, [start, end], runs, this.#isTypo, this.#last);
    this.#last = typed?.last ?? null;
    return typed;
  }

  readonly #isTypo = (chars: readonly Char[]): boolean => {
    const next = nextId(indexOf(this.#text));
    const since = Math.max(this.#typingSince ?? next.clock, next.clock - TYPO_REACH);
    return chars.every(({ client, clock }) => client === next.client && clock >= since);
  };

  /** Only the first paste is a move, and only if the cut was not undone. */
  #takeCut(): readonly Removed[] {
    const cut = lastCut.get(this.#text) ?? [];
    lastCut.delete(this.#text);
    const index = indexOf(this.#text);
    const strands = new Set(cut.flatMap(({ line }) => line.segments.map(({ strand }) => index.find(strand))));
    if (strands.has(null)) return [];
    const spans = [...strands].flatMap(
      (strand) => strand?.segments.flatMap((segment) => segment.spans) ?? [],
    );
    const own = spans.filter(({ hiddenBy }) => hiddenBy.some(({ client }) => client === index.doc.clientID));
    const hidden = new Set(charsOf(own).map(keyOf));
    return cut.filter(({ chars }) => chars.every((char) => hidden.has(keyOf(char))));
  }
}
