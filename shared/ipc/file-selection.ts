import type { OpenedFile } from './contract.ts';

/** What a dialog or a drop gives: a file, and the others that were chosen with it. */
export interface FileSelection extends OpenedFile {
  readonly others?: readonly OpenedFile[];
}
