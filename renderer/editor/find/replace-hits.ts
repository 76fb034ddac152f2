import type { Editor, TiptapEditorHTMLElement } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import type { Transaction } from '@tiptap/pm/state';
import type { Finder, Found } from '../../../shared/domain/search/find-words.ts';
import {
  type Match,
  matchesIn,
  NONE_REPLACED,
  outcomeAmong,
  type Replaced,
  SKIPPED,
} from '../../../shared/domain/search/replace-words.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { DISPUTED, type Run, reworded, sliceRuns } from '../../../shared/text/runs.ts';
import { REWORDING } from '../binding/sync-state.ts';
import { asOneStep } from '../undo.ts';

/** A match with its places in the document of its editor. */
interface Edit extends Match {
  readonly editor: Editor;
  readonly isDisputed: boolean;
}

/** The editor a hit stands in, if its words can be changed there: names beside an action item cannot. */
export function editorOf(hit: Range): Editor | null {
  const parent = hit.startContainer.parentElement;
  const field = parent?.isContentEditable ? parent.closest<TiptapEditorHTMLElement>('.ProseMirror') : null;
  return field?.editor ?? null;
}

/** A line break counts as one letter, so that places in the runs are places in the line. */
export function runsOf(line: Node): readonly Run[] {
  return line.children.map(({ text = '\n', marks }) => ({
    text,
    formats: Object.fromEntries(marks.map(({ type, attrs }) => [type.name, attrs])),
  }));
}

/** Puts `words` in place of a part of one line, in the formatting of that part. */
export function reword(tr: Transaction, { from, to }: Found, words: string): void {
  const { parent, parentOffset } = tr.doc.resolve(from);
  const { schema } = parent.type;
  const old = sliceRuns(runsOf(parent), parentOffset, parentOffset + to - from);
  const nodes = reworded(old, words).map(({ text, formats }) =>
    schema.text(
      text,
      Object.entries(formats).map(([name, attrs]) => schema.mark(name, attrs)),
    ),
  );
  tr.replaceWith(from, to, nodes);
}

function editsOf(hits: readonly Range[], find: Finder, words: string): readonly Edit[] {
  const known = new Map<Node, readonly Match[]>();
  return hits.flatMap((hit) => {
    const editor = editorOf(hit);
    if (!editor) return [];
    const from = editor.view.posAtDOM(hit.startContainer, hit.startOffset);
    const { parent: line, parentOffset } = editor.state.doc.resolve(from);
    const matches = known.get(line) ?? matchesIn(runsOf(line), Boolean(line.type.spec.code), find, words);
    known.set(line, matches);
    const match = matches.find((each) => each.from === parentOffset);
    const isDisputed = line.children.some(({ marks }) => marks.some(({ type }) => type.name === DISPUTED));
    return match ? { ...match, from, to: from + match.to - match.from, editor, isDisputed } : [];
  });
}

function planAll(hits: readonly Range[], find: Finder, words: string): readonly [readonly Edit[], Replaced] {
  const edits = editsOf(hits, find, words);
  const [outcomeOf, counts] = [outcomeAmong(edits), { ...NONE_REPLACED }];
  const chosen = edits.filter((edit) => {
    if (edit.words === null) return false;
    // An edit anywhere in the line could decide its conflict.
    const outcome = edit.isDisputed ? 'disputed' : outcomeOf(edit);
    counts[outcome] += 1;
    return outcome === 'replaced';
  });
  return [chosen, counts];
}

/** How many of the hits `replaceHits` would change. */
export function countReplaceable(hits: readonly Range[], find: Finder, words: string): number {
  return planAll(hits, find, words)[0].length;
}

/** Replaces the hits that are meant: one step to undo in each text. */
export function replaceHits(hits: readonly Range[], find: Finder, words: string): Replaced {
  const [edits, counts] = planAll(hits, find, words);
  for (const [editor, own] of Map.groupBy(edits, (edit) => edit.editor)) apply(editor, own);
  return counts;
}

/** Replaces the one hit that the user is looking at. Returns the place after the new words, or `null` if nothing has changed. */
export function replaceHit(hit: Range, find: Finder, words: string): Range | null {
  const [edit] = editsOf([hit], find, words);
  if (!edit || edit.words === null) return null;
  const { view } = edit.editor;
  apply(edit.editor, [edit]);
  const { node, offset } = view.domAtPos(
    Math.min(edit.from + edit.words.length, view.state.doc.content.size),
  );
  const after = document.createRange();
  after.setStart(node, offset);
  return after;
}

/** Says how many matches were replaced, and why others were not. */
export function replacedWords(counts: Replaced): string {
  const notes = SKIPPED.flatMap((why) =>
    counts[why] > 0 ? t(`editor.find.skipped.${why}`, { count: counts[why] }) : [],
  );
  return [t('editor.find.replaced', { count: counts.replaced }), ...notes].join(' ');
}

function apply({ state, view }: Editor, edits: readonly Edit[]): void {
  const emptied = edits.every(({ words }) => !words?.trim()) ? emptiedLines(state.doc, edits) : [];
  const { tr } = state;
  const isReworded = ({ from }: Found): boolean =>
    !emptied.some((line) => line.from <= from && from < line.to);
  // From the end, so that the places before stay where they are.
  for (const edit of edits.filter(isReworded).toSorted((a, b) => b.from - a.from))
    reword(tr, edit, edit.words ?? '');
  asOneStep(state, () => {
    view.dispatch(tr.setMeta(REWORDING, true));
    // Emptying a line is a deletion like any other. Its note must not cover the rewording, so it is a second edit.
    const deletion = view.state.tr;
    for (const { from, to } of emptied) deletion.delete(tr.mapping.map(from), tr.mapping.map(to));
    if (deletion.docChanged) view.dispatch(deletion);
  });
}

/** The content of each line that has nothing but `places` and spaces, the last line first. */
function emptiedLines(doc: Node, places: readonly Found[]): readonly Found[] {
  const lines = Map.groupBy(places, ({ from }) => doc.resolve(from).start());
  const letters = ({ from, to }: Found): number =>
    doc.textBetween(from, to, '', '?').replace(/\s/g, '').length;
  return [...lines]
    .map(([from, hits]) => ({ from, to: doc.resolve(from).end(), hits }))
    .filter(
      (line) => letters(line) === line.hits.reduce((sum, hit) => sum + letters(hit), 0) && letters(line) > 0,
    )
    .sort((a, b) => b.from - a.from);
}
