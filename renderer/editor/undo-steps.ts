// What one undo takes back: a few words, a line, a paste, a command. It goes by what was done and not by the clock, so that it
// is the same for those who type fast and slowly.

import { Extension } from '@tiptap/core';
import { type EditorState, Plugin, type Transaction } from '@tiptap/pm/state';
import { AttrStep, ReplaceStep } from '@tiptap/pm/transform';
import { isFromDocument } from './binding/sync-state.ts';
import { isOfWords } from './tidy.ts';
import { beginStep } from './undo.ts';

/** Letters after which the next word begins a step. */
const ENOUGH = 20;

const WAYS: Readonly<Record<string, 'undo' | 'redo'>> = { historyUndo: 'undo', historyRedo: 'redo' };

type Change = 'letters' | 'deletion' | 'newline' | 'act';

export const UndoSteps = Extension.create({
  name: 'undoSteps',
  // It sees Enter before anything takes it.
  priority: 1001,
  addKeyboardShortcuts() {
    // The keys are for this also when nothing is left: Shift with a small "z" would go on to undo, and others to the browser.
    const take = (name: 'undo' | 'redo') => () => {
      this.editor.commands[name]();
      return true;
    };
    return { 'Mod-z': take('undo'), 'Mod-y': take('redo'), 'Shift-Mod-z': take('redo') };
  },
  addProseMirrorPlugins() {
    return [undoSteps((way) => this.editor.commands[way]())];
  },
});

function undoSteps(take: (way: 'undo' | 'redo') => void): Plugin {
  let last: Change | null = null;
  let letters = 0;
  /** The kind of change that the current event makes, whatever its steps look like. */
  let announced: Change | null = null;
  /** One act can be several changes: a paste over a selection, for one. */
  let isSameAct = false;

  const goesOn = (change: Change, tr: Transaction, before: EditorState) => {
    if (isSameAct) return true;
    if (!before.selection.empty) return false;
    if (change === 'letters' && (last === 'letters' || last === 'newline'))
      return letters < ENOUGH || !beginsWord(tr);
    return change === 'deletion' && last === 'deletion';
  };
  return new Plugin({
    // Asked before a change is applied, and so before it is in the document.
    filterTransaction: (tr, before) => {
      if (isFromDocument(tr)) return true;
      if (!tr.docChanged) {
        if (!tr.selection.eq(before.selection)) last = null;
        return true;
      }
      // A due date that is read from the letters, as in "Fri", ends no step in the middle of a word.
      if (isSameAct && last === 'letters' && tr.steps.every((step) => step instanceof AttrStep)) return true;
      const change = announced ?? changeOf(tr);
      if (!goesOn(change, tr, before)) {
        beginStep(before);
        letters = 0;
      }
      letters += tr.doc.content.size - before.doc.content.size;
      last = change;
      isSameAct = true;
      queueMicrotask(() => {
        isSameAct = false;
        announced = null;
      });
      return true;
    },
    props: {
      handleDOMEvents: {
        // A selection over several lines or cells is deleted before the composition's first stage.
        compositionstart: ({ state }) => {
          announced = state.selection.empty ? null : 'letters';
          return false;
        },
        // The browser's own undo, from its menu, would take back pieces of the page, whoever wrote them. It has one for all
        // fields: by the keys of an empty one it comes here too, and nobody means this text then.
        beforeinput: (view, event) => {
          const way = WAYS[event.inputType];
          if (!way) return false;
          event.preventDefault();
          if (view.hasFocus()) take(way);
          return true;
        },
      },
      handleKeyDown: (_view, { key, ctrlKey, altKey, metaKey }) => {
        announced = key === 'Enter' && !ctrlKey && !altKey && !metaKey ? 'newline' : null;
        return false;
      },
    },
  });
}

function changeOf(tr: Transaction): Change {
  // What a composition replaces is undone together with its text.
  if (tr.getMeta('composition')) return 'letters';
  const isMoved = tr.getMeta('paste') || tr.getMeta('uiEvent');
  if (isMoved || !tr.steps.every(isOfWords)) return 'act';
  return tr.steps.some((step) => step instanceof ReplaceStep && step.slice.size > 0) ? 'letters' : 'deletion';
}

/** Whether something is written behind what is no letter. */
function beginsWord({ steps: [step], docs: [before] }: Transaction): boolean {
  if (!before || !(step instanceof ReplaceStep) || step.from < step.to) return false;
  const { parent, parentOffset } = before.resolve(step.from);
  const behind = parent.textBetween(Math.max(0, parentOffset - 1), parentOffset, '', ' ');
  return !/[\p{L}\p{M}\p{N}'’-]/u.test(behind);
}
