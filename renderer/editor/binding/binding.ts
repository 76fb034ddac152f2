// Keeps one editor view and one shared text in step, in both directions.

import { GapCursor } from '@tiptap/pm/gapcursor';
import { AllSelection, type EditorState, NodeSelection, type Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import type * as Y from 'yjs';
import type { Layout, SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf, layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { markAsTyping } from '../../../shared/text/crdt/write/context.ts';
import { nextId } from '../../../shared/text/crdt/write/strands.ts';
import { isKeptByOthers, takeStep } from '../../../shared/text/crdt/write/undo.ts';
import { undoNotices } from '../../stores/undo-notices.ts';
import { undoManagerOf } from '../undo.ts';
import { DeletionTracker } from './deletion-tracker.ts';
import { followMovedLine } from './follow-line.ts';
import { describeLine, seekLine, wasMadePublic } from './lost-line.ts';
import { lostLineOf, setLostLine } from './own-line.ts';
import { render } from './render.ts';
import { caretAfter, keepCaret, restoreSelection, type SavedSelection, saveSelection } from './selection.ts';
import type { Shown } from './shown.ts';
import { MERGED, PLACING, type SyncSource, syncKey } from './sync-state.ts';
import { unreadSelection } from './unread-selection.ts';
import { stayOutOfWords } from './word-gap.ts';
import { EditWriter } from './writer.ts';

const SELECTION = 'selection';

/** The editor without the text that an input method has yet to confirm. */
type Confirmed = Pick<EditorView, 'state' | 'dispatch'>;

export class Binding {
  readonly #text: SharedText;
  readonly #view: Confirmed;
  readonly #field: EditorView;
  readonly #writer: EditWriter;
  readonly #deletions: DeletionTracker;
  readonly #undo: Y.UndoManager;
  readonly #listening = new AbortController();
  #shown: Shown;
  #isWriting = false;
  /** A colleague's edit was shown since the user last placed the caret. */
  #hasMerged = false;
  /** Where the user had just put the caret when an edit arrived, until the editor has it there. */
  #unread: SavedSelection | null = null;

  /** The view shows the text as it is now. */
  constructor(text: SharedText, view: EditorView, confirmed: Confirmed) {
    this.#text = text;
    this.#view = confirmed;
    this.#field = view;
    this.#writer = new EditWriter(text);
    this.#deletions = new DeletionTracker(text);
    this.#undo = undoManagerOf(text);
    this.#shown = { layout: layoutOf(text), doc: view.state.doc };
    text.observeDeep(this.#onChange);
    const listen = (type: string, listener: (event: Event) => void): void =>
      view.dom.addEventListener(type, listener, { signal: this.#listening.signal, capture: true });
    const place = (): void => {
      this.#writer.endTyping();
      if (this.#hasMerged) view.dispatch(view.state.tr.setMeta(PLACING, true));
      this.#hasMerged = false;
    };
    listen('mousedown', place);
    listen('keydown', (event) => /^(Home|End)$/.test((event as KeyboardEvent).key) && place());
    listen('blur', () => this.#writer.endTyping());
  }

  destroy(): void {
    this.#text.unobserveDeep(this.#onChange);
    this.#listening.abort();
  }

  update(before: EditorState): void {
    const { state } = this.#view;
    const sync = syncKey.getState(state);
    const edits: Transaction[] = [];
    for (let edit = sync?.edits; edit && !edit.isWritten; edit = edit.previous) edits.unshift(edit.tr);
    if (sync?.edits) Object.assign(sync.edits, { isWritten: true, previous: null });
    // The caret moves without an edit, or an edit such as Delete does not move it.
    const isStill = state.selection.eq(before.selection);
    if (edits.length === 0 ? !sync?.source && !isStill : isStill && state.doc.nodeSize < before.doc.nodeSize)
      this.#writer.endTyping();
    if (edits.length === 0 && !sync?.source && !isStill && !(state.selection instanceof NodeSelection))
      this.#deletions.end();
    if (!sync?.source && (edits.length > 0 || !isStill)) this.#unread = null;
    if (edits.length === 0) return;

    const shown = this.#shown;
    const { isAsTyped, caret } = this.#write(() =>
      this.#deletions.track(edits, () => this.#writer.write(shown, state.doc, edits)),
    );
    const step = this.#undo.undoStack.at(-1);
    if (step && !step.meta.has(SELECTION) && before.doc === shown.doc)
      step.meta.set(SELECTION, saveSelection(shown, before.selection));
    this.#shown = { layout: layoutOf(this.#text), doc: state.doc };
    // The document has the last word: it fills in a short table row, and pasted words that a peer deleted stay deleted.
    if (!isAsTyped || this.#shown.layout.tree !== shown.layout.tree)
      this.#show('undo', null, caret && caretAfter(caret));
  }

  /** Takes exactly one step, even if a colleague's edits leave it no effect. Returns false if there is none. */
  take(way: 'undo' | 'redo'): boolean {
    this.#writer.endTyping();
    this.#deletions.end();
    const now = saveSelection(this.#shown, this.#view.state.selection);
    const last = (which: typeof way) => this.#undo[`${which}Stack`].at(-1);
    const step = last(way);
    if (!step) return false;
    // A conflict in a line without words shows only in the margin.
    const countConflicts = (): number =>
      layoutOf(this.#text).lines.reduce((sum, { segments }) => sum + (segments[0]?.conflicts.length ?? 0), 0);
    const conflicts = countConflicts();
    const since = nextId(indexOf(this.#text));
    let isChanged = false;
    if (this.#quietly(() => takeStep(this.#undo, way, step))) {
      const reverse = last(way === 'undo' ? 'redo' : 'undo');
      reverse?.meta.set(SELECTION, now);
      this.#undo.stopCapturing();
      isChanged = this.#show('undo', this.#shown.layout, step.meta.get(SELECTION) ?? now);
    }
    if (isKeptByOthers(layoutOf(this.#text), since)) undoNotices.setState({ notice: 'kept' });
    else if (!isChanged && countConflicts() === conflicts) undoNotices.setState({ notice: way });
    return true;
  }

  readonly #onChange = (): void => {
    if (this.#isWriting || layoutOf(this.#text) === this.#shown.layout) return;
    // Unconfirmed text shifts the page's positions, and keeps the caret.
    const unread = this.#view.state === this.#field.state ? unreadSelection(this.#field) : null;
    if (unread) {
      this.#unread = saveSelection(this.#shown, unread);
      // Moving the caret can edit the text, so it waits for the document's other observers.
      queueMicrotask(this.#selectUnread);
    }
    const { head } = unread ?? this.#view.state.selection;
    const isInLine = document.activeElement === this.#field.dom && (unread || !lostLineOf(this.#view.state));
    if (isInLine && !wasMadePublic(indexOf(this.#text), this.#shown, head))
      followMovedLine(this.#text, this.#shown, head);
    // A merge may hide the typist's own letters for a moment. The caret returns to them.
    const { last } = this.#writer;
    this.#show(
      'remote',
      this.#shown.layout,
      last ? caretAfter(last) : saveSelection(this.#shown, this.#view.state.selection),
    );
  };

  readonly #selectUnread = (): void => {
    const view = this.#field;
    const saved = view.isDestroyed ? null : this.#unread;
    this.#unread = null;
    const selection = saved && restoreSelection(indexOf(this.#text), this.#shown, saved);
    if (selection) view.dispatch(view.state.tr.setSelection(selection));
  };

  /** Returns whether anything looks different. */
  #show(source: SyncSource, before: Layout | null, saved: SavedSelection | null): boolean {
    const { state } = this.#view;
    const { tr, storedMarks } = state;
    const index = indexOf(this.#text);
    const layout = index.layout();
    render(tr, layout, before);
    const shown = { layout, doc: tr.doc };
    const selection = saved && restoreSelection(index, shown, saved);
    const old = this.#shown;
    this.#shown = shown;
    if (!tr.docChanged) return false;
    if (selection) tr.setSelection(selection);
    else if (!before) keepCaret(tr, state);
    // Lines come and go only with a new tree.
    if (source === 'remote' && old.layout.tree !== layout.tree) {
      const isKept =
        selection || tr.selection instanceof GapCursor || state.selection instanceof AllSelection;
      const lost = lostLineOf(state) ?? (isKept ? null : describeLine(old, state.selection, saved));
      if (lost) setLostLine(tr, seekLine(tr, index, lost) ? lost : null);
    }
    if (source === 'remote' && !this.#writer.last && !lostLineOf(state)) stayOutOfWords(tr, state);
    // Bold that was just switched on waits for one's own next letter.
    if (storedMarks) tr.setStoredMarks(storedMarks);
    if (source === 'undo') tr.scrollIntoView();
    this.#hasMerged ||= source === 'remote';
    tr.setMeta(MERGED, source === 'remote' || !before);
    this.#view.dispatch(tr.setMeta(syncKey, source).setMeta('preventClearDocument', true));
    return true;
  }

  #write<T>(write: () => T): T {
    const type = (transaction: Y.Transaction): T => {
      markAsTyping(transaction);
      return write();
    };
    return this.#quietly(() => this.#undo.doc.transact(type, syncKey));
  }

  #quietly<T>(act: () => T): T {
    this.#isWriting = true;
    try {
      return act();
    } finally {
      this.#isWriting = false;
    }
  }
}
