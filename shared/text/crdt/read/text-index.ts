// The cache between Yjs and the layout. After a change, only the strands that it touched are read again.

import * as Y from 'yjs';
import { keyOf } from '../char-ids.ts';
import { OVERLAY, overlayOf } from '../legacy/overlay.ts';
import { type LegacyBlock, readLegacyBlock } from '../legacy/read-tree.ts';
import type { Layout, Paste, SharedText, Strand, StrandSource } from '../model.ts';
import { layOut, sameShape, sameTwins, withStrands } from './layout.ts';
import { findOriginals, markCopies, type Original } from './pasted.ts';
import { childrenOf } from './seeded.ts';
import { readStrand } from './strand.ts';

const indexes = new WeakMap<object, TextIndex>();
/** By document, the texts with words pasted from another, and the conflicts there that their observers know of. */
const watched = new WeakMap<Y.Doc, Map<TextIndex, readonly Original[]>>();
const noted = new WeakSet<Y.Transaction>();

/** Up to date with every change so far, also within a transaction. */
export function indexOf(text: SharedText): TextIndex {
  const index = cachedIndexOf(text);
  for (const transaction of index.doc._transactionCleanups)
    if (!noted.has(transaction)) noteChanges(transaction, index);
  return index;
}

/** For many calls within one transaction: the caller invalidates what it is about to read. */
export function cachedIndexOf(text: SharedText): TextIndex {
  const index = indexes.get(text) ?? new TextIndex(text);
  indexes.set(text, index);
  if (!watched.has(index.doc)) {
    const pasted = new Map<TextIndex, readonly Original[]>();
    watched.set(index.doc, pasted);
    index.doc.on('beforeObserverCalls', (transaction: Y.Transaction) => {
      noteChanges(transaction);
      noted.add(transaction);
      for (const [target, known] of pasted) {
        const [now, text] = [target.originals(), target.text as never];
        if (now !== known && !transaction.changed.has(text)) transaction.changed.set(text, new Set());
        pasted.set(target, now);
      }
    });
  }
  return index;
}

export function layoutOf(text: SharedText): Layout {
  return indexOf(text).layout();
}

export function isStrandText(type: unknown): type is Y.Text {
  return type instanceof Y.Text && !(type instanceof Y.XmlText) && type.parent instanceof Y.XmlFragment;
}

export function strandIdOf(text: Y.Text): string {
  return overlayOf(text)?.line ?? (text._item ? keyOf(text._item.id) : '');
}

/** Grows with everything that a transaction inserts or deletes. */
function progressOf({ doc, deleteSet }: Y.Transaction): number {
  let sum = 0;
  for (const client of doc.store.clients.keys()) sum += Y.getState(doc.store, client);
  for (const ranges of deleteSet.clients.values()) for (const { len } of ranges) sum += len;
  return sum;
}

function noteChanges(transaction: Y.Transaction, only?: TextIndex): void {
  for (const [type, keys] of transaction.changed) {
    let child: object | null = null;
    for (let at: typeof type | null = type; at; child = at, at = at.parent) {
      const index = indexes.get(at);
      if (!index || (only && index !== only)) continue;
      if (isStrandText(child) && !index.hasRead(strandIdOf(child), transaction))
        index.invalidate(strandIdOf(child));
      if (!isStrandText(child) || keys.has(OVERLAY)) index.invalidateList(child);
    }
  }
}

export class TextIndex {
  readonly text: SharedText;
  readonly doc: Y.Doc;
  #sources = new Map<string, StrandSource>();
  #strands = new Map<string, Strand>();
  #legacy = new WeakMap<object, LegacyBlock>();
  #unknown: readonly string[] = [];
  /** Changed strands as the layout knows them. */
  #stale = new Map<string, Strand | undefined>();
  /** How far its transaction had got when a strand was read, so that it is not read again at the end. */
  #readAt = new WeakMap<Y.Transaction, WeakMap<Strand, number>>();
  #isListed = false;
  #isLaidOut = false;
  #layout: Layout | null = null;
  #pastes: readonly Paste[] = [];
  #originals: readonly Original[] = [];
  #marked: Layout | null = null;

  constructor(text: SharedText) {
    if (!text.doc) throw new Error('A text is read only as part of its document');
    this.text = text;
    this.doc = text.doc;
  }

  invalidate(id: string): void {
    if (!this.#stale.has(id)) this.#stale.set(id, this.#strands.get(id));
    this.#strands.delete(id);
    // An edit brings back a line of another seed.
    if (!this.#sources.has(id)) this.invalidateList();
  }

  invalidateList(child: object | null = null): void {
    if (child) this.#legacy.delete(child);
    this.#isListed = this.#isLaidOut = false;
  }

  /** Makes a strand or overlay known that was written just now. */
  register(source: StrandSource): void {
    this.#sources.set(source.id, source);
    this.invalidate(source.id);
    this.invalidateList();
  }

  source(id: string): StrandSource {
    if (!this.#sources.has(id)) this.#list();
    const source = this.#sources.get(id);
    if (!source) throw new Error(`The text has no strand ${id}`);
    return source;
  }

  strand(id: string): Strand {
    const known = this.#strands.get(id);
    if (known) return known;
    const strand = readStrand(this.source(id));
    this.#strands.set(id, strand);
    const transaction = this.#layout && this.doc._transaction;
    if (transaction) {
      const read = this.#readAt.get(transaction) ?? new WeakMap<Strand, number>();
      this.#readAt.set(transaction, read.set(strand, progressOf(transaction)));
    }
    return strand;
  }

  /** Whether a strand is known to have been read after all that a transaction has done so far. */
  hasRead(id: string, transaction: Y.Transaction): boolean {
    const strand = this.#strands.get(id);
    const progress = strand && this.#readAt.get(transaction)?.get(strand);
    return progress !== undefined && progress === progressOf(transaction);
  }

  find(id: string): Strand | null {
    this.#list();
    return this.#sources.has(id) ? this.strand(id) : null;
  }

  strands(): Strand[] {
    this.#list();
    return Array.from(this.#sources.keys(), (id) => this.strand(id));
  }

  /** The conflicts that words have left behind which were cut from another text. The same list until they change. */
  originals(): readonly Original[] {
    const found = this.#pastes.flatMap((paste) => findOriginals(this.doc, paste, cachedIndexOf));
    const isSame =
      found.length === this.#originals.length &&
      found.every(({ overlap }, i) => overlap === this.#originals[i]?.overlap);
    if (!isSame) [this.#originals, this.#marked] = [found, null];
    return this.#originals;
  }

  layout(): Layout {
    const old = this.#layout;
    const layout = this.#ownLayout();
    if (layout.tree !== old?.tree) this.#pastes = this.strands().flatMap(({ pastes }) => pastes);
    if (this.#pastes.length === 0) return layout;
    const [originals, pasted] = [this.originals(), watched.get(this.doc)];
    if (!pasted?.has(this)) pasted?.set(this, originals);
    if (!this.#marked || layout !== old) this.#marked = markCopies(layout, originals);
    return this.#marked;
  }

  #ownLayout(): Layout {
    const stale = [...this.#stale];
    if (
      !this.#layout ||
      !this.#isLaidOut ||
      stale.some(([id, old]) => !old || !sameShape(old, this.strand(id))) ||
      !sameTwins(this.#layout, [...this.#stale.keys()], () => this.strands())
    )
      this.#layout = layOut(this.strands(), this.#unknown, this.#layout);
    else if (stale.length > 0)
      this.#layout = withStrands(
        this.#layout,
        stale.map(([id]) => this.strand(id)),
      );
    this.#stale.clear();
    this.#isLaidOut = true;
    return this.#layout;
  }

  #list(): void {
    if (this.#isListed) return;
    const sources = new Map<string, StrandSource & { readonly texts: Y.Text[] }>();
    const unknown = new Set<string>();
    let above = '';
    for (const child of childrenOf(this.text)) {
      const type: unknown = child.content instanceof Y.ContentType ? child.content.type : null;
      if (type instanceof Y.XmlElement || type instanceof Y.XmlText) {
        const name = type instanceof Y.XmlElement ? type.nodeName : '';
        const [known, isSecond] = [this.#legacy.get(type), name === above];
        const block = known?.isSecond === isSecond ? known : readLegacyBlock(type, isSecond);
        above = name;
        this.#legacy.set(type, block);
        for (const name of block.unknown) unknown.add(name);
        for (const legacy of block.lines) sources.set(legacy.id, { id: legacy.id, child, legacy, texts: [] });
      } else if (isStrandText(type)) {
        const id = strandIdOf(type);
        if (!sources.get(id)?.texts.push(type)) sources.set(id, { id, child, legacy: null, texts: [type] });
      } else unknown.add('hook');
    }
    for (const [id, { legacy, texts }] of this.#strands) {
      const now = sources.get(id);
      const isSame =
        now?.legacy === legacy &&
        now.texts.length === texts.length &&
        texts.every((one, i) => one === now.texts[i]);
      if (!isSame) this.#strands.delete(id);
    }
    [this.#sources, this.#unknown, this.#isListed] = [sources, [...unknown], true];
  }
}
