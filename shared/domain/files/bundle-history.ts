// The edit history in a `.quorum` file, which lets two copies of a meeting merge.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MeetingId } from '../ids.ts';

export interface BundleHistory {
  readonly meeting: MeetingId;
  /** The whole document as one Yjs update. Not validated. */
  readonly state: Uint8Array;
}

/** Captures the meeting's id. */
export const HISTORY_ENTRY = /^history\/([\w-]{1,64})\.[0-9a-f]{64}\.yjs$/;

/** The name holds one hash of the history and meeting.json, so the history is ignored once either has been changed. */
export function historyEntry({ meeting, state }: BundleHistory, meetingJson: Uint8Array): string {
  return `history/${meeting}.${bytesToHex(sha256.create().update(meetingJson).update(state).digest())}.yjs`;
}
