// Makes a text read as a list of drafts, without copying a character that exists already. Every structural edit comes
// through here, whether from the editor, a command or a restore.

import {
  containersOf,
  type Fields,
  LAYOUT_FIELDS,
  LINE_TYPES,
  lineId,
  sameValue,
  typeOf,
} from '../../flatten.ts';
import { nodeRule } from '../../rich-text-check.ts';
import { sliceRuns, textOf } from '../../runs.ts';
import { keyOf } from '../char-ids.ts';
import { parentsByPlace } from '../merge/parents.ts';
import { scriptOf } from '../merge/sequence.ts';
import {
  type Char,
  charsOf,
  hidesWhenEmpty,
  isDeleted,
  isVisible,
  type Layout,
  type Segment,
} from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';
import { noteAmendment, setLineFields } from './actions.ts';
import { assignSegments, keptChars } from './assign-segments.ts';
import { formatChars, insertRuns } from './chars.ts';
import { isTyping } from './context.ts';
import { restoreChars } from './deletions.ts';
import { type Draft, rangesWhere } from './draft.ts';
import { setFields, writeField, writeJoin } from './fields.ts';
import { reorder, type Wanted } from './moves.ts';
import { nameCells } from './name-cells.ts';
import { requireRoom } from './room.ts';
import { addStrand, nextId } from './strands.ts';
import { type IsTypo, removeChars } from './typing.ts';
import { writing } from './writing.ts';

/** `cut`: what is removed goes to the clipboard. `rewrite`: new lines come with all of their text. */
type Intent = 'edit' | 'cut' | 'rewrite';

/**
 * Backspace makes an emptied decision a paragraph on the way to deleting it. It is deleted as what it was, in case
 * somebody's edit brings it back.
 */
const emptiedKinds = new WeakMap<TextIndex, Map<string, unknown>>();

/** The lines that change must have no ghosts: see `withoutGhosts`. */
export function reconcile(
  index: TextIndex,
  drafts: readonly Draft[],
  isTypo: IsTypo = () => false,
  intent: Intent = 'edit',
): void {
  // The editor asks before it shows an edit.
  if (!isTyping(index))
    requireRoom(index, drafts, index.layout().lines.length - drafts.filter(({ origin }) => origin).length);
  writing(index, index.strands(), () => writeDrafts(index, drafts, isTypo, intent));
}

function writeDrafts(index: TextIndex, drafts: readonly Draft[], isTypo: IsTypo, intent: Intent): void {
  const { lines, parents } = index.layout();
  const kinds = emptiedKinds.get(index) ?? new Map<string, unknown>();
  emptiedKinds.set(index, kinds);
  for (const draft of drafts) retypeScripts(draft);
  const pasted = findHidden(index, drafts.flatMap(keptChars));
  const pastedFrom = new Set(pasted.map(({ strand }) => strand));
  // The line that text was cut from is split when the text is pasted.
  for (const draft of drafts)
    if (!draft.kept && draft.origin?.segments.some(({ strand }) => pastedFrom.has(strand)))
      draft.kept = charsOf(draft.origin.spans);
  const unchanged = new Set(drafts.flatMap(({ kept, origin }) => (kept ? [] : [origin])));
  const changed = drafts.filter(({ kept }) => kept);

  const { segments, dropped, removed } = assignSegments(
    index,
    lines.filter((line) => !unchanged.has(line)),
    changed,
  );
  nameCells(drafts, nextId(index));
  // What somebody else deleted too stays deleted.
  restoreChars(index, pasted, ({ client }) => client === index.doc.clientID);
  removeChars(index, removed, isTypo, intent === 'cut');
  for (const { segment, line } of dropped) {
    const type = segment.fields.id && kinds.get(segment.id);
    const isBlank = line.spans.length === 0 && !lineId(line.fields) && !type;
    // Also where it has that state already: the writer has seen more since, or somebody else may take theirs back.
    writeField(index, segment, 'state', isBlank ? 'blank' : index.doc.clientID);
    if (type) setFields(index, segment, { type });
  }

  const wanted: Wanted[] = [];
  const heads: Segment[] = [];
  const above = parentsByPlace(drafts);
  const partsOf = (draft: Draft): readonly Segment[] =>
    segments.get(draft) ?? draft.origin?.segments.map((segment) => current(index, segment)) ?? [];
  for (const [i, draft] of drafts.entries()) {
    const item = draft.fields.type === 'progressNote' ? undefined : heads[above[i] ?? -1];
    const parts = partsOf(draft);
    const [head] = parts;
    const amends = draft.fields.type === 'motion' && draft.fields.amendment && draft.fields.amends;
    const amended = amends
      ? drafts.find(({ fields }) => fields.type === 'motion' && fields.id === amends)
      : undefined;
    const [motion] = amended ? partsOf(amended) : [];
    if (motion) noteAmendment(index, motion, head?.fields, draft.fields);
    if (!head) {
      const whole = isTyping(index) ? false : intent === 'rewrite' || null;
      const fields = { ...draft.fields, parent: item?.id ?? null, whole };
      const isBegun = whole === false && textOf(draft.runs).length === 1;
      heads[i] = addStrand(index, wanted.at(-1)?.segment ?? null, fields, isBegun ? [] : draft.runs);
      if (isBegun) insertRuns(index, heads[i], draft.runs);
      wanted.push({ segment: heads[i], yields: true });
      continue;
    }
    heads[i] = head;
    if (draft.runs.length > 0) kinds.delete(head.id);
    else if (lineId(head.fields) !== null) kinds.set(head.id, head.fields.type);
    const parent = parentOf(head, draft, item, parents);
    // A line of a kind that only a newer version knows reads as a paragraph, and must not become one.
    if (LINE_TYPES.has(head.fields.type ?? 'paragraph'))
      setLineFields(index, head, { ...resetFields(draft.fields), ...draft.fields, parent, join: null });
    if (draft.kept) {
      writeText(index, head, draft);
      writeJoins(index, parts);
      keepShown(index, parts, draft);
    }
    for (const segment of parts)
      wanted.push({ segment, yields: draft.moved || draft.kept !== null || segment !== head });
  }
  reorder(index, wanted);
}

/** A line that older releases nested is given no `parent` until that changes: doing so would race with real changes. */
function parentOf(
  { id, fields }: Segment,
  draft: Draft,
  above: Segment | undefined,
  known: Layout['parents'],
): string | false | null {
  if ((fields.parent ?? null) === null && known.get(id) === above?.id) return null;
  return above?.id ?? (containersOf(draft.fields).includes('item') ? null : false);
}

/** A character that is raised or lowered is typed anew, so that a concurrent edit to its figure is a conflict. */
function retypeScripts({ runs, kept, fields }: Draft): void {
  let at = 0;
  for (const { text, formats } of kept && fields.type !== 'codeBlock' ? runs : []) {
    for (const end = at + text.length; at < end; at += 1)
      if (kept?.[at] && scriptOf(kept[at]?.formats ?? {}) !== scriptOf(formats)) kept[at] = undefined;
  }
}

function findHidden(index: TextIndex, chars: readonly Char[]): Char[] {
  const strands = [...new Set(chars.map(({ strand }) => strand))].map((id) => index.strand(id));
  const hidden = strands.flatMap(({ spans }) => charsOf(spans.filter((span) => !isVisible(span))));
  const wanted = new Set(hidden.length > 0 ? chars.map(keyOf) : []);
  return hidden.filter((char) => wanted.has(keyOf(char)));
}

function current(index: TextIndex, segment: Segment): Segment {
  return index.strand(segment.strand).segments.find(({ id }) => id === segment.id) ?? segment;
}

/** Attributes of other types are left as they are: they mean nothing here, and a concurrent edit may still need them. */
function resetFields(fields: Fields): Fields {
  const names = [...LAYOUT_FIELDS, ...Object.keys(nodeRule(typeOf(fields))?.attrs ?? {})];
  return Object.fromEntries(names.map((name) => [name, null]));
}

function writeText(index: TextIndex, head: Segment, { runs, kept, fields }: Draft): void {
  let at = 0;
  for (const { text, formats } of fields.type === 'codeBlock' ? [] : runs) {
    const groups: Char[][] = [];
    for (const char of kept?.slice(at, at + text.length) ?? []) {
      if (!char || sameValue(char.formats, formats)) continue;
      const last = groups.at(-1);
      if (last?.[0]?.strand === char.strand && sameValue(last[0].formats, char.formats)) last.push(char);
      else groups.push([char]);
    }
    for (const group of groups) {
      const old = group[0]?.formats ?? {};
      const names = Object.keys({ ...old, ...formats }).filter(
        (name) => !sameValue(old[name], formats[name]),
      );
      formatChars(index, group, Object.fromEntries(names.map((name) => [name, formats[name] ?? null])));
    }
    at += text.length;
  }
  for (const [from, to] of rangesWhere(textOf(runs).length, (offset) => !kept?.[offset]))
    insertRuns(index, kept?.[from - 1] ?? head, sliceRuns(runs, from, to));
}

/** The rest of a line hangs on its own first part, not on text pasted in between, which someone may move elsewhere. */
function writeJoins(index: TextIndex, parts: readonly Segment[]): void {
  const open: Segment[] = [];
  for (const [i, segment] of parts.entries()) {
    const own = open.findLastIndex(({ strand }) => strand === segment.strand);
    if (own >= 0) open.length = own + 1;
    const parent = open.at(-1);
    if (parent) writeJoin(index, segment, parent.end, parts[i - 1]?.end === segment.id);
    if (parent && lineId(segment.fields) !== null) setFields(index, segment, { type: null });
    open.push(segment);
  }
}

/** A deleted line that has someone else's words in it keeps its state, which marks the conflict. */
function keepShown(index: TextIndex, parts: readonly Segment[], { runs, fields }: Draft): void {
  for (const [i, before] of parts.entries()) {
    const segment = current(index, before);
    const isBack =
      segment.isEmpty ||
      before.isEmpty ||
      (segment.fields.state === index.doc.clientID && countVisible(segment) > countVisible(before));
    const needsLine = i === 0 && (runs.length === 0 || lineId(fields) !== null);
    if (isDeleted(segment) ? isBack : needsLine && hidesWhenEmpty(segment))
      setFields(index, segment, { state: 'line' });
  }
}

function countVisible({ spans }: Segment): number {
  return textOf(spans.filter(isVisible)).length;
}
