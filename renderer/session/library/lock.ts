// The lock on approved minutes. It keeps this device from changing what they say by accident; what arrives from others is
// never refused (RULES.md, D137).

import * as Y from 'yjs';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { readRecord } from '../../../shared/doc/record.ts';
import { readRow } from '../../../shared/doc/rows.ts';
import { rootOf } from '../../../shared/doc/schema.ts';
import { whatIsSaid } from '../../../shared/domain/versions/said.ts';

/** Says whether it found what it is about. On approved minutes it is first tried on a copy. */
export type Act = (doc: Y.Doc, isTrial?: boolean) => boolean;

const amending = new WeakMap<Y.Doc, StoreApi<boolean>>();

/** Whether the user has unlocked the minutes. */
export function amendingOf(doc: Y.Doc): StoreApi<boolean> {
  const store = amending.get(doc) ?? createStore(() => false);
  amending.set(doc, store);
  return store;
}

export function isLocked(doc: Y.Doc): boolean {
  const rows = [...rootOf(doc, 'publications').keys()].map((id) => readRow(doc, 'publications', id));
  return rows.some((row) => row?.value.approval && !row.removed) && !amendingOf(doc).getState();
}

export function breaksLock(doc: Y.Doc, act: Act): boolean {
  if (!isLocked(doc)) return false;
  const [before, after] = onCopy(doc, act, (copy) => whatIsSaid(readRecord(copy), 'approved'));
  return after !== before;
}

/** Tries `act` on a copy of the document, and reads that before and after. */
export function onCopy<T>(doc: Y.Doc, act: Act, read: (copy: Y.Doc) => T): readonly [T, T] {
  const copy = new Y.Doc();
  Y.applyUpdate(copy, Y.encodeStateAsUpdate(doc));
  const before = read(copy);
  act(copy, true);
  return [before, read(copy)];
}
