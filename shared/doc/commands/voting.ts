import type * as Y from 'yjs';
import { readAttendance } from '../../domain/attendance/attendance.ts';
import { type Around, floorInside, type Outside } from '../../domain/closed/outside.ts';
import type { DecisionId } from '../../domain/ids.ts';
import type { Meeting } from '../../domain/meeting.ts';
import { idsOf } from '../../domain/people/aliases.ts';
import { deriveRun } from '../../domain/run/run-state.ts';
import { type Instant, MINUTE } from '../../domain/time.ts';
import { numberKnown } from '../../domain/voting/quorum.ts';
import { withNumbers } from '../../domain/voting/record-vote.ts';
import { type Conditions, isVote, type MotionResult } from '../../domain/voting/result.ts';
import type { Headcount, VotingRules } from '../../domain/voting/rules.ts';
import { isSameResult, quorumAtVote } from '../../domain/voting/tally.ts';
import { setLineAttrs } from '../../text/crdt/lines.ts';
import { indexOf } from '../../text/crdt/read/text-index.ts';
import { disputedDeletion } from '../../text/crdt/write/actions.ts';
import { writeField } from '../../text/crdt/write/fields.ts';
import { sameValue } from '../../text/flatten.ts';
import { RESULT } from '../../text/result-attr.ts';
import { command, patchEntity } from '../entity.ts';
import { WRITER } from '../origins.ts';
import { momentOfVote, readVotes, type StoredVote } from '../read-floor.ts';
import { readMeeting } from '../read-meeting.ts';
import { isRemoved } from '../removal.ts';
import { readMeta } from '../rows.ts';
import { metaOf } from '../schema.ts';
import { writeAsSeed } from '../series/seeds.ts';
import { restateFields } from '../values.ts';
import { NUMBERS, readVoteNote, type VoteNote, writeVoteNote } from '../vote-notes.ts';
import { noteActivity } from './run.ts';

/** While a meeting goes on, a number that changes later than this says that people came or went. */
const CORRECTION = 5 * MINUTE;

/** Copies the series' rules into its meeting, so that a guest of that meeting counts by them too. It is nobody's edit. */
export function followVotingRules(doc: Y.Doc, rules: VotingRules | null): void {
  if (!sameValue(readMeta(doc).voting, rules))
    writeAsSeed(doc, (to) => restateFields(metaOf(to), { voting: rules }));
}

/** Call it when a vote is first recorded, and when it is given the current rules and attendance. */
export function noteVote(doc: Y.Doc, motion: DecisionId, now: Instant, around = doc): void {
  const vote = readVotes(doc).find(({ ref }) => ref.id === motion);
  if (!vote) return;
  const note = newNote(doc, readMeeting(around), vote, now);
  doc.transact(() => {
    if (note || readVoteNote(doc, motion)) writeVoteNote(doc, motion, note);
    if (around === doc) noteActivity(doc, now);
  }, WRITER);
}

/**
 * Gives each vote what is known by now about its moment, whoever gave that and whenever. It is nobody's edit.
 * A closed session has no attendance or times, so its votes are counted only with the open meeting `around` it.
 */
export function updateVotes(doc: Y.Doc, around = doc, outside: readonly Outside[] = []): void {
  const { voting, kind } = readMeta(around);
  if (!voting || kind === 'closed') return;
  const meeting = { ...readMeeting(around), outside };
  doc.transact(() => {
    for (const vote of readVotes(doc)) {
      const noted = readVoteNote(doc, vote.ref.id) ?? readVoteNote(around, vote.ref.id);
      if (!noted) continue;
      // `redatingVotes` does not reach a closed session when the end of its item is corrected.
      const end = around === doc ? null : momentOfVote(doc, meeting, attendanceOf(meeting), vote.ref.text);
      const note = end !== null && end < noted.at ? { ...noted, at: end } : noted;
      const missing = NUMBERS.filter((name) => note[name] === null);
      const given = Object.fromEntries(missing.map((name) => [name, meeting.meta[name] ?? null]));
      recount(doc, meeting, vote, isWaitingFor(given, meeting, vote, note) ? { ...note, ...given } : note);
    }
  }, WRITER);
}

/**
 * Runs `change`, which moves votes or the times of items, as one command. A vote that was written up later has the end of
 * its item as its time, and follows that. One that was recorded live keeps its moment.
 */
export function redatingVotes(doc: Y.Doc, now: Instant, change: () => void): void {
  const endOf = (meeting: Meeting, { ref }: StoredVote): Instant | null =>
    momentOfVote(doc, meeting, attendanceOf(meeting), ref.text);
  const before = readMeeting(doc);
  const ends = new Map(readVotes(doc).map((vote) => [vote.ref.id, endOf(before, vote)]));
  command(doc, () => {
    change();
    const meeting = readMeeting(doc);
    for (const vote of readVotes(doc)) {
      const [note, at] = [readVoteNote(doc, vote.ref.id), endOf(meeting, vote) ?? now];
      if (note && note.at === ends.get(vote.ref.id) && note.at !== at)
        recount(doc, meeting, vote, { ...note, at });
    }
  });
}

/** The numbers also go to the vote on `motion`, to votes that wait for them, and as a correction to those that just took them. */
export function enterHeadcount(doc: Y.Doc, numbers: Headcount, now: Instant, motion?: DecisionId): void {
  updateVotes(doc);
  command(doc, () => {
    const [before, votes] = [readMeeting(doc), readVotes(doc)];
    const isSitting = attendanceOf(before).sittings.at(-1)?.to === null;
    patchEntity(metaOf(doc), numbers);
    for (const vote of votes) {
      const { ref, result } = vote;
      const note = readVoteNote(doc, ref.id) ?? newNote(doc, before, vote, now);
      if (!note) continue;
      const taken = NUMBERS.filter((name) => {
        if (numbers[name] === undefined) return false;
        if (ref.id === motion || quorumAtVote(result)?.verdict === 'unchecked') return true;
        const [since = 0, votesThen] = note.late[name] ?? [];
        if (votesThen === votes.length && (!isSitting || now - since <= CORRECTION)) return true;
        return note[name] === null && isWaitingFor(numbers, before, vote, note);
      });
      if (taken.length === 0) continue;
      const given = Object.fromEntries(taken.map((name) => [name, numbers[name]]));
      const late = Object.fromEntries(taken.map((name) => [name, [now, votes.length]]));
      recount(doc, before, vote, { ...note, ...given, late: { ...note.late, ...late } });
    }
  });
}

const attendanceOf = (meeting: Meeting) => readAttendance(meeting, deriveRun(meeting.run).stays);

function newNote(doc: Y.Doc, meeting: Meeting, { ref }: StoredVote, now: Instant): VoteNote | null {
  const { voting, membersPresent = null, proxies = null } = meeting.meta;
  if (!voting) return null;
  const attendance = attendanceOf(meeting);
  // Whoever is ticked has come, even if by a clock that is ahead.
  const arrivals = [...attendance.presences.values()].flat().map(({ from }) => from);
  const at = momentOfVote(doc, meeting, attendance, ref.text) ?? (Math.max(now, ...arrivals) as Instant);
  return { at, voting, membersPresent, proxies, listed: meeting.people.map(({ id }) => id), late: {} };
}

function conditionsOf(meeting: Around, note: VoteNote): Conditions {
  const attendance = attendanceOf(meeting);
  const { sittings, presences } = attendance;
  const people = meeting.people.filter(
    (person) =>
      note.listed.length === 0 ||
      presences.has(person.id) ||
      idsOf(person).some((id) => note.listed.includes(id)),
  );
  // A meeting that is started or ticked off after its vote was typed is being written up.
  const isTickedSince = ![...presences.values()].flat().some(({ from }) => from <= note.at);
  const at = sittings[0] ? (Math.max(note.at, sittings[0].from) as Instant) : isTickedSince ? null : note.at;
  return floorInside(note, people, attendance, at, meeting.outside).conditions;
}

/** Not if the numbers give fewer than the vote is known to have had: then people have left since. */
function isWaitingFor(numbers: Headcount, meeting: Around, { result }: StoredVote, note: VoteNote): boolean {
  if (result.atLeast === undefined) return false;
  const known = numberKnown({ conditions: conditionsOf(meeting, { ...note, ...numbers }) }) ?? 0;
  return known >= result.atLeast || quorumAtVote(result)?.verdict === 'unchecked';
}

/** Writing settles a dispute, so a disputed motion waits, unless its versions differ only in their numbers present. */
function recount(doc: Y.Doc, meeting: Around, { entity, ref, result }: StoredVote, note: VoteNote): void {
  const [head] = ref.line.segments;
  if (isRemoved(entity) || !head) return;
  writeVoteNote(doc, ref.id, note);
  const conditions = conditionsOf(meeting, note);
  const next = withNumbers(result, conditions);
  const agrees = ({ value }: { readonly value: unknown }): boolean => {
    const version = RESULT.check(value) ? (value as MotionResult | null) : null;
    return version !== null && isVote(version) && isSameResult(withNumbers(version, conditions), next);
  };
  const isDisputed = head.conflicts.some(
    ({ name, versions }) => name !== 'result' || !versions.every(agrees),
  );
  if (isDisputed || disputedDeletion(head)) return;
  if (!sameValue(next, result)) setLineAttrs(ref, { result: next });
  else if (head.conflicts.length > 0) writeField(indexOf(ref.text), head, 'result', next);
}
