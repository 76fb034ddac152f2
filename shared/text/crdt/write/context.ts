// Records what this client has seen of a strand before it edits there, so that others can tell later what was concurrent.

import * as Y from 'yjs';
import { type CharId, indexInRanges, keyOf, toRanges } from '../char-ids.ts';
import { recordedEpoch } from '../merge/epochs.ts';
import { type Epoch, isVanished, toEpoch } from '../merge/history.ts';
import { type Char, type Clocks, CONTEXT, type Context, isVisible, type Strand } from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';
import { unitsNear } from '../units.ts';
import { nextId, writableText } from './strands.ts';

/** Of a longer deletion, only what is left of the words at its ends is copied. */
const MAX_COPIED = 64;

/** From this many other writers on, a context lists only how it differs from an earlier one. */
const MANY = 6;

const TYPING = Symbol('typing');
const offlineSince = new WeakMap<Y.Doc, CharId>();

/** Says whether what is typed from now on is out of other people's sight. */
export function setOffline(doc: Y.Doc, isOffline: boolean): void {
  if (!isOffline) offlineSince.delete(doc);
  else if (offlineSince.get(doc)?.client !== doc.clientID) offlineSince.set(doc, nextId({ doc }));
}

export function isOutOfSight(doc: Y.Doc): boolean {
  return offlineSince.has(doc);
}

/** Marks a transaction as a person's own editing, as opposed to a command. */
export function markAsTyping({ meta }: Y.Transaction): void {
  meta.set(TYPING, true);
}

export function isMarkedAsTyping({ meta }: Y.Transaction): boolean {
  return meta.has(TYPING);
}

export function isTyping({ doc }: TextIndex): boolean {
  return doc._transaction?.meta.has(TYPING) === true;
}

export interface Touch {
  /** The characters that the edit changes, or after which it inserts. */
  readonly chars?: readonly CharId[];
  readonly isDeletion?: boolean;
  /** For plain typing, which need not note what others do elsewhere in the line. */
  readonly isLocal?: boolean;
}

/** Writes nothing where the last context still holds, or in a strand of one's own unless one has gone offline since. */
export function noteContext(
  index: TextIndex,
  id: string,
  { chars = [], isDeletion, isLocal }: Touch = {},
): void {
  const strand = index.strand(id);
  const { clientID } = index.doc;
  const others = [...strand.clocks].filter(([client]) => client !== clientID);
  const since = offlineSince.get(index.doc);
  const isOwn = strand.child.id.client === clientID && strand.child.id.clock >= (since?.clock ?? 0);
  if (isOwn && others.length + strand.contexts.length === 0 && !strand.legacy) return;
  const isLive = isTyping(index) ? !since : null;
  const view = currentView(index, strand);
  const near = wordsAround(strand, chars);
  const deleted = new Set(isDeletion && chars.length > MAX_COPIED ? chars.map(keyOf) : []);
  const kept = near.filter(
    (char) =>
      (char.client !== clientID || isDeletion) &&
      isVisible(char) &&
      !char.marker &&
      !char.ghost &&
      !deleted.has(keyOf(char)),
  );
  // A status is about all the words of an action.
  const statuses = strand.segments
    .flatMap(({ writers }) => writers.status ?? [])
    .filter(({ client }) => strand.clocks.has(client));
  const ops = isLocal
    ? [...near.flatMap((char) => [...(char.ghost ? [] : [char]), ...(char.edits ?? [])]), ...statuses]
    : others.map(([client, clock]) => ({ client, clock }));
  const wasUndone = isLocal && strand.edits.some((edit) => edit.kind === 'undo' && !view.sees(edit));
  const holds =
    view.context?.isLive === isLive &&
    !wasUndone &&
    ops.every(view.sees) &&
    kept.every(view.has) &&
    !near.some((char) => isVanished(char) && view.has(char));
  if (holds) return;
  const text = writableText(index, id);
  const { seen, base } = seenIn(index.doc, strand, others);
  text.setAttribute(CONTEXT + keyOf(nextId(index)), [seen, toCopies(kept), isLive, base]);
}

/** `others` has the last clock of each other writer. The base is the context of somebody whom no context has fully seen. */
function seenIn(
  { store }: Y.Doc,
  { contexts, clocks }: Strand,
  others: Clocks,
): Pick<Context, 'seen' | 'base'> {
  const known = new Map<number, number>();
  for (const [client, clock] of others.length < MANY ? [] : contexts.flatMap(({ seen }) => seen))
    known.set(client, Math.max(clock, known.get(client) ?? 0));
  const base = contexts.findLast(({ client, clock }) => clock >= (known.get(client) ?? 0));
  const view =
    base &&
    known.size > 0 &&
    [...known.keys()].every((one) => clocks.has(one)) &&
    recordedEpoch(base, contexts);
  const seen = others.flatMap(([client, last]) => {
    const state = Y.getState(store, client);
    return view && view.seen(client) > last && view.seen(client) <= state ? [] : [[client, state] as const];
  });
  return { seen, base: base && seen.length < others.length ? base.key : null };
}

/** Copies characters that an undo brings back, in case somebody is purging them. What was seen stays as it was at `clock`. */
export function keepCopies(index: TextIndex, id: string, chars: readonly Char[], clock?: number): void {
  const { context } = currentView(index, index.strand(id), clock);
  const copies = [...(context?.copies ?? []), ...toCopies(chars)];
  const { seen = [], isLive = !offlineSince.has(index.doc), base = null } = context ?? {};
  writableText(index, id).setAttribute(CONTEXT + keyOf(nextId(index)), [seen, copies, isLive, base]);
}

/** Whether nobody else can be building on these characters, as far as is known here. */
export function arePrivate(index: TextIndex, chars: readonly Char[]): boolean {
  const { clientID } = index.doc;
  return [...new Set(chars.map(({ strand }) => strand))].every((id) => {
    const strand = index.strand(id);
    if (strand.clocks.size === 1) return true;
    const copied = strand.contexts.flatMap(({ copies }) =>
      copies.map(([client, clock, text]) => [client, clock, text.length] as const),
    );
    const isOwn = (char: Char): boolean =>
      [char, ...(char.edits ?? [])].every(({ client }) => client === clientID);
    return (
      chars.every((char) => indexInRanges(copied, char) < 0) &&
      wordsAround(strand, chars).every((char) => isOwn(char) || isSpace(char))
    );
  });
}

export function toCopies(chars: readonly (CharId & { readonly text: string })[]): Context['copies'] {
  let at = 0;
  return toRanges(chars).map(([client, clock, length]) => {
    const own = chars.slice(at, at + length);
    at += length;
    return [client, clock, own.map(({ text }) => text).join('')];
  });
}

function currentView(index: TextIndex, { contexts }: Strand, until = Number.POSITIVE_INFINITY): Epoch {
  const own = contexts.filter(({ client, clock }) => client === index.doc.clientID && clock < until);
  const context = own.reduce<Context | null>(
    (last, one) => (last && last.clock > one.clock ? last : one),
    null,
  );
  return context ? recordedEpoch(context, contexts) : toEpoch(nextId(index), null, () => 0);
}

/** The characters, hidden ones included, from the space before each of `ids` to the space after it. */
function wordsAround({ spans }: Strand, ids: readonly CharId[]): Char[] {
  if (ids.length === 0) return [];
  const ranges = toRanges(ids);
  const chars = unitsNear(spans, ranges);
  const isDigit = (char: Char | undefined): boolean => /\d/.test(char?.text ?? '');
  const isEnd = (at: number): boolean =>
    !chars[at] || (isSpace(chars[at]) && !(isDigit(chars[at - 1]) && isDigit(chars[at + 1])));
  const near: Char[] = [];
  let done = 0;
  for (const [at, char] of chars.entries()) {
    if (at < done - 1 || indexInRanges(ranges, char) < 0) continue;
    let [from, to] = [at, at + 1];
    while (from > done && !isEnd(from)) from -= 1;
    while (!isEnd(to)) to += 1;
    for (const one of chars.slice(Math.max(from, done), to + 1)) near.push(one);
    done = to + 1;
  }
  return near;
}

function isSpace(char: Char): boolean {
  return isVisible(char) && (char.marker !== undefined || /\s/.test(char.text));
}
