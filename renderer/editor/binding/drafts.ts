// From the editor to the document: which lines and characters are the same after an edit. The editor's own nodes and
// position mapping say so where they can; what they cannot tell is matched by content.

import type { Fragment, Node } from '@tiptap/pm/model';
import type { Transaction } from '@tiptap/pm/state';
import { Mapping, ReplaceStep } from '@tiptap/pm/transform';
import { spareDeletedLines } from '../../../shared/doc/large-deletions/note.ts';
import { charsOf, type Line } from '../../../shared/text/crdt/model.ts';
import { type Draft, keptDraft, newDraft } from '../../../shared/text/crdt/write/draft.ts';
import { findRemoved, matchRemoved, type Removed } from '../../../shared/text/crdt/write/match.ts';
import { matchByPlace } from '../../../shared/text/crdt/write/write-rich-text.ts';
import { flatten, type TreeReader } from '../../../shared/text/flatten.ts';
import { type Run, textOf, toRuns } from '../../../shared/text/runs.ts';
import type { Shown } from './shown.ts';
import { movedBy } from './sync-state.ts';

const NODES: TreeReader<Node> = {
  type: (node) => node.type.name,
  attrs: (node) => node.attrs,
  children: (node) => node.children,
};

interface LineNode {
  readonly node: Node;
  /** Where its text begins. */
  readonly start: number;
}

export function runsOf(content: Fragment, line: Node): Run[] {
  return toRuns(content.toJSON() ?? [], line.type.spec.code === true);
}

export function isPaste(tr: Transaction): boolean {
  return tr.getMeta('paste') === true;
}

/** `cut` is what was last cut from this text, which a paste brings back as it was. */
export function toDrafts(
  before: Shown,
  doc: Node,
  edits: readonly Transaction[],
  cut: readonly Removed[],
): Draft[] {
  const { lines } = before.layout;
  const [old, now] = [lineNodes(before.doc), lineNodes(doc)];
  const mapping = new Mapping(edits.flatMap((tr) => tr.mapping.maps));
  const starts = new Map(now.map(({ start }, i) => [start, i]));
  const moved = new Set(
    edits.flatMap(movedBy).flatMap((node) => [node, ...lineNodes(node).map((line) => line.node)]),
  );

  // One node object may stand in several places, so its position is asked first.
  const same = new Map<number, Line | undefined>();
  const left = new Map<Node, number[]>();
  for (const [i, { node, start }] of old.entries()) {
    const target = starts.get(mapping.map(start - 1) + 1) ?? -1;
    if (now[target]?.node === node && !same.has(target)) same.set(target, lines[i]);
    else if (!left.get(node)?.push(i)) left.set(node, [i]);
  }
  const drafts = flatten(doc.children, NODES).map(({ node, fields }, i) => {
    const line = same.get(i) ?? lines[left.get(node)?.shift() ?? -1];
    return {
      ...(line ? keptDraft(line, fields) : newDraft(fields, runsOf(node.content, node))),
      moved: moved.has(node),
    };
  });

  let target = 0;
  const texts = drafts.map(({ kept, runs }) => (kept ? textOf(runs) : ''));
  for (const i of [...left.values()].flat().sort((a, b) => a - b)) {
    const [line, start] = [lines[i] as Line, old[i]?.start ?? 0];
    const own = drafts[starts.get(mapping.map(start, -1)) ?? -1];
    if (own?.kept) own.origin ??= line;
    for (const [offset, char] of charsOf(line.spans).entries()) {
      const pos = mapChar(mapping, start + offset);
      while (pos >= (now[target + 1]?.start ?? Number.POSITIVE_INFINITY)) target += 1;
      const [kept, at] = [drafts[target]?.kept, pos - (now[target]?.start ?? 0)];
      if (kept && texts[target]?.[at] === char.text) kept[at] = char;
    }
  }

  matchRemoved(cut, drafts, false);
  // Text that is typed or pasted over a selection is new, however alike.
  const isDrop = edits.some((tr) => tr.getMeta('uiEvent') === 'drop');
  if (isDrop || (!edits.some(isPaste) && edits.some(insertsBlocks)))
    matchRemoved(findRemoved(lines, drafts), drafts, !isDrop);
  matchByPlace(lines, drafts);
  for (const [i, { kept }] of drafts.entries()) if (kept) keepPairsWhole(kept, texts[i] ?? '');
  spareDeletedLines(before.layout, drafts);
  return drafts;
}

function lineNodes(doc: Node): LineNode[] {
  const lines: LineNode[] = [];
  doc.descendants((node, pos) => {
    const isLine = node.isTextblock || node.isLeaf;
    if (isLine) lines.push({ node, start: pos + 1 });
    return !isLine;
  });
  return lines;
}

/** Where the character after `pos` is now; -1 if it was deleted. */
function mapChar({ maps }: Mapping, pos: number): number {
  let at = pos;
  for (const map of maps) {
    let shift = 0;
    map.forEach((from, to, newFrom, newTo) => {
      if (to <= at) shift += newTo - newFrom - (to - from);
      else if (from <= at) shift = Number.NaN;
    });
    at += shift;
  }
  return Number.isNaN(at) ? -1 : at;
}

function insertsBlocks({ steps, docs }: Transaction): boolean {
  return steps.some(
    (step, i) =>
      step instanceof ReplaceStep &&
      step.slice.content.firstChild?.isBlock &&
      !isKeyOverLines(step, docs[i] as Node),
  );
}

/** A key that is typed over several lines can arrive in a block of its own, as a converted line does. */
function isKeyOverLines({ from, to, slice: { content } }: ReplaceStep, before: Node): boolean {
  return (
    /^.$/u.test(content.textBetween(0, content.size)) &&
    before.textBetween(from, to, '\n').trim().includes('\n')
  );
}

/** Yjs turns half a surrogate pair into a replacement character. */
function keepPairsWhole(kept: NonNullable<Draft['kept']>, text: string): void {
  for (const { index } of text.matchAll(/[\uD800-\uDBFF][\uDC00-\uDFFF]/g))
    if (!kept[index] || !kept[index + 1]) kept[index] = kept[index + 1] = undefined;
}
