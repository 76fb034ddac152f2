import { type Message, message } from '../i18n/message.ts';

/** The largest file that is read or written whole, in bytes. A page of meeting notes is well under one megabyte. */
export const MAX_FILE_BYTES = 64 * 1024 * 1024;
/** A Quorum file brings the files of its meeting along. */
const MAX_BUNDLE_BYTES = 640 * 1024 * 1024;

/** How large a file of this name may be to be opened, in bytes. */
export function mostToOpen(name: string): number {
  return /\.quorum$/i.test(name) ? MAX_BUNDLE_BYTES : MAX_FILE_BYTES;
}

export const MAX_SELECTED_FILES = 2000;
const MAX_SELECTED_MB = 256;

/** Why files of these sizes are too much to import at once; `null` when they are not. */
export function selectionProblem(sizes: readonly number[]): Message | null {
  const isLarge =
    sizes.length > 1 && sizes.reduce((sum, size) => sum + size, 0) > MAX_SELECTED_MB * 1024 * 1024;
  return isLarge || sizes.length > MAX_SELECTED_FILES
    ? message('desktop.file.tooMany', { files: MAX_SELECTED_FILES, size: MAX_SELECTED_MB })
    : null;
}

export const MAX_NAME_LENGTH = 255;
/** Relays that are named in one request; an invite has fewer. */
export const MAX_RELAYS = 16;
/** Longer addresses are not links a person made; Windows cannot open them either. */
export const MAX_LINK_LENGTH = 2_000;
