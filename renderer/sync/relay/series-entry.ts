// A meeting in the log of its series. Viewers of the series can read its view keys, editors also its edit secret.

import { equalBytes } from '@noble/ciphers/utils.js';
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { decodeAccess, encodeAccess } from '../../../shared/invite/access-code.ts';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import { deriveKey } from '../../../shared/invite/room-keys.ts';
import type { SignedRecord } from '../../../shared/relay/protocol.ts';
import { decrypt, encrypt } from './cipher.ts';
import { relayKeysOf } from './keys.ts';
import { type LogEntry, writeRecord } from './records.ts';

export interface SeriesEntry {
  readonly meeting: MeetingId;
  readonly title: string;
  readonly access: RoomAccess;
}

export function writeSeriesEntry(series: RoomAccess, { meeting, title, access }: SeriesEntry): SignedRecord {
  const view = encodeAccess(relayKeysOf(access).viewAccess);
  const edit = encrypt(deriveKey(series.secret, 'editors'), meeting, encodeAccess(access));
  return writeRecord(relayKeysOf(series), { type: 'meeting', meeting, title, view, edit });
}

export function readSeriesEntries(series: RoomAccess, entries: readonly LogEntry[]): readonly SeriesEntry[] {
  return entries.flatMap((entry) => {
    if (entry.type !== 'meeting' || entry.meeting.includes('.')) return [];
    const { meeting, title, view, edit } = entry;
    const bytes = series.writeKey ? view : decrypt(deriveKey(series.secret, 'editors'), meeting, edit);
    const access = bytes && decodeAccess(bytes);
    return access && hasSeriesOwner(series, access) ? [{ meeting: meeting as MeetingId, title, access }] : [];
  });
}

/** Otherwise the owner of the series could not remove anyone from that meeting. */
export function hasSeriesOwner(series: RoomAccess, { owner }: RoomAccess): boolean {
  return owner !== undefined && equalBytes(owner, relayKeysOf(series).policy.owner);
}

/** Deterministic, so that two editors who add the same meeting at the same moment share one room. */
export function accessForMeeting(series: RoomAccess, meeting: MeetingId): RoomAccess {
  return { secret: deriveKey(series.secret, `meeting/${meeting}`), owner: relayKeysOf(series).policy.owner };
}

const REKEY_MARK = utf8ToBytes('rekey');

/** Marks the new secret of a series as the one from which the new secrets of all its meetings derive. */
export function withRekeyMark(secret: Uint8Array): Uint8Array {
  return concatBytes(secret.subarray(REKEY_MARK.length), REKEY_MARK);
}

export function hasRekeyMark({ secret }: RoomAccess): boolean {
  return equalBytes(secret.subarray(-REKEY_MARK.length), REKEY_MARK);
}
