// What the log of a series says, gathered as its records arrive, so that each is decrypted once.

import { equalBytes } from '@noble/ciphers/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import type { SignedRecord } from '../../../shared/relay/protocol.ts';
import { carriedMembers, withCarried } from './carried-members.ts';
import { formerOwners, type Handover } from './handover.ts';
import { relayKeysOf } from './keys.ts';
import { isLaterMove, MAX_RANKS, type Move } from './payloads.ts';
import { type LogEntry, type Member, mergeMembers, writeRecord } from './records.ts';
import { readSeriesEntries, type SeriesEntry, writeSeriesEntry } from './series-entry.ts';

export interface SeriesLog {
  /** By meeting, in the order of the log. */
  readonly listed: Map<MeetingId, readonly SeriesEntry[]>;
  readonly ranks: Map<string, number>;
  /** The meetings whose sharing has stopped, each with the room that it had. */
  readonly withdrawn: Map<string, string>;
  readonly members: Member[];
  /** Members whom an editor has carried here from another relay. */
  readonly carried: Member[];
  /** Not yet verified. */
  readonly handovers: Handover[];
  move?: Move;
}

export function emptySeriesLog(): SeriesLog {
  return {
    listed: new Map(),
    ranks: new Map(),
    withdrawn: new Map(),
    members: [],
    carried: [],
    handovers: [],
  };
}

export function addToSeriesLog(log: SeriesLog, series: RoomAccess, entries: readonly LogEntry[]): SeriesLog {
  for (const entry of entries) {
    if (entry.type === 'member') log.members.push(entry.member);
    if (entry.type === 'members') log.carried.push(...carriedMembers(entry));
    if (entry.type === 'handover') log.handovers.push(entry);
    if (entry.type === 'relays' && isLaterMove(entry, log.move)) log.move = entry;
    if (entry.type === 'withdrawn') log.withdrawn.set(entry.meeting, entry.room);
    if (entry.type === 'ranks') for (const { meeting, rank } of entry.ranks) log.ranks.set(meeting, rank);
  }
  for (const entry of readSeriesEntries(series, entries))
    log.listed.set(entry.meeting, [...(log.listed.get(entry.meeting) ?? []), entry]);
  return log;
}

export function everyMember({ members, carried }: SeriesLog): readonly Member[] {
  return withCarried(mergeMembers(members), carried);
}

/** A released app lists a withdrawn meeting again. */
export function validEntries({ listed, withdrawn }: SeriesLog, meeting: MeetingId): readonly SeriesEntry[] {
  const gone = withdrawn.get(meeting);
  return (listed.get(meeting) ?? []).filter(({ access }) => !gone || relayKeysOf(access).room !== gone);
}

export function writeRanks(series: RoomAccess, all: Iterable<readonly [string, number]>): SignedRecord {
  const ranks = [...all].slice(-MAX_RANKS).map(([meeting, rank]) => ({ meeting, rank }));
  return writeRecord(relayKeysOf(series), { type: 'ranks', ranks });
}

/** The same, without the members and the outdated entries, for the series' next room. */
export function rewriteSeriesLog(log: SeriesLog, to: RoomAccess): readonly SignedRecord[] {
  const keys = relayKeysOf(to);
  return [
    writeRanks(to, log.ranks),
    ...[...formerOwners(keys.policy.owner, log.handovers).values()].map((one) => writeRecord(keys, one)),
    ...[...log.withdrawn].map(([meeting, room]) => writeRecord(keys, { type: 'withdrawn', meeting, room })),
    ...[...log.listed.keys()]
      .flatMap((meeting) => validEntries(log, meeting).slice(-1))
      .map((entry) => writeSeriesEntry(to, entry)),
  ];
}

/** The records that give `log` what `other`, the same series' log on another relay, says of meetings and owners. */
export function recordsToMirror(
  series: RoomAccess,
  log: SeriesLog,
  other: SeriesLog,
): readonly SignedRecord[] {
  const keys = relayKeysOf(series);
  const ranks = [...other.ranks].filter(([meeting]) => !log.ranks.has(meeting));
  const isListed = ({ meeting, access }: SeriesEntry): boolean =>
    log.listed.get(meeting)?.some((entry) => equalBytes(entry.access.secret, access.secret)) ?? false;
  return [
    ...(ranks.length > 0 ? [writeRanks(series, ranks)] : []),
    ...other.handovers
      .filter(({ signature }) => !log.handovers.some((each) => equalBytes(each.signature, signature)))
      .map((handover) => writeRecord(keys, handover)),
    ...[...other.withdrawn]
      .filter(([meeting]) => !log.withdrawn.has(meeting))
      .map(([meeting, room]) => writeRecord(keys, { type: 'withdrawn', meeting, room })),
    ...[...other.listed.keys()]
      .flatMap((meeting) => validEntries(other, meeting).slice(-1))
      .filter((entry) => !isListed(entry))
      .map((entry) => writeSeriesEntry(series, entry)),
  ];
}
