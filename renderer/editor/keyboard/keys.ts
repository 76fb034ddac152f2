// Keys that are about moving and leaving: indenting in lists, the way out of them by keyboard, marks, a line below the last.

import { Extension } from '@tiptap/core';
import { type EditorState, NodeSelection, Plugin, TextSelection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { needsFollowUp } from '../../../shared/text/line-kinds.ts';
import { focusOrigin } from '../../ui/keyboard/focus-origin.ts';
import { isShortcut } from '../../ui/keyboard/replay-key.ts';
import { KEYS } from '../../ui/keyboard/shortcuts.ts';
import { needsOwnLine } from '../binding/own-line.ts';
import { MINUTES } from '../focus-text.ts';
import { lineAt } from '../line-nodes.ts';
import { clearFormatting, toggleStyle } from '../nodes/marks.ts';
import { cellAt } from '../table/place.ts';
import { isChoosing } from '../typed/choice-list.ts';
import { isAtEdge } from './crossing.ts';
import { leaveEmptyBullet, liftBullet } from './lift-bullet.ts';

export const Keys = Extension.create({
  name: 'keys',
  priority: 150,
  addKeyboardShortcuts() {
    return {
      'Mod-Shift-x': () => this.editor.commands.toggleStrike(),
      [KEYS.clearFormatting.replaceAll(' ', '-').replace(/D$/, 'd')]: () => clearFormatting(this.editor),
      'Mod-Shift-9': () => this.editor.commands.toggleOrderedList(),
      // A French Mac may report "Command ." and "Command Shift ," by the other symbols on their keys.
      'Cmd-Shift-;': () => toggleStyle(this.editor, 'superscript'),
      'Cmd-Shift-?': () => toggleStyle(this.editor, 'subscript'),
      Tab: () =>
        this.editor.commands.sinkListItem('listItem') ||
        insertTab(this.editor.view) ||
        focusControl(this.editor.view, 'last'),
      'Shift-Tab': () => liftBullet(this.editor) || focusControl(this.editor.view, 'first'),
      Enter: () => leaveEmptyBullet(this.editor),
    };
  },
  addProseMirrorPlugins: () => [wayOut(), lineBelow(), passHelpKey()],
});

/** The German and Spanish slash is Shift 7, so Tiptap would take the app's "Ctrl /" for its numbered list. */
function passHelpKey(): Plugin {
  return new Plugin({
    props: {
      handleDOMEvents: { keydown: (_view, { key, ctrlKey, metaKey }) => key === '/' && (ctrlKey || metaKey) },
    },
  });
}

/** In code a Tab is a character. */
function insertTab(view: EditorView): boolean {
  const { state } = view;
  if (!state.selection.$from.parent.type.spec.code) return false;
  view.dispatch(state.tr.insertText('\t'));
  return true;
}

/** From the text of a line to its tick (the first control) or, in an action item, to who, when and state (the last). */
function focusControl(view: EditorView, which: 'first' | 'last'): boolean {
  const line = lineAt(view.state.selection.$from);
  const dom = line && view.nodeDOM(line.pos);
  const controls = dom instanceof HTMLElement ? [...dom.querySelectorAll('button')] : [];
  const control = which === 'first' ? controls.at(0) : controls.at(-1);
  control?.focus();
  return control !== undefined;
}

/**
 * In the minutes and in any list, Tab indents or does nothing, so that one Tab too many does not throw the caret out of the text.
 * Esc, then Tab, leaves: no keyboard trap. Somebody who only tabs through the page is not stopped on a plain line.
 */
function wayOut(): Plugin {
  let leaving = false;
  let isPassing = false;
  return new Plugin({
    props: {
      handleDOMEvents: {
        focus: () => {
          [leaving, isPassing] = [false, focusOrigin.isTabbing];
        },
        mousedown: () => {
          leaving = isPassing = false;
        },
        keydown: (view, event) => {
          const { key, shiftKey } = event;
          const wasLeaving = leaving;
          leaving = key === 'Escape' || (leaving && key === 'Shift');
          isPassing &&= key === 'Tab' || key === 'Shift';
          if (key !== 'Tab' || isChoosing(view.dom)) return false;
          // True keeps the editor's own keys away from it; the browser then moves the focus.
          if (wasLeaving || isShortcut(event)) return true;
          const { selection } = view.state;
          if (isPassing || selection instanceof NodeSelection || !view.dom.closest(MINUTES))
            return !usesTab(view.state);
          const kind = lineAt(selection.$from)?.kind;
          const hasUse = kind ? shiftKey || kind === 'actionItem' || kind === 'motion' : usesTab(view.state);
          if (!hasUse || needsOwnLine(view.state)) event.preventDefault();
          return event.defaultPrevented;
        },
      },
      handleKeyDown: (_view, event) => event.key === 'Tab',
    },
  });
}

function usesTab(state: EditorState): boolean {
  const { $from } = state.selection;
  if ($from.parent.type.spec.code || cellAt($from)) return true;
  const line = lineAt($from);
  if (line) return line.kind === 'motion' || needsFollowUp(line.kind);
  return Array.from({ length: $from.depth }, (_, depth) => $from.node(depth).type.name).includes('listItem');
}

export function isBelowText({ dom }: EditorView, { target, clientY }: MouseEvent): boolean {
  const last = dom.lastElementChild;
  return last !== null && target === dom && clientY > last.getBoundingClientRect().bottom;
}

/** A click or arrow below a last line that is no plain text (a decision, say) makes a line to write on. */
function lineBelow(): Plugin {
  const open = (view: EditorView): boolean => {
    const { state } = view;
    const { lastChild } = state.doc;
    const { paragraph } = state.schema.nodes;
    if (
      !view.editable ||
      !lastChild ||
      !paragraph ||
      ['paragraph', 'bulletList', 'orderedList'].includes(lastChild.type.name)
    )
      return false;
    const tr = state.tr.insert(state.doc.content.size, paragraph.create());
    view.dispatch(tr.setSelection(TextSelection.atEnd(tr.doc)).scrollIntoView());
    return true;
  };
  return new Plugin({
    props: {
      handleClick: (view, _pos, event) => isBelowText(view, event) && open(view),
      handleKeyDown: (view, event) => {
        const { $head, empty } = view.state.selection;
        const atEnd = empty && view.state.doc.content.size - $head.pos <= $head.depth;
        return event.key === 'ArrowDown' && (atEnd || (!event.shiftKey && isAtEdge(view, 1))) && open(view);
      },
    },
  });
}
