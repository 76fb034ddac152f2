// The room's way for files (renderer/sync/blobs), apart from that of the document: who can be asked, and what they say.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { Hello } from '../link/link-types.ts';

export interface FileListener {
  /** For the first time or again: what was under way may be lost. Told at once of those who are there already. */
  onOpen(from: Hello): void;
  onMessage(from: Hello, bytes: Uint8Array): void;
  onClose(from: Hello): void;
}

/** What no honest app does. */
export type FileFault = 'bad file message' | 'wrong file';

export interface FileChannel {
  listen(listener: FileListener): Dispose;
  /** Up to MAX_FILE_MESSAGE. It waits until the document has nothing to send. False: no open link to this session, or too much waits. */
  send(session: string, bytes: Uint8Array): boolean;
  /** Who does so three times is no longer listened to. */
  strike(who: Hello, fault: FileFault): void;
}
