// Entries that cannot both be true. Only the user knows which is wrong, so Publish names them before they are printed.

import { type Attendance, readAttendance } from '../../../shared/domain/attendance/attendance.ts';
import { attendedByDay, daysOf, type SatDay } from '../../../shared/domain/attendance/attendance-days.ts';
import { attendedIn } from '../../../shared/domain/attendance/attended.ts';
import { timesOfItem } from '../../../shared/domain/attendance/room-words.ts';
import { displayLanguage } from '../../../shared/domain/calendar/region.ts';
import type { ItemId, PersonId } from '../../../shared/domain/ids.ts';
import { isLanguage, type Language } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems, findItem } from '../../../shared/domain/plan/find-item.ts';
import { numberText } from '../../../shared/domain/registers/line-numbers.ts';
import {
  collectRegisters,
  plainText,
  type RegisteredMotion,
} from '../../../shared/domain/registers/registers.ts';
import { listedZone } from '../../../shared/domain/run/held-dates.ts';
import { deriveRun, type RunState } from '../../../shared/domain/run/run-state.ts';
import { motionWords, sayIn } from '../../../shared/domain/voting/motion-words.ts';
import { mayVote } from '../../../shared/domain/voting/quorum.ts';
import { countOf, type MotionResult } from '../../../shared/domain/voting/result.ts';
import { outcomeOf, quorumOf } from '../../../shared/domain/voting/tally.ts';
import { isFailedVote } from '../../../shared/grammar/adoption.ts';
import { disagreeingWords } from '../../../shared/grammar/disagreeing-votes.ts';
import { motionPassages } from '../../../shared/grammar/written-votes.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { isFullRoll, rollCall, withUntimedDays } from '../../../shared/publish/roll-call.ts';
import { LINE_KINDS } from '../../../shared/text/line-kinds.ts';
import type { RichDoc } from '../../../shared/text/rich-text.ts';
import { isMinuted, plannable } from './record-items.ts';

export interface Contradiction {
  /** `null` where it concerns the whole meeting. */
  readonly item: ItemId | null;
  readonly text: string;
  /** The person whose absence it is about. */
  readonly absent?: PersonId;
}

type Act = 'moved' | 'seconded' | 'voted' | 'presents' | 'moderates' | 'chair' | 'minutes';

export function findContradictions(record: MeetingRecord): readonly Contradiction[] {
  const { people, days } = record;
  const run = deriveRun(record.run);
  const nameOf = (id: PersonId | null): string => people.find((person) => person.id === id)?.name ?? '';
  const absentFrom = absences(record, run);
  const did = (
    act: Act,
    ids: readonly (PersonId | null)[],
    item: ItemId | null,
    motion = '',
  ): readonly Contradiction[] =>
    [...new Set(ids)]
      .flatMap((id) => (id !== null && absentFrom(item).has(id) ? id : []))
      .map((absent) => ({
        item,
        absent,
        text: t('publish.contradiction.absent', { name: nameOf(absent), act, motion }),
      }));

  const passages = new Map(
    agendaItems(days).flatMap(({ prep, minutes }) => [...motionPassages(prep), ...motionPassages(minutes)]),
  );
  const inMotion = (line: RegisteredMotion): readonly Contradiction[] => {
    const {
      item,
      motion: { attrs },
    } = line;
    const { mover, seconder, result } = attrs;
    const motion = LINE_KINDS.motion.letter + numberText(line);
    const inPerson = result && !result.rules.proxies ? result : null;
    const voters = (inPerson?.ballots ?? []).flatMap(({ id, answer }) => (answer === 'recused' ? [] : id));
    const shown = displayLanguage();
    const language = isLanguage(shown) ? shown : 'en';
    const { warning, reworded } = motionWords(attrs, language, nameOf, plainText(line.worded));
    const words = disagreeingWords(line.motion, passages.get(line.motion) ?? []);
    const faults = [
      words && t('voting.disagrees', { words }),
      warning || (inPerson && againstAttendance(inPerson, record, absentFrom(item), language)),
      reworded,
      mover !== null && mover === seconder && t('publish.contradiction.ownSecond', { name: nameOf(mover) }),
    ];
    return [
      ...did('moved', [mover], item, motion),
      ...did('seconded', [seconder], item, motion),
      ...did('voted', voters, item, motion),
      ...faults.flatMap((fault) => (fault ? { item, text: `${motion} · ${fault}` } : [])),
    ];
  };

  const { motions, decisions } = collectRegisters(record);
  const held = plannable(record).filter((item) => isMinuted(item) || run.done.has(item.id));
  const cancelled = agendaItems(days).filter(
    ({ id, cancelled }) => cancelled !== null && decisions.some(({ item }) => item === id),
  );
  return [
    ...did('chair', [run.chair], null),
    ...did('minutes', [run.noteTaker], null),
    ...did(
      'moderates',
      days.flatMap(({ blocks }) => blocks.flatMap(({ moderators }) => moderators)),
      null,
    ),
    ...held.flatMap(({ id, presenters }) => did('presents', presenters, id)),
    ...motions.flatMap(inMotion),
    ...cancelled.map(({ id }) => ({ item: id, text: t('publish.contradiction.cancelled') })),
    ...agendaItems(days)
      .filter(({ minutes }) => hasOutvotedDecision(minutes))
      .map(({ id }) => ({ item: id, text: t('publish.contradiction.outvoted') })),
  ];
}

/** A vote keeps the rules that it was recorded under, so the minutes' attendance and quorum can speak against it. */
function againstAttendance(
  result: MotionResult,
  { meta, people }: MeetingRecord,
  absent: ReadonlySet<PersonId>,
  language: Language,
): string {
  const { voting = null, membersPresent = null, proxies = null } = meta;
  const count = countOf(result);
  const votes = count ? count.yes + count.no + count.abstain : 0;
  const listed = people.filter((person) => (voting ? mayVote(person, voting) : person.kind !== 'named'));
  const ticked =
    listed.length >= (voting?.members ?? 2) ? listed.filter(({ id }) => !absent.has(id)).length : null;
  // A vote that was recorded under voting rules keeps the number present that it had.
  const inRoom =
    membersPresent === null
      ? ticked
      : result.members === null && result.rules.quorum === 'none'
        ? membersPresent
        : null;
  const represented = voting?.proxies ? proxies : 0;
  if (inRoom === null || represented === null) return '';
  const present = inRoom + represented;
  if (!voting) return votes > present ? t('publish.contradiction.votes', { votes, present }) : '';
  if (votes > present) return sayIn(language)('excess', votes, present);
  const isUnchecked = result.rules.quorum === 'none' && ['carried', 'lost'].includes(outcomeOf(result) ?? '');
  const quorum = quorumOf({ rules: voting, members: voting.members ?? listed.length, present });
  return isUnchecked && quorum?.verdict === 'missed' ? t('publish.contradiction.quorum') : '';
}

function hasOutvotedDecision({ content }: RichDoc): boolean {
  return content.some(
    (line, at) =>
      line.type === 'paragraph' && content[at - 1]?.type === 'decision' && isFailedVote(plainText(line)),
  );
}

/** The days of the meeting with their attendance, as the minutes state it. */
export function printedDays(record: MeetingRecord, attendance: Attendance): readonly SatDay[] {
  const zone = listedZone(record);
  const timed = attendedByDay(attendance, record.people, attendance.sittings, zone);
  return withUntimedDays(record, attendance, rollCall(record, attendance, timed, zone), zone);
}

/** Who missed an item, or with `null` the whole meeting, as the minutes state it. */
function absences(
  record: MeetingRecord,
  { stays }: RunState,
): (item: ItemId | null) => ReadonlySet<PersonId> {
  const { people } = record;
  const attendance = readAttendance(record, stays);
  const days = printedDays(record, attendance);
  const listed = people.filter(({ kind }) => kind !== 'named');
  const never = listed.filter((person) =>
    days.length > 0 ? !daysOf(person, days, null).came : person.kind === 'absent',
  );
  const isCounted = days.every((day) => day.attended === null || isFullRoll(day, people));
  const known = new Map<ItemId | null, ReadonlySet<PersonId>>();
  return (id) => {
    const cached = known.get(id);
    if (cached) return cached;
    const item = isCounted && findItem(record.days, id)?.item;
    const attended = (item && attendedIn(attendance, listed, timesOfItem(attendance, item))) || [];
    const out = attended.flatMap(({ person, part }) => (part === 'none' ? person : []));
    const ids = new Set([...never, ...out].map((person) => person.id));
    known.set(id, ids);
    return ids;
  };
}
