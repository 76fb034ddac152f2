// Edits a text by whole lines, for commands that know exactly which lines stay. `replaceText` guesses that from their words.

import type { SharedText } from '../model.ts';
import { readRichText } from '../read/read-rich-text.ts';
import { indexOf, layoutOf } from '../read/text-index.ts';
import { type Draft, keptDraft } from './draft.ts';
import { reconcile } from './reconcile.ts';
import { draftsOf, withoutGhosts } from './write-rich-text.ts';

/** The lines as they are shown. */
export function shownDrafts(text: SharedText): Draft[] {
  if (text.length === 0) return [];
  const shown = draftsOf(readRichText(text).doc.content);
  return layoutOf(text).lines.map((line, i) => keptDraft(line, shown[i]?.fields));
}

/** '' for a placeholder, or a line that is not written yet. */
export function idOf({ origin }: Draft): string {
  return origin?.segments[0]?.id ?? '';
}

/** To be called in a transaction. `edit` may be called twice. */
export function editLines(text: SharedText, edit: (lines: Draft[]) => Draft[]): void {
  const index = indexOf(text);
  const drafts = withoutGhosts(index, () => edit(shownDrafts(text)));
  reconcile(index, drafts, () => false, 'rewrite');
}

export function removeLines(text: SharedText, ids: ReadonlySet<string>): void {
  editLines(text, (lines) => lines.filter((line) => idOf(line) !== '' && !ids.has(idOf(line))));
}
