import type { Editor, TiptapEditorHTMLElement } from '@tiptap/core';
import { REWORDING } from '../binding/sync-state.ts';
import { asOneStep } from '../undo.ts';

/** The editor a hit stands in, if its words can be changed there: names beside an action item cannot. */
export function editorOf(hit: Range): Editor | null {
  const parent = hit.startContainer.parentElement;
  const field = parent?.isContentEditable ? parent.closest<TiptapEditorHTMLElement>('.ProseMirror') : null;
  return field?.editor ?? null;
}

/** Puts `words` in place of each hit, with its marks: one step to undo in each text. Returns how many were replaced. */
export function replaceHits(hits: readonly Range[], words: string): number {
  const editors = new Map<Editor, { from: number; to: number }[]>();
  for (const hit of hits) {
    const editor = editorOf(hit);
    if (!editor) continue;
    const { view } = editor;
    const from = view.posAtDOM(hit.startContainer, hit.startOffset);
    const to = view.posAtDOM(hit.endContainer, hit.endOffset);
    editors.set(editor, [...(editors.get(editor) ?? []), { from, to }]);
  }
  for (const [{ state, view }, places] of editors) {
    const { tr, schema } = state;
    // From the end, so that the places before stay where they are.
    for (const { from, to } of places.toSorted((a, b) => b.from - a.from)) {
      if (words === '') tr.delete(from, to);
      else tr.replaceWith(from, to, schema.text(words, tr.doc.resolve(from + 1).marks()));
    }
    asOneStep(state, () => view.dispatch(tr.setMeta(REWORDING, true)));
  }
  return [...editors.values()].reduce((sum, places) => sum + places.length, 0);
}
