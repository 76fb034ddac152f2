// Lets devices that sync in the background tell each other which changes they have. A relay on this computer, or one without a
// disk, does not count as another copy.

import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { isSha256 } from '../../../shared/domain/files/file-pieces.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Library } from '../../storage/library.ts';
import { type Ephemeral, MAX_ANNOUNCED_FILES } from '../../sync/relay/payloads.ts';
import { withCopies } from '../library/rooms/room-memory.ts';
import { readMemory, updateMemory } from '../library/rooms/shared-meetings.ts';
import type { Checkpoint } from './checkpoints.ts';

type Receipt = Extract<Ephemeral, { type: 'receipt' }>;

export async function writeReceipt(
  library: Library,
  id: MeetingId,
  device: string,
  { cursor, files = [] }: Checkpoint,
): Promise<Receipt> {
  const here = (await filesHere(library, id, files)).slice(-MAX_ANNOUNCED_FILES);
  return { type: 'receipt', device, savedSeq: cursor.seq, hashes: here.map((file) => hexToBytes(file)) };
}

/** How far another device has the log by this message; -1 where it does not say. */
export function savedElsewhere(message: Ephemeral, self: string): number {
  if (message.type === 'heartbeat' && message.hello.device !== self) return message.savedSeq;
  return message.type === 'receipt' && message.device !== self ? message.savedSeq : -1;
}

export async function keepCopies(
  library: Library,
  id: MeetingId,
  { device, hashes }: Receipt,
  listed: readonly string[],
): Promise<void> {
  if (listed.length === 0) return;
  const files = hashes.map((hash) => bytesToHex(hash));
  await updateMemory(library, id, ({ fileCopies }) => ({
    fileCopies: withCopies(fileCopies, device, files, new Set(listed)),
  }));
}

/** Another device has the log up to the checkpoint. Clears the unsent counts, unless a later edit or a file is only here. */
export async function confirmStoredMeeting(
  library: Library,
  id: MeetingId,
  { through, files }: Checkpoint,
): Promise<void> {
  const { unsent: marks, fileCopies, onlyCopies = [] } = await readMemory(library, id);
  if (Object.keys(marks).length === 0 || !files || (await library.logEnd(id)) > through) return;
  const copied = new Set(Object.values(fileCopies).flat());
  const own = [
    ...(await filesHere(library, id, files)),
    ...onlyCopies.filter((file) => files.includes(file)),
  ];
  if (own.some((file) => !copied.has(file))) return;
  await updateMemory(library, id, ({ unsent }) => ({
    unsent: Object.fromEntries(Object.entries(unsent).filter(([by, count]) => marks[by] !== count)),
  }));
}

async function filesHere(
  library: Library,
  id: MeetingId,
  listed: readonly string[],
): Promise<readonly string[]> {
  if (listed.length === 0) return [];
  return new Promise((resolve) => {
    const off = library.shelf(id).watch(listed.filter(isSha256), ({ whole }) => {
      off();
      resolve([...whole.keys()]);
    });
  });
}
