// Decisions as rows of a register: which earlier one each replaces, and which later one replaced it. Pure.

import { describeAttendance } from '../../../../shared/domain/attendance/room-words.ts';
import type { Reader } from '../../../../shared/domain/calendar/time-format.ts';
import { timeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { DecisionId } from '../../../../shared/domain/ids.ts';
import type { DecisionLine, MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { decisionLabel } from '../../../../shared/domain/registers/register-lines.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { motionFacts, motionWords, sayIn } from '../../../../shared/domain/voting/motion-words.ts';
import { shownLanguage, t } from '../../../../shared/i18n/translate.ts';
import { resultBeside } from '../../../../shared/publish/layout/written-results.ts';
import { shownPhrases } from '../../../session/meeting/people/attendance-phrases.ts';
import { itemWords, meetingTitle } from './action-entry.ts';
import { holdsAll, isIn, wordsOf } from './find-actions.ts';

export interface DecisionEntry extends DecisionLine {
  readonly key: string;
  readonly of: MeetingRegister;
}

export interface Decisions {
  /** The latest meeting first, in agenda order. */
  readonly entries: readonly DecisionEntry[];
  readonly byId: ReadonlyMap<DecisionId, DecisionEntry>;
  /** By the one that no longer holds. */
  readonly replacedBy: ReadonlyMap<DecisionId, DecisionEntry>;
}

export function collectDecisions(registers: readonly MeetingRegister[]): Decisions {
  const entries = registers.flatMap((of) =>
    of.decisions.map((line) => ({ ...line, key: `${of.meeting}/${line.id}`, of })),
  );
  return {
    entries,
    byId: new Map(entries.map((entry) => [entry.id, entry])),
    replacedBy: new Map(
      entries.flatMap((entry) => (entry.replaces === null ? [] : [[entry.replaces, entry] as const])),
    ),
  };
}

export function findDecisions(
  entries: readonly DecisionEntry[],
  { text, place }: { readonly text: string; readonly place: string },
): readonly DecisionEntry[] {
  const words = wordsOf(text);
  const saidOf = (entry: DecisionEntry) =>
    `${decisionLabel(entry)} ${entry.text} ${decisionVote(entry, true)} ${itemWords(entry)} ${entry.of.title}`;
  return entries.filter((entry) => (place === '' || isIn(entry, place)) && holdsAll(entry, words, saidOf));
}

/** What a decision may replace: earlier ones of its meeting and of earlier meetings of its series, the latest first. */
export function earlierThan(entry: DecisionEntry, { entries }: Decisions): readonly DecisionEntry[] {
  const { of } = entry;
  // By its place: a number says when it was published.
  const place = entries.findIndex(({ key }) => key === entry.key);
  const isEarlier = (other: DecisionEntry, index: number): boolean =>
    other.of.meeting === of.meeting
      ? index < place
      : of.series !== '' && other.of.series === of.series && (other.of.firstDay ?? '') <= (of.firstDay ?? '');
  return entries.filter(isEarlier);
}

/** "14 present, without Wanda Ferro"; '' if attendance was not taken. An export has no `reader`. */
export function decisionAttendance({ room }: DecisionEntry, reader: Reader | null): string {
  if (!room) return '';
  const zone = room.zone ?? ('UTC' as TimeZone);
  const times = timeFormat(reader ?? { ownZone: zone, zoneChoice: 'own' }, room.zone);
  const suffix = reader || room.zone ? '' : ` ${zone}`;
  return describeAttendance(room, (at) => times.time(at) + suffix, shownPhrases());
}

/** "Moved by Ada · Carried: 5 for, 2 against, 1 abstention"; '' for a decision that is no motion. Unless `isWhole`, it omits what the wording says. */
export function decisionVote({ motion, text, of }: DecisionEntry, isWhole = false): string {
  if (!motion) return '';
  const nameOf = (id: string): string => of.people.find((person) => person.id === id)?.name ?? '';
  const words = motionWords(motion, shownLanguage(), nameOf, text, true);
  return motionFacts(
    isWhole ? words : { ...words, result: resultBeside(text, motion, words, sayIn(shownLanguage())) },
  );
}

/** "D3", and of another meeting "D3 of Platform leads, winter review". */
export function decisionName(entry: DecisionEntry, seenFrom: MeetingRegister | null): string {
  const name = decisionLabel(entry);
  return seenFrom?.meeting === entry.of.meeting
    ? name
    : t('actions.decision.ofMeeting', { name, meeting: meetingTitle(entry.of) });
}
