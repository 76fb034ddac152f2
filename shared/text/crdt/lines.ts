// Finds and edits single lines, for commands that work without an editor.

import { attrsOf } from '../build-tree.ts';
import { type Fields, lineId, sameValue, typeOf } from '../flatten.ts';
import { nodeRule } from '../rich-text-check.ts';
import type { Run } from '../runs.ts';
import type { CharId } from './char-ids.ts';
import { charsOf, fieldKey, type Line, type SharedText } from './model.ts';
import { indexOf, layoutOf } from './read/text-index.ts';
import { setLineFields } from './write/actions.ts';
import { hideChars } from './write/deletions.ts';
import { writeField } from './write/fields.ts';
import { settling } from './write/settle.ts';
import { addStrand } from './write/strands.ts';

export interface TextLineRef {
  readonly text: SharedText;
  readonly line: Line;
}

/** Actions, decisions and remarks, in reading order. */
export function linesWithId(text: SharedText): (TextLineRef & { readonly id: string })[] {
  return (text.length > 0 ? layoutOf(text).lines : []).flatMap((line) => {
    const id = lineId(line.fields);
    return id === null ? [] : { text, line, id };
  });
}

export function lineAttrs({ fields }: Line): Fields {
  return attrsOf(typeOf(fields), fields) ?? {};
}

/** The progress notes of an action. */
export function notesOf({ text, line }: TextLineRef): Line[] {
  const { lines, lineOf, paths } = layoutOf(text);
  const at = line.fields.type === 'actionItem' ? (lineOf.get(line.segments[0]?.id ?? '') ?? -1) : -1;
  let end = at + 1;
  while (at >= 0 && sameValue(paths[end]?.slice(0, -1), paths[at]?.slice(0, -1))) end += 1;
  return lines.slice(at + 1, end);
}

/** Attributes that are `undefined` stay as they are. */
export function setLineAttrs(ref: TextLineRef, attrs: Fields): void {
  const { text, line } = ref;
  if (attrs.id !== undefined)
    for (const note of notesOf(ref)) setLineAttrs({ text, line: note }, { of: attrs.id });
  const rules = nodeRule(typeOf(line.fields))?.attrs ?? {};
  const fields = Object.entries(attrs).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, sameValue(value, rules[name]?.fallback) ? null : value]],
  );
  const [head] = line.segments;
  const index = indexOf(text);
  if (head) settling(index, [], () => setLineFields(index, head, Object.fromEntries(fields)));
}

export function addNote(action: TextLineRef, attrs: Fields, runs: readonly Run[]): void {
  const { text, line } = action;
  const fields = { type: 'progressNote', in: line.fields.in ?? null, of: lineId(line.fields), ...attrs };
  addStrand(indexOf(text), (notesOf(action).at(-1) ?? line).segments.at(-1) ?? null, fields, runs);
}

export function removeLine({ text, line }: TextLineRef): void {
  const index = indexOf(text);
  settling(index, index.strands(), () => {
    hideChars(
      index,
      charsOf(line.spans).filter(({ ghost }) => !ghost),
    );
    for (const segment of line.segments) writeField(index, segment, 'state', index.doc.clientID);
  });
}

/** Who set a field of a line, and when. */
export function fieldWriter({ text, line }: TextLineRef, name: string): CharId | null {
  const [head] = line.segments;
  if (!head) return null;
  const item = indexOf(text).source(head.strand).legacy?.element?._map.get(fieldKey(head, name));
  return head.writers[name] ?? (item && !item.deleted ? item.lastId : null);
}
