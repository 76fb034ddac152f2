/** A folder of files outside the database. */
export interface CopyFolder {
  /** Part of each copy's noted state, so that one that was made for another kind of folder is made again. */
  readonly tag?: string;
  names(): Promise<readonly string[]>;
  /** `null` when there is no such file. */
  read(name: string): Promise<Uint8Array<ArrayBuffer> | null>;
  /** All of it or nothing, and nothing once `stolen` is aborted. Safari before 26 writes files only in a worker. */
  write(name: string, bytes: Uint8Array<ArrayBuffer>, stolen?: AbortSignal): Promise<void>;
  /** Creates an empty file, unless there is one of that name. */
  touch?(name: string): Promise<void>;
  remove(name: string): Promise<void>;
}
