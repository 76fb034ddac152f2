// The causal order of a strand's edits: what each writer had seen, and so what the strand said to them.
// An operation is a character, a split marker, a record or a field's value; its id says who wrote it, and when.

import { bisect } from '../../../base/sorted.ts';
import { type CharId, indexInRanges, keyOf, sameId } from '../char-ids.ts';
import type { Char, Context, Edit, Span } from '../model.ts';

/** A set of operations that somebody knew. */
export interface View {
  sees(op: CharId): boolean;
  /** Whether an erased character was still there. */
  has(char: Char): boolean;
}

/** One client's operations from `clock` on, with what the client had seen of the others. It knows all of its own. */
export interface Epoch extends View, CharId {
  /** `null` where the writer recorded none. */
  readonly context: Context | null;
  /** The clock up to which it knew another client. */
  seen(client: number): number;
}

/** A latest operation in some stretch, which nobody who edited there had seen. */
export interface Head {
  readonly op: CharId;
  readonly view: Epoch;
  readonly isUndo: boolean;
}

export const NOW: View = { sees: () => true, has: () => false };

export function toEpoch(start: CharId, context: Context | null, seen: Epoch['seen']): Epoch {
  const copied = context?.copies.map(([client, clock, text]) => [client, clock, text.length] as const) ?? [];
  return {
    client: start.client,
    clock: start.clock,
    context,
    seen,
    sees: ({ client, clock }) => client === start.client || clock < seen(client),
    has: (char) => indexInRanges(copied, char) >= 0,
  };
}

/** What all of the views knew. */
export function commonView(views: readonly View[]): View {
  return {
    sees: (op) => views.every((view) => view.sees(op)),
    has: (char) => views.some((view) => view.has(char)),
  };
}

/** Whether people typed, as opposed to commands and older releases. A strand's only writer records nothing. */
export function areTyped(epochs: readonly Epoch[]): boolean {
  return epochs.some(({ context }) => context) && epochs.every(({ context }) => context?.isLive !== null);
}

export function areLive(epochs: readonly Epoch[]): boolean {
  return areTyped(epochs) && epochs.every(({ context }) => context?.isLive !== false);
}

/** Whether a character was erased without a record that says so: as a typo, or by an older release. */
export function isVanished({ ghost, edits }: Span): boolean {
  return ghost === 'erased' && !edits?.some(({ isPurged }) => isPurged);
}

/** Its author erased it as a typo while another deleted it. No version can then tell that both had it. */
export function isDeletedTwice(char: Span): boolean {
  return (
    isVanished(char) &&
    char.edits?.some(({ client, kind }) => kind === 'delete' && client !== char.client) === true
  );
}

export class History {
  /** By client, in order. */
  readonly #epochs = new Map<number, Epoch[]>();
  /** The undo of each record that has one. */
  readonly #undos = new Map<Edit, Edit>();
  /** For each undo, the client whose edit it goes back to. A document takes a new client id when it is opened again. */
  readonly #owners = new Map<CharId, number>();
  /** By name. The same split made twice has two markers, of which the first counts. */
  readonly #markers = new Map<string, Span[]>();

  constructor(epochs: readonly Epoch[], edits: readonly Edit[], spans: readonly Span[]) {
    for (const span of spans)
      if (span.marker && !this.#markers.get(span.marker)?.push(span)) this.#markers.set(span.marker, [span]);
    for (const epoch of epochs.toSorted((a, b) => a.clock - b.clock)) {
      const own = this.#withUndos(epoch);
      if (!this.#epochs.get(epoch.client)?.push(own)) this.#epochs.set(epoch.client, [own]);
    }
    const undos = edits.filter(({ kind }) => kind === 'undo');
    const byId = new Map(undos.length > 0 ? edits.map((edit) => [keyOf(edit), edit]) : []);
    const targetOf = ({ ranges: [first] }: Edit): CharId => ({
      client: first?.[0] ?? 0,
      clock: first?.[1] ?? 0,
    });
    const undone = new Map<Edit, Edit>();
    for (const undo of undos) {
      const edit = byId.get(keyOf(targetOf(undo)));
      if (edit && !undone.has(edit)) undone.set(edit, undo);
    }
    // From the roots only, so that a circle from a broken peer is never entered.
    for (const root of edits) {
      if (root.kind === 'undo' && byId.has(keyOf(targetOf(root)))) continue;
      const owner = root.kind === 'undo' ? targetOf(root).client : root.client;
      for (let edit: Edit | undefined = root; edit; edit = undone.get(edit)) {
        const undo = undone.get(edit);
        if (undo) this.#undos.set(edit, undo);
        if (edit.kind === 'undo') this.#owners.set(edit, owner);
      }
    }
  }

  /** The client whose edit an undo goes back to; `undefined` for any other operation. */
  ownerOf(op: CharId): number | undefined {
    return this.#owners.get(op);
  }

  /** What the writer of an operation had seen. */
  viewOf({ client, clock }: CharId): Epoch {
    const epochs = this.#epochs.get(client) ?? [];
    const low = bisect(epochs, (epoch) => epoch.clock <= clock);
    if (low === 0)
      this.#epochs.set(client, [this.#withUndos(toEpoch({ client, clock: -1 }, null, () => 0)), ...epochs]);
    return this.#epochs.get(client)?.[Math.max(0, low - 1)] as Epoch;
  }

  areConcurrent(a: CharId, b: CharId): boolean {
    return !this.viewOf(a).sees(b) && !this.viewOf(b).sees(a);
  }

  /** The records that hide a character in a view. */
  hiders({ edits = [] }: Span, view: View): Edit[] {
    const live = edits.filter((edit) => this.isLive(edit, view));
    return live.filter(({ kind, key }) => kind !== 'restore' && !live.some(({ of }) => of.includes(key)));
  }

  shows(char: Span, view: View): boolean {
    const first = char.marker && this.#markers.get(char.marker)?.find((one) => this.#holds(one, view));
    return first ? sameId(first, char) : this.#holds(char, view);
  }

  #holds(char: Span, view: View): boolean {
    if (!view.sees(char) || (char.ghost && isVanished(char) && !view.has(char))) return false;
    return !char.edits || this.hiders(char, view).length === 0;
  }

  /** The operations on a character: its insertion, the records that name it, and every undo of those. */
  opsOn(char: Span): CharId[] {
    const ops: CharId[] = char.ghost && isVanished(char) ? [] : [char];
    const edits = [...(char.edits ?? [])];
    for (const edit of edits) edits.push(...this.#undosOf(edit));
    return [...ops, ...edits];
  }

  /**
   * The heads of a stretch. What was undone does not count, unless somebody built on it. Then the undo counts, with the
   * view of the step that it took back, so that it becomes a rival of what was written since.
   */
  heads(chars: readonly Char[], scope: View): Head[] {
    const latest = new Map<number, Head>();
    const note = (op: CharId, view: Epoch, isUndo: boolean): void => {
      if (op.clock > (latest.get(op.client)?.op.clock ?? -1)) latest.set(op.client, { op, view, isUndo });
    };
    const toggled: { op: CharId; undos: readonly Edit[] }[] = [];
    const visit = (op: CharId, undos: readonly Edit[]): void => {
      if (!scope.sees(op)) return;
      if (undos.length > 0) toggled.push({ op, undos });
      if (!this.#anyLive(undos, scope) && op.clock > (latest.get(op.client)?.op.clock ?? -1))
        note(op, this.viewOf(op), false);
    };
    let visited: readonly Edit[] | undefined;
    for (const char of chars) {
      if (!isVanished(char)) visit(char, char.edits?.filter(({ kind }) => kind === 'undo') ?? []);
      if (char.edits === visited) continue;
      visited = char.edits;
      for (const edit of visited ?? []) if (edit.kind !== 'undo') visit(edit, this.#undosOf(edit));
    }
    const others = [...latest.values()];
    for (const { op, undos } of toggled) {
      const isUndone = this.#anyLive(undos, scope);
      if (!others.some(({ view }) => view.sees(op) && this.#anyLive(undos, view) !== isUndone)) continue;
      const chain = [...undos];
      for (const undo of chain) chain.push(...this.#undosOf(undo));
      for (const undo of chain) if (scope.sees(undo)) note(undo, this.viewOf(op), true);
    }
    const all = [...latest.values()].sort((a, b) => a.op.client - b.op.client);
    const follows = (a: Head, b: Head): boolean => a.view.sees(b.op) && !b.view.sees(a.op);
    const last = all.filter((head) => !all.some((other) => follows(other, head)));
    // Writers on older releases may each count as having seen the other.
    const rivals = last.filter((head) =>
      last.some((other) => !head.view.sees(other.op) && !other.view.sees(head.op)),
    );
    return rivals.length > 0 ? rivals : last.slice(0, 1);
  }

  #withUndos(epoch: Epoch): Epoch {
    return { ...epoch, sees: (op) => epoch.sees(op) || this.#owners.get(op) === epoch.client };
  }

  #undosOf(edit: Edit): readonly Edit[] {
    const undo = this.#undos.get(edit);
    return undo ? [undo] : [];
  }

  #anyLive(undos: readonly Edit[], view: View): boolean {
    return undos.some((undo) => this.isLive(undo, view));
  }

  /** Whether a view has a record, and not its undo. A redo is an undo of an undo. */
  isLive(edit: Edit, view: View): boolean {
    let isLive = false;
    for (let next: Edit | undefined = edit; next && view.sees(next); [next] = this.#undosOf(next))
      isLive = !isLive;
    return isLive;
  }
}
