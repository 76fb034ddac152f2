// Moves the end of one item's minutes to another item, with what belongs to those lines. They keep their ids.

import type * as Y from 'yjs';
import type { ItemId } from '../../domain/ids.ts';
import { findItem } from '../../domain/plan/find-item.ts';
import { conflictsIn } from '../../text/crdt/conflicts.ts';
import type { Line, SharedText } from '../../text/crdt/model.ts';
import type { LineRange } from '../../text/crdt/passages.ts';
import { layoutOf } from '../../text/crdt/read/text-index.ts';
import { moveTail, tailStart } from '../../text/crdt/write/move-tail.ts';
import { textOf } from '../../text/runs.ts';
import { addAnchor } from '../comments/anchors.ts';
import { readThreads } from '../comments/read-threads.ts';
import { findSecrets } from '../confidential.ts';
import { noteCutsSeen } from '../cut-lines.ts';
import { command } from '../entity.ts';
import { noteDestination, withheldLines } from '../moved-lines.ts';
import { readMeeting } from '../read-meeting.ts';
import { readRows } from '../rows.ts';
import { entityOf } from '../schema.ts';
import { itemText } from '../texts.ts';
import { editAttachment } from './attachments.ts';

/** A line of an item's minutes. */
export interface MinutesLine {
  readonly item: ItemId;
  /** The id of its first segment, which survives colleagues' edits. '' is the only line of an empty text. */
  readonly segment: string;
  /** How many lines move, if not all from this one on. */
  readonly count?: number;
}

/**
 * `disputed`: a cut would decide a conflict, and discard somebody's edit or disclose a withheld line. `newer`: a text needs a
 * newer app. `changed`: confidential lines were edited after the user was asked about them.
 */
export type MoveObstacle = 'gone' | 'disputed' | 'newer' | 'changed';

/** The lines that would move; none if the first of them was deleted. */
export function linesFrom(doc: Y.Doc, { item, segment, count }: MinutesLine): readonly Line[] {
  const text = itemText(doc, item, 'minutes');
  if (!text) return [];
  const { lines, lineOf } = layoutOf(text);
  const line = segment === '' ? 0 : lineOf.get(segment);
  return line === undefined ? [] : lines.slice(tailStart(text, line)).slice(0, count);
}

/** What each line that would move says now, to compare with later. '' stands for a blank line. */
export function snapshotLines(doc: Y.Doc, from: MinutesLine): readonly string[] {
  return linesFrom(doc, from).map(({ fields, spans }) => {
    const formats = new Set(spans.map((span) => JSON.stringify(span.formats)));
    return spans.length === 0 && !fields.file ? '' : JSON.stringify([fields, textOf(spans), ...formats]);
  });
}

/** Limits a move to the lines of the snapshot `seen`. `null` if they were edited, or cannot be parted from newer ones. */
export function onlySeen(doc: Y.Doc, from: MinutesLine, seen: readonly string[]): MinutesLine | null {
  const now = snapshotLines(doc, from);
  if (now.every((line, i) => line === seen[i])) return from;
  const count = seen.findLastIndex(Boolean) + 1;
  const text = itemText(doc, from.item, 'minutes');
  if (!text || count === 0 || seen.slice(0, count).some((line, i) => line !== now[i])) return null;
  const end = layoutOf(text).lines.indexOf(linesFrom(doc, from)[count] as Line);
  return tailStart(text, end) === end ? { ...from, count } : null;
}

export function moveObstacle(doc: Y.Doc, from: MinutesLine, to: ItemId): MoveObstacle | null {
  const { days } = readMeeting(doc);
  const texts = [...new Set([from.item, to])].flatMap(
    (item) => (findItem(days, item) && itemText(doc, item, 'minutes')) ?? [],
  );
  const lines = linesFrom(doc, from);
  if (texts.length < 2 || lines.length === 0) return 'gone';
  if (texts.some((text) => layoutOf(text).unknown.length > 0)) return 'newer';
  const [source] = texts as [SharedText];
  const first = layoutOf(source).lines.indexOf(lines[0] as Line);
  if ([...withheldLines(source)].some(([line, item]) => line >= first && isDisclosure(doc, item, to)))
    return 'disputed';
  return lines.some((line) => conflictsIn(doc, line).length > 0) ? 'disputed' : null;
}

/** Whether lines that move between these items stop being confidential. */
export function isDisclosure(doc: Y.Doc, from: ItemId, to: ItemId): boolean {
  const { items } = findSecrets(readRows(doc));
  return items.has(from) && !items.has(to);
}

/** `side` says where the lines go among the minutes that `to` has already. False if there is an obstacle. */
export function moveMinutes(doc: Y.Doc, from: MinutesLine, to: ItemId, side: 'above' | 'below'): boolean {
  const [source, target] = [itemText(doc, from.item, 'minutes'), itemText(doc, to, 'minutes')];
  if (!source || !target || moveObstacle(doc, from, to)) return false;
  const { lines } = layoutOf(source);
  const moving = linesFrom(doc, from);
  const first = lines.indexOf(moving[0] as Line);
  const end = first + moving.length;
  const moves = (line: number): boolean => line >= first && line < end;
  const threads = isDisclosure(doc, from.item, to) ? [] : readThreads(doc);
  const pictures = readMeeting(doc).attachments.filter(
    ({ id, item }) => item === from.item && moves(lines.findIndex(({ fields }) => fields.file === id)),
  );
  const withheld = withheldLines(source);
  const old = layoutOf(target).lineOf;
  command(doc, () => {
    noteCutsSeen(target);
    const shift = moveTail(source, first, target, side, end) - first;
    const copies = layoutOf(target).lines;
    for (const [i, line] of lines.entries()) {
      const copy = copies[i + shift]?.segments[0]?.id ?? '';
      if (moves(i)) noteDestination(doc, line, { item: to, segment: old.has(copy) ? '' : copy });
      else if (!withheld.has(i)) noteDestination(doc, line, null);
    }
    for (const { id, passage } of threads) {
      const comment = entityOf(doc, 'comments', id);
      if (!comment || passage?.item !== from.item || passage.field !== 'minutes') continue;
      // A comment that begins above the first moved line stays there.
      if (!moves(passage.ranges[0]?.[0] ?? -1)) continue;
      const ranges = passage.ranges.map(([line, start, end]): LineRange => [line + shift, start, end]);
      addAnchor(doc, comment, { item: to, field: 'minutes', ranges });
    }
    for (const { id } of pictures) editAttachment(doc, id, { item: to });
  });
  return true;
}
