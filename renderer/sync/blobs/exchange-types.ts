// The exchange of files in one room, seen from the session above it and the storage below.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { FileManifest } from '../../../shared/domain/files/file-pieces.ts';
import type { FileChannel } from '../transport.ts';

/** The files that came here with the meeting (renderer/storage). All of it may reject with the storage's error. */
export interface FileShelf {
  /** A file that is here whole; `null`: it is not. */
  get(sha256: string): Promise<Blob | null>;
  readonly pieces: {
    begun(file: string): Promise<readonly { readonly index: number; readonly sha256: string }[] | null>;
    takeTurn(file: string, begin: () => void): Dispose;
    keep(
      name: { readonly file: string; readonly index: number; readonly sha256: string },
      bytes: Uint8Array<ArrayBuffer>,
    ): Promise<boolean>;
    join(file: string, manifest: FileManifest, type: string): Promise<'whole' | 'incomplete' | 'other'>;
    manifestOf(blob: Blob): Promise<FileManifest>;
  };
}

/** What the document says of a file. */
export interface ListedFile {
  /** Media type. */
  readonly type: string;
  /** Bytes; `null`: it does not say. */
  readonly size: number | null;
}

/** The files of the meeting, by sha256. */
export interface FileList {
  /** All that the document names. Nothing else is sent, asked for or kept. */
  readonly listed: ReadonlyMap<string, ListedFile>;
  readonly here: Pick<ReadonlySet<string>, 'has'>;
  /** To be fetched, the most urgent first. */
  readonly wanted: readonly string[];
}

/** Why a file does not come. */
export type FileTrouble =
  /** It comes when somebody who has it is connected. */
  | { readonly kind: 'nobody' }
  /** All who say that they have it sent something else. */
  | { readonly kind: 'wrong'; readonly name: string }
  | { readonly kind: 'no-room-in-meeting' }
  | { readonly kind: 'storage'; readonly error: unknown };

export interface FileProgress {
  /** Bytes. */
  readonly fetched: number;
  readonly trouble: FileTrouble | null;
}

export interface Exchange {
  update(files: FileList): void;
  /** Begins anew with a wanted file: those who sent something wrong are asked again. */
  retry(sha256: string): void;
  /** `null`: it is not wanted, or here. */
  progress(sha256: string): FileProgress | null;
  /** What each other device that is connected says to have; those that have said it. */
  devices(): ReadonlyMap<string, ReadonlySet<string>>;
  dispose: Dispose;
}

export interface ExchangeOptions {
  readonly way: FileChannel;
  /** This computer: its other windows have the same storage. */
  readonly device: string;
  readonly shelf: FileShelf;
  /** Bytes that the files of the meeting may still take. */
  readonly room: () => number;
  /** Monotonic milliseconds. */
  readonly now: () => number;
  /** Something is to be shown; ten times a second at most. */
  readonly onChange: () => void;
}
