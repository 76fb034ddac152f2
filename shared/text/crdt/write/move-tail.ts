// Cuts the lines from one line on out of a text and pastes them into another, with the records that the editor's cut and
// paste write. A concurrent edit of a moved line is therefore a conflict in both texts.

import { type Container, containersOf, type Fields, LIST_STYLES, typeOf } from '../../flatten.ts';
import { textOf } from '../../runs.ts';
import { charsOf, type SharedText } from '../model.ts';
import { readRichText } from '../read/read-rich-text.ts';
import { indexOf, layoutOf } from '../read/text-index.ts';
import type { Draft } from './draft.ts';
import { editLines, shownDrafts } from './edit-lines.ts';
import { notePaste } from './pasted-from.ts';
import { reconcile } from './reconcile.ts';
import { requireRoom } from './room.ts';
import { nextId } from './strands.ts';
import { draftsOf, withoutGhosts } from './write-rich-text.ts';

/** The index of the first line that moves with `line`. A table stays whole, and so does an action item with its notes. */
export function tailStart(text: SharedText, line: number): number {
  const { tree, paths } = layoutOf(text);
  const path = paths[line] ?? [];
  let node: typeof tree | undefined = tree;
  for (const [depth, index] of path.entries()) {
    node = node?.children[index];
    if (node?.type === 'table' || node?.type === 'actionItem')
      return paths.findIndex((other) => path.slice(0, depth + 1).every((step, i) => other[i] === step));
  }
  return line;
}

/** Call it in a transaction. The lines from `end` on stay. Returns the index that the first moved line has in `target`. */
export function moveTail(
  source: SharedText,
  first: number,
  target: SharedText,
  side: 'above' | 'below',
  end = Number.POSITIVE_INFINITY,
): number {
  const [from, into] = [indexOf(source), indexOf(target)];
  const tail = standAlone(draftsOf(readRichText(source).doc.content).slice(first, end));
  const kept = withoutGhosts(from, () => shownDrafts(source).filter((_, i) => i < first || i >= end));
  // Asking for twice the room makes sure that the paste is not refused after the cut.
  requireRoom(into, [...tail, ...tail], into.layout().lines.length);
  const cut = from
    .layout()
    .lines.slice(first, end)
    .map((line) => ({ line, chars: charsOf(line.spans) }));
  if (source.length > 0) reconcile(from, kept, () => false, 'cut');
  if (tail.every(isBlank)) return 0;

  const since = nextId(into);
  const written = withoutBlankEnd(shownDrafts(target)).length;
  const isAbove = side === 'above' && written > 0;
  editLines(target, (lines) =>
    isAbove ? [...withoutBlankEnd(tail), ...lines] : [...lines.slice(0, written), ...tail],
  );
  notePaste(into, since, source, cut);
  return isAbove ? 0 : written;
}

function isBlank({ fields, runs }: Draft): boolean {
  return typeOf(fields) === 'paragraph' && !fields.in && textOf(runs) === '';
}

function withoutBlankEnd(lines: readonly Draft[]): readonly Draft[] {
  return lines.slice(0, lines.findLastIndex((line) => !isBlank(line)) + 1);
}

/** Lifts the lines whose parents stay behind, begins the lists that were cut, and keeps tables apart from the target's. */
function standAlone(lines: readonly Draft[]): Draft[] {
  let orphaned = Number.POSITIVE_INFINITY;
  return lines.map((line) => {
    const { in: _, apart, list, ...others } = line.fields;
    const containers = containersOf(line.fields);
    const depth = [...containers, null].findIndex((container) => container !== 'item');
    const begun = depth < orphaned && Object.values(LIST_STYLES).find(({ later }) => later === list);
    orphaned = Math.min(orphaned, depth);
    const around = containers.slice(orphaned).map(renamed);
    const fields: Fields = {
      ...others,
      ...(around.length > 0 && { in: around }),
      ...(typeof apart === 'number' && { apart: apart - orphaned }),
      ...(list !== undefined && { list: begun ? begun.first : list }),
    };
    return { ...line, fields };
  });
}

function renamed(container: Container): Container {
  if (typeof container === 'string') return container;
  const [table, ...place] = container;
  return [`m${table}`, ...place];
}
