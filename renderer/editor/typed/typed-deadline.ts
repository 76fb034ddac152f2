// "fix the chart by Friday" sets the due date as it is typed, so the date is there however the line is left. A date that
// was set in any other way is never replaced.

import type { Editor } from '@tiptap/core';
import type { ResolvedPos } from '@tiptap/pm/model';
import type { EditorState, Transaction } from '@tiptap/pm/state';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { readAction } from '../nodes/action-words.ts';
import { wordsOf } from '../suggest/offer.ts';
import { type Recognised, recogniseDue } from '../suggest/recognise.ts';
import { actionAt } from './action-at.ts';

export interface DeadlineTracker {
  /** Follows the user's own edits at the end of an action item. */
  update(transactions: readonly Transaction[], state: EditorState): Transaction | null;
  /** Deletes the words that gave the date. Returns what clears the date, for when that is undone. */
  removeWords(tr: Transaction): ((editor: Editor) => void) | null;
}

export function trackDeadline(today: () => CalendarDate): DeadlineTracker {
  /** The dates set here, by action id. */
  const typed = new Map<string, CalendarDate | null>();
  const declined = new Set<string>();
  const read = ($at: ResolvedPos): Recognised | null =>
    recogniseDue(wordsOf($at.parent), { people: [], today: today() });
  return {
    update: (transactions, state) => {
      const { $from } = state.selection;
      const action = actionAt($from);
      const isTyping = transactions.some((tr) => tr.doc.content.size !== tr.before.content.size);
      if (!action || !isTyping || $from.pos !== $from.end()) return null;
      const { id, due } = readAction(action.node);
      if (declined.has(id) || (due !== null && due !== typed.get(id))) return null;
      const found = read($from)?.due ?? null;
      typed.set(id, found);
      return found === due ? null : state.tr.setNodeAttribute(action.pos, 'due', found);
    },
    removeWords: (tr) => {
      const { $from } = tr.selection;
      const action = actionAt($from);
      const found = action && read($from);
      if (!found) return null;
      const { id, due } = readAction(action.node);
      if (due !== found.due || due !== typed.get(id)) return null;
      typed.delete(id);
      tr.delete($from.start() + found.to, $from.end());
      return ({ state, view }) => {
        declined.add(id);
        state.doc.descendants((node, pos) => {
          if (node.attrs.id === id) view.dispatch(state.tr.setNodeAttribute(pos, 'due', null));
        });
      };
    },
  };
}
