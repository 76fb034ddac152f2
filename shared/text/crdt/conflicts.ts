// The conflicts of a line. They are derived from the text, so every peer finds the same ones, and resolving one is an
// ordinary edit.

import type * as Y from 'yjs';
import { findItem } from '../../crdt/internals.ts';
import { keyOf } from './char-ids.ts';
import { ALL_DETAILS } from './merge/fields.ts';
import {
  type Char,
  charsOf,
  DELETED_BY_OLD_APP,
  type FieldConflict,
  isDeleted,
  isVisible,
  type Line,
  LOST,
  type Overlap,
  type Segment,
  type SharedText,
} from './model.ts';
import { indexOf, isStrandText, type TextIndex } from './read/text-index.ts';
import { spansOf } from './units.ts';
import { disputedDeletion, keepAction } from './write/actions.ts';
import { insertRuns } from './write/chars.ts';
import { hideChars } from './write/deletions.ts';
import { writeField } from './write/fields.ts';
import { keepCells } from './write/keep-cells.ts';
import { keepVersions, settle, settling } from './write/settle.ts';
import { OTHER_TEXT } from './write/undo.ts';

type StaleCopy = NonNullable<Line['copies']>[number];

export interface Reading {
  /** The Yjs client whose reading it is, or `DELETED_BY_OLD_APP`. */
  readonly client: number;
  /** What it shows of the disputed characters. */
  readonly chars: readonly Char[];
  /** What it gives the disputed field. */
  readonly value?: unknown;
}

export interface Conflict {
  readonly key: string;
  readonly kind:
    | 'same-words'
    | 'moved-away'
    | 'moved-here'
    | 'deleted-line'
    | 'old-app'
    | 'field'
    | 'reworded'
    | 'converted';
  readonly segment: Segment;
  /** The disputed characters, hidden ones included. */
  readonly chars: readonly Char[];
  readonly field?: string;
  readonly copy?: StaleCopy;
  /** The one that is shown comes first. */
  readonly readings: readonly Reading[];
}

const FIELD_KINDS: Readonly<Record<string, Conflict['kind']>> = { state: 'deleted-line', type: 'converted' };

export function conflictsIn(
  doc: Y.Doc,
  { segments, copies = [] }: Pick<Line, 'segments' | 'copies'>,
): Conflict[] {
  return segments.flatMap((segment, i) => [
    ...(isDeleted(segment) && !segment.isEmpty && !isDisputed(segment) ? [deletedLine(doc, segment)] : []),
    ...segment.overlaps.filter(({ versions }) => versions.length > 0).map((one) => ofOverlap(segment, one)),
    ...(i === 0 ? segment.conflicts : [])
      .filter((one) => one !== conversionWithDeletion(segment))
      .map((one) => ofField(segment, one)),
    ...(i === 0 ? copies : []).map((one) => ofCopy(segment, one)),
  ]);
}

/** Keeps one reading, or with `null` the one that is shown. To be called in a transaction. */
export function resolveConflict(text: SharedText, conflict: Conflict, chosen: Reading | null): void {
  const { segment, chars, field, readings } = conflict;
  const reading = chosen ?? (readings[0] as Reading);
  const index = indexOf(text);
  if (conflict.copy) {
    finishMove(index, conflict.copy, reading);
    return;
  }
  const isDeletion = field === 'state' || chars === disputedDeletion(segment)?.chars;
  const type = isDeletion && conversionWithDeletion(segment)?.versions[readings.indexOf(reading)];
  if (type) writeField(index, segment, 'type', type.value);
  if (field) {
    if (ALL_DETAILS.includes(field)) keepAction(index, segment);
    writeField(index, segment, field, reading.value);
    return;
  }
  if (conflict.kind === 'deleted-line' && reading.chars.length > 0) keepCells(index, segment);
  const strand = index.strand(segment.strand);
  const others = strand.overlaps.filter(
    (overlap) => !overlap.chars.some((char) => chars.some((one) => keyOf(one) === keyOf(char))),
  );
  const before = index.layout();
  settling(index, [{ ...strand, overlaps: others }], () =>
    settle(index, strand, { chars, versions: readings }, reading.chars),
  );
  keepVersions(index, before);
  // A deletion that is chosen is the chooser's own too, and stays when the first one is undone.
  for (const now of index.strand(strand.id).segments) {
    const wasShown = strand.segments.some(({ id, isEmpty }) => id === now.id && !isEmpty);
    if (wasShown && now.isEmpty && (now.fields.state ?? 'line') !== 'line')
      writeField(index, now, 'state', isDeleted(now) ? index.doc.clientID : 'blank');
  }
}

/** The chosen words stand where they were pasted, and the original goes. */
function finishMove(index: TextIndex, { chars, text, overlap }: StaleCopy, chosen: Reading): void {
  index.doc._transaction?.meta.set(OTHER_TEXT, text);
  const stored = chars.filter(({ ghost }) => !ghost);
  const words = chosen.chars
    .filter((char) => char.text !== LOST)
    .map((char) => ({ ...char, text: char.text || ' ' }));
  if (chosen.chars !== chars)
    settling(index, index.strands(), () => {
      hideChars(index, stored);
      if (stored[0]) insertRuns(index, stored[0], spansOf(words));
    });
  const segment = indexOf(text)
    .strands()
    .flatMap(({ segments }) => segments)
    .find(({ overlaps }) => overlaps.includes(overlap));
  if (segment) resolveConflict(text, ofOverlap(segment, overlap), cutVersion(overlap) ?? null);
}

function cutVersion({ chars, versions }: Omit<Overlap, 'shown'>): Reading | undefined {
  return versions.find(({ client }) =>
    chars.some(({ edits }) => edits?.some((edit) => edit.kind === 'cut' && edit.client === client)),
  );
}

function ofCopy(segment: Segment, copy: StaleCopy): Conflict {
  const { chars, overlap } = copy;
  const first = chars[0] as Char;
  const readings = [
    { client: first.client, chars },
    ...overlap.versions.filter((one) => one !== cutVersion(overlap)),
  ];
  return { key: `pasted/${keyOf(first)}`, kind: 'moved-here', segment, chars, copy, readings };
}

/** Where an action was converted, and it or its words were deleted, one choice decides both. */
function conversionWithDeletion(segment: Segment): FieldConflict | undefined {
  const [type, state] = ['type', 'state'].map((field) =>
    segment.conflicts.find(({ name }) => name === field),
  );
  return type && (state || disputedDeletion(segment)) ? type : undefined;
}

function ofField(segment: Segment, { name, versions, isReworded }: FieldConflict): Conflict {
  const readings = versions.map(({ client, value }) => ({ client, value, chars: [] }));
  const kind = isReworded ? 'reworded' : (FIELD_KINDS[name] ?? 'field');
  return { key: `${segment.id}/${name}`, kind, segment, chars: [], field: name, readings };
}

function isDisputed({ spans }: Segment): boolean {
  return spans.some((span) => span.isDisputed);
}

function ofOverlap(segment: Segment, { chars, versions }: Overlap): Conflict {
  const isMoved = cutVersion({ chars, versions })?.chars.length === 0;
  const isConverted = conversionWithDeletion(segment) && chars === disputedDeletion(segment)?.chars;
  const kind = isMoved
    ? 'moved-away'
    : isDeleted(segment)
      ? 'deleted-line'
      : isConverted
        ? 'converted'
        : 'same-words';
  // Named after a character, which it keeps when its line is split or joined.
  const first = chars.find(({ marker }) => !marker) ?? (chars[0] as Char);
  return { key: `${segment.strand}/${keyOf(first)}`, kind, segment, chars, readings: versions };
}

/** Somebody wrote in an empty line that another deleted, or an app on schema 1 deleted what was edited here. */
function deletedLine(doc: Y.Doc, segment: Segment): Conflict {
  const deleter = Number(segment.fields.state);
  const shown = charsOf(segment.spans).filter(isVisible);
  const isOld = deleter === DELETED_BY_OLD_APP;
  const isInOldLine = (char: Char): boolean => {
    const item = findItem(doc, char);
    return item?.deleted === false && !isStrandText(item.parent);
  };
  const [edit] = segment.spans.flatMap(({ hiddenBy }) => hiddenBy);
  const writer = isOld ? (edit ?? shown.find((char) => isStrandText(findItem(doc, char)?.parent))) : shown[0];
  const readings = [
    { client: writer?.client ?? 0, chars: shown },
    { client: deleter, chars: isOld ? shown.filter(isInOldLine) : [] },
  ];
  return { key: segment.id, kind: isOld ? 'old-app' : 'deleted-line', segment, chars: shown, readings };
}
