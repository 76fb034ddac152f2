// One edit of a plain field, from the first key to Enter, Escape or leaving it. Free text is autosaved as a single undo
// step. A value that means something else when half typed ("4" for "45") waits for the edit to end.

import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { holdDraft } from '../../stores/drafts.ts';

/** The undo history that autosaves go to. Steps are opaque here. */
export interface DraftHistory<Step = unknown> {
  goOn(step: Step | null, act: () => void): Step | null;
  discard(step: Step): void;
}

export interface DraftTarget {
  readonly value: string;
  /** May return what is wrong with the text, as a string, instead of storing it. */
  readonly onCommit: (text: string) => unknown;
  readonly autosave: boolean;
  readonly history: DraftHistory | null;
}

export interface FieldDraft {
  type(text: string): void;
  /** Ends the edit, or returns why the text was refused. */
  commit(): string | null;
  /** Ends the edit, and takes back what was autosaved. */
  cancel(): void;
}

const DEBOUNCE_MS = 700;

export function createDraft(target: () => DraftTarget): FieldDraft {
  let edit: { readonly original: string; text: string; steps: unknown[] | null } | null = null;
  const saveSoon = debounce(save, DEBOUNCE_MS);
  let release: Dispose | null = null;

  function settle(): void {
    saveSoon.cancel();
    release?.();
    release = null;
  }

  function revert(): void {
    if (!edit?.steps) return;
    const { history, onCommit } = target();
    if (history && edit.steps.length > 0) for (const step of edit.steps.toReversed()) history.discard(step);
    else onCommit(edit.original);
    edit.steps = null;
  }

  function save(): void {
    if (!edit || !release) return;
    const { value, history, onCommit } = target();
    const { text } = edit;
    if (text === edit.original && edit.steps?.length) revert();
    else if (text !== value) {
      edit.steps ??= [];
      const last = edit.steps.at(-1) ?? null;
      if (!history) onCommit(text);
      const step = history?.goOn(last, () => onCommit(text));
      if (step && step !== last) edit.steps.push(step);
    }
    settle();
  }

  return {
    type: (text) => {
      const { value, autosave } = target();
      edit ??= { original: value, text, steps: null };
      edit.text = text.trim();
      release ??= holdDraft(autosave ? { save } : {});
      // An emptied field is usually about to be retyped, and some go away once their value is empty.
      if (autosave && edit.text !== '') saveSoon();
      else saveSoon.cancel();
    },
    commit: () => {
      const { autosave, onCommit } = target();
      const problem = autosave ? save() : edit && onCommit(edit.text);
      if (typeof problem === 'string') return problem;
      settle();
      edit = null;
      return null;
    },
    cancel: () => {
      revert();
      settle();
      edit = null;
    },
  };
}
