import { textOf } from '../../runs.ts';
import type { TextIndex } from '../read/text-index.ts';
import { BYTES_PER_LETTER, PARTS_OF_DELETION, requireBytes, requireLetters } from '../size.ts';
import { keptChars } from './assign-segments.ts';
import type { Draft } from './draft.ts';

/** Besides its fields, a line has its strand and up to three attributes about its place. */
const PARTS_OF_LINE = 4;
const BYTES_PER_PART = 20;

/** Throws a `LimitError` unless the text can take what is new in `drafts`, and the deletion of `dropped` lines. */
export function requireRoom({ text, doc }: TextIndex, drafts: readonly Draft[], dropped = 0): void {
  let [letters, parts, marks] = [0, dropped * PARTS_OF_DELETION, 0];
  for (const draft of drafts) {
    const added = draft.kept ? textOf(draft.runs).length - keptChars(draft).length : 0;
    if (added === 0 && draft.origin) continue;
    letters += added;
    parts += PARTS_OF_LINE + Object.keys(draft.fields).length;
    marks += JSON.stringify(draft.runs.map(({ formats }) => formats)).length;
  }
  requireLetters(text, letters + parts);
  requireBytes(doc, letters * BYTES_PER_LETTER + parts * BYTES_PER_PART + marks);
}
