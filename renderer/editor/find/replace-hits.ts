import type { Editor, TiptapEditorHTMLElement } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { REWORDING } from '../binding/sync-state.ts';
import { asOneStep } from '../undo.ts';

interface Place {
  readonly from: number;
  readonly to: number;
}

/** The editor a hit stands in, if its words can be changed there: names beside an action item cannot. */
export function editorOf(hit: Range): Editor | null {
  const parent = hit.startContainer.parentElement;
  const field = parent?.isContentEditable ? parent.closest<TiptapEditorHTMLElement>('.ProseMirror') : null;
  return field?.editor ?? null;
}

/** The content of each line that has nothing but `places` and spaces, the last line first. */
function emptiedLines(doc: Node, places: readonly Place[]): readonly Place[] {
  const lines = Map.groupBy(places, ({ from }) => doc.resolve(from).start());
  const letters = ({ from, to }: Place): number =>
    doc.textBetween(from, to, '', '?').replace(/\s/g, '').length;
  return [...lines]
    .map(([from, hits]) => ({ from, to: doc.resolve(from).end(), hits }))
    .filter(
      (line) => letters(line) === line.hits.reduce((sum, hit) => sum + letters(hit), 0) && letters(line) > 0,
    )
    .sort((a, b) => b.from - a.from);
}

/** Puts `words` in place of each hit, with its marks: one step to undo in each text. Returns how many were replaced. */
export function replaceHits(hits: readonly Range[], words: string): number {
  const editors = new Map<Editor, Place[]>();
  for (const hit of hits) {
    const editor = editorOf(hit);
    if (!editor) continue;
    const { view } = editor;
    const from = view.posAtDOM(hit.startContainer, hit.startOffset);
    const to = view.posAtDOM(hit.endContainer, hit.endOffset);
    editors.set(editor, [...(editors.get(editor) ?? []), { from, to }]);
  }
  for (const [{ state, view }, places] of editors) {
    const emptied = words.trim() === '' ? emptiedLines(state.doc, places) : [];
    const { tr, schema } = state;
    const isReworded = ({ from }: Place): boolean =>
      !emptied.some((line) => line.from <= from && from < line.to);
    // From the end, so that the places before stay where they are.
    for (const { from, to } of places.filter(isReworded).toSorted((a, b) => b.from - a.from)) {
      if (words === '') tr.delete(from, to);
      else tr.replaceWith(from, to, schema.text(words, tr.doc.resolve(from + 1).marks()));
    }
    asOneStep(state, () => {
      view.dispatch(tr.setMeta(REWORDING, true));
      // Emptying a line is a deletion like any other. Its note must not cover the rewording, so it is a second edit.
      const deletion = view.state.tr;
      for (const { from, to } of emptied) deletion.delete(tr.mapping.map(from), tr.mapping.map(to));
      if (deletion.docChanged) view.dispatch(deletion);
    });
  }
  return [...editors.values()].reduce((sum, places) => sum + places.length, 0);
}
