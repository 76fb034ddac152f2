// One file on its way here. Only the whole file's hash is in the document, so each source says what the pieces are (its
// manifest) and is held to it: a piece that is not what its sender said is the sender's fault. When all pieces are right
// and do not make the file, the manifest was false, and so is everybody who gave it; the pieces that the next manifest has
// in common with it stay.

import type { Dispose } from '../../../shared/base/disposer.ts';
import { type FileManifest, sizeOfPiece } from '../../../shared/domain/files/file-pieces.ts';
import type { Hello } from '../transport.ts';
import type { FileProgress, FileShelf, FileTrouble, ListedFile } from './exchange-types.ts';

export interface Fetching {
  readonly progress: FileProgress;
  /** What to ask this source for now; `null`: nothing. Pieces that are late elsewhere come after all others. */
  next(source: Hello, asked: (index: number) => AskedElsewhere): 'manifest' | number | null;
  takeManifest(source: Hello, manifest: FileManifest): void;
  takePiece(source: Hello, index: number, bytes: Uint8Array<ArrayBuffer>): Promise<void>;
  /**
   * Whether somebody can be asked now. While nobody can, or the file is not wanted any more, another window of this computer
   * may fetch it.
   */
  reach(anybody: boolean): void;
  /** Sees what another window has fetched, whose turn it is. */
  look(): void;
  /** It left, or does not answer: a manifest that only it gave is not waited for while somebody has another. */
  forget(source: Hello): void;
  /** Devices that sent something wrong, and the names of their people. */
  readonly shunned: ReadonlyMap<string, string>;
}

/** Whether a piece is on its way: `late` is long enough to ask somebody else as well. */
export type AskedElsewhere = 'no' | 'yes' | 'late';

export interface FetchingOptions {
  readonly sha256: string;
  readonly listed: ListedFile;
  readonly shelf: FileShelf;
  readonly hasRoomFor: (size: number) => boolean;
  readonly onWrong: (source: Hello) => void;
  /** There may be something to ask for, or to show. */
  readonly onChange: () => void;
}

interface Claim {
  readonly source: Hello;
  readonly manifest: FileManifest;
  /** Equal for equal manifests. */
  readonly key: string;
}

export function createFetching(options: FetchingOptions): Fetching {
  const { sha256: file, listed, shelf, hasRoomFor, onWrong, onChange } = options;
  /** By device. */
  const claims = new Map<string, Claim>();
  const shunned = new Map<string, string>();
  const refuted = new Set<string>();
  const held = new Set<string>();
  let plan: Claim | null = null;
  /** While the storage is asked about the whole file, and once that is kept. */
  let isClosed = true;
  let failure: FileTrouble | null = null;
  let leaveTurn: Dispose | null = null;
  let isOurTurn = false;

  const nameOf = (piece: string, index: number) => `${index} ${piece}`;
  const isHeld = (piece: string, index: number) => held.has(nameOf(piece, index));

  /** The manifest on which most sources agree; the one that is followed as long as no other has more. */
  const choose = (): void => {
    const votes = ({ key }: Claim) => [...claims.values()].filter((claim) => claim.key === key).length;
    for (const claim of claims.values())
      if (!refuted.has(claim.key) && (!plan || votes(claim) > votes(plan))) plan = claim;
  };

  const shun = (source: Hello): void => {
    claims.delete(source.device);
    shunned.set(source.device, source.name);
    choose();
    onWrong(source);
  };

  const whyNot = (): FileTrouble | null => {
    if (failure) return failure;
    if (plan && !hasRoomFor(plan.manifest.size)) return { kind: 'no-room-in-meeting' };
    return null;
  };

  /** What the storage refuses ends the fetching, until it is begun anew. */
  const guarded = async (task: () => Promise<void>): Promise<void> => {
    try {
      await task();
    } catch (error) {
      failure = { kind: 'storage', error };
    }
    onChange();
  };

  const readHeld = async (): Promise<void> => {
    const pieces = await shelf.pieces.begun(file);
    if (!pieces) return;
    held.clear();
    for (const { index, sha256 } of pieces) held.add(nameOf(sha256, index));
    isClosed = false;
  };

  const joinIfAll = async (): Promise<void> => {
    if (!plan || !isOurTurn || isClosed || whyNot() || !plan.manifest.pieces.every(isHeld)) return;
    const { key, manifest } = plan;
    isClosed = true;
    const outcome = await shelf.pieces.join(file, manifest, listed.type);
    if (outcome === 'whole') return;
    await readHeld();
    if (outcome === 'other') {
      refuted.add(key);
      plan = null;
      for (const claim of [...claims.values()]) if (claim.key === key) shun(claim.source);
      choose();
    }
    await joinIfAll();
  };

  void guarded(readHeld);

  return {
    get progress() {
      const { size = 0, pieces = [] } = plan?.manifest ?? {};
      const sizes = pieces.map((piece, index) => (isHeld(piece, index) ? sizeOfPiece(size, index) : 0));
      return { fetched: sizes.reduce((sum, bytes) => sum + bytes, 0), trouble: whyNot() };
    },
    next: (source, asked) => {
      if (isClosed || whyNot() || shunned.has(source.device)) return null;
      const claim = claims.get(source.device);
      if (!claim) return 'manifest';
      if (claim.key !== plan?.key || !isOurTurn) return null;
      const { pieces } = plan.manifest;
      const missing = [...pieces.keys()].filter((at) => !isHeld(pieces[at] ?? '', at));
      return missing.find((at) => asked(at) === 'no') ?? missing.find((at) => asked(at) === 'late') ?? null;
    },
    takeManifest: (source, manifest) => {
      const key = `${manifest.size} ${manifest.pieces.join('')}`;
      // Small files come unasked: one that is larger than the meeting says must not come as one of them. Who is to blame
      // for it, they or who wrote that, is not known.
      if (listed.size !== null && manifest.size !== listed.size) shunned.set(source.device, source.name);
      else if (refuted.has(key)) shun(source);
      else claims.set(source.device, { source, manifest, key });
      choose();
      void guarded(joinIfAll);
    },
    takePiece: (source, index, bytes) =>
      guarded(async () => {
        const sha256 = claims.get(source.device)?.manifest.pieces[index];
        if (sha256 === undefined) return;
        if (await shelf.pieces.keep({ file, index, sha256 }, bytes)) held.add(nameOf(sha256, index));
        else if (!shunned.has(source.device)) shun(source);
        await joinIfAll();
      }),
    reach: (anybody) => {
      if (anybody === (leaveTurn !== null)) return;
      leaveTurn?.();
      leaveTurn = null;
      isOurTurn = false;
      if (!anybody) return;
      const begin = async () => {
        await readHeld();
        isOurTurn = leaveTurn === leave;
        await joinIfAll();
      };
      const leave = shelf.pieces.takeTurn(file, () => void guarded(begin));
      leaveTurn = leave;
    },
    look: () => {
      if (leaveTurn && !isOurTurn) void guarded(readHeld);
    },
    forget: ({ device }) => {
      claims.delete(device);
      choose();
    },
    shunned,
  };
}
