// A colleague's word can arrive right beside a caret that stood between words. What is typed there is still a new word, and
// gets the space that it then needs.

import { type EditorState, Plugin, PluginKey, TextSelection, type Transaction } from '@tiptap/pm/state';
import { runsTogether } from '../../../shared/text/crdt/merge/words.ts';
import { DISPUTED } from '../../../shared/text/runs.ts';
import { MERGED, movesCaret } from './sync-state.ts';

/**
 * `free`: the user left the caret between words. `spaced`: they are typing in front of a space that was added for them.
 * `touching`: they are typing in front of a colleague's word, and have needed no space so far, as in Chinese.
 */
type Caret = 'free' | 'spaced' | 'touching' | null;

const key = new PluginKey<Caret>('wordGap');

export function wordGap(): Plugin<Caret> {
  return new Plugin<Caret>({
    key,
    state: { init: () => null, apply: (tr, ...rest) => tr.getMeta(key) ?? nextCaret(tr, ...rest) },
    props: {
      handleTextInput: ({ state, dispatch }, from, to, text) => {
        const caret = key.getState(state);
        if (!caret || from < to || isAtConflict(state)) return false;
        const [left, right] = sidesOf(state);
        const { tr } = state;
        const start = caret === 'free' && runsTogether(left, text) ? ` ${text}` : text;
        const end = runsTogether(text, right) ? ' ' : '';
        if (caret === 'spaced' && text + right === '  ') tr.setMeta(key, 'free');
        else if (caret !== 'spaced' && start + end !== text)
          tr.insertText(start + end, from).setMeta(key, end ? 'spaced' : null);
        else return false;
        dispatch(tr.setSelection(TextSelection.create(tr.doc, from + start.length)).scrollIntoView());
        return true;
      },
    },
  });
}

/** A caret behind a word that a colleague is still typing stays behind it. `tr` shows their edit. */
export function stayOutOfWords(tr: Transaction, before: EditorState): void {
  const { $head, empty } = tr.selection;
  if (!empty || sidesOf(before)[1].trim() !== '' || !runsTogether(...sidesOf(tr))) return;
  const rest = tr.doc.textBetween($head.pos, $head.end(), '', ' ');
  tr.setSelection(TextSelection.create(tr.doc, $head.pos + rest.search(/\s|$/)));
}

function nextCaret(tr: Transaction, caret: Caret, before: EditorState, state: EditorState): Caret {
  const [left, right] = sidesOf(state);
  const isTouching = right.trim() !== '' && !runsTogether(left, right);
  if (tr.getMeta(MERGED)) {
    const [hadLeft, hadRight] = sidesOf(before).map((side) => side.trim() !== '');
    if (hadRight || isAtConflict(before)) return caret;
    return hadLeft ? (caret ?? (isTouching ? 'touching' : null)) : 'free';
  }
  if (!tr.docChanged) return movesCaret(tr) ? null : caret;
  // A space or Enter does not begin the word yet.
  const isBegun = left.trim() !== '';
  if (tr.doc.nodeSize <= tr.before.nodeSize)
    return caret !== 'free' && isBegun && right === sidesOf(before)[1] ? caret : null;
  if (isAtConflict(before)) return isBegun ? null : 'free';
  if (caret === 'spaced') return isBegun ? caret : null;
  if (!caret || !isBegun) return caret && 'free';
  return isTouching ? 'touching' : null;
}

/** There, the typist's own version may not be the one beside the caret. */
function isAtConflict({ selection: { $head } }: EditorState): boolean {
  return [$head.nodeBefore, $head.nodeAfter].some((node) =>
    node?.marks.some(({ type }) => type.name === DISPUTED),
  );
}

function sidesOf({ selection: { $head } }: Pick<EditorState, 'selection'>): readonly [string, string] {
  return [$head.nodeBefore?.text?.slice(-1) ?? '', $head.nodeAfter?.text?.charAt(0) ?? ''];
}
