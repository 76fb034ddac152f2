// Fragmentation. A browser reports nothing until a WebSocket message is complete, so a large snapshot on a slow line
// would look like a dead connection. A frame of exactly FRAME_BYTES is continued by the next; a shorter one ends a message.

import { concatBytes } from '@noble/hashes/utils.js';
import { MAX_MESSAGE_BYTES } from './protocol.ts';

export const FRAME_BYTES = 32 * 1024;

export function toFrames(message: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer>[] {
  if (message.length < FRAME_BYTES) return [message];
  const count = Math.floor(message.length / FRAME_BYTES) + 1;
  return Array.from({ length: count }, (_, index) =>
    message.subarray(index * FRAME_BYTES, (index + 1) * FRAME_BYTES),
  );
}

export type Reassembler = (frame: Uint8Array) => Uint8Array | 'incomplete' | 'too-large';

export function createReassembler(): Reassembler {
  const frames: Uint8Array[] = [];
  return (frame) => {
    if (frame.length > FRAME_BYTES || frames.length * FRAME_BYTES > MAX_MESSAGE_BYTES) return 'too-large';
    if (frame.length < FRAME_BYTES)
      return frames.length === 0 ? frame : concatBytes(...frames.splice(0), frame);
    frames.push(frame);
    return 'incomplete';
  };
}
