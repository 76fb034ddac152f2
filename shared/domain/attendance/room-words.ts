// Who was in the room for an item, in a line; who was not is said of decisions only.

import type { DecisionNode, MotionNode } from '../../text/rich-text.ts';
import type { AgendaItem, Meeting } from '../meeting.ts';
import { sittingOfLine } from '../run/line-time.ts';
import { reportedSittings } from '../run/sittings.ts';
import { numberKnown } from '../voting/quorum.ts';
import type { Attendance, Stretch } from './attendance.ts';
import type { AttendancePhrases } from './attendance-phrases.ts';
import { type ClockOf, timesWords } from './attendance-words.ts';
import { type Attended, attendedIn } from './attended.ts';

/** When an item was live, as itself or as the sub-slots of its round. */
export function timesOfItem({ items }: Attendance, item: AgendaItem): readonly Stretch[] {
  return [item, ...item.slots].flatMap(({ id }) => items.get(id) ?? []).sort((a, b) => a.from - b.from);
}

/** Who attended an item, as plain data that can be cached and worded in any language. */
export interface ItemAttendance {
  readonly within: readonly Stretch[];
  readonly present: number;
  /** Names of those who came that day but missed the item. */
  readonly absent: readonly string[];
  readonly partly: readonly (Omit<Attended, 'person'> & { readonly name: string })[];
}

/** In the sitting in which a decision was taken. `null` if attendance was not taken. */
export function roomOfDecision(
  { meta, people }: Pick<Meeting, 'meta' | 'people'>,
  attendance: Attendance,
  item: AgendaItem,
  decision: DecisionNode | MotionNode,
): ItemAttendance | null {
  if (meta.voting && typeof meta.membersPresent === 'number') {
    // The ticks do not have everybody, and the number that was entered may have changed since. Only a vote kept its own.
    const conditions = decision.type === 'motion' ? decision.attrs.result : null;
    const known = conditions && numberKnown({ conditions });
    if (known === null) return null;
    return { within: [], present: known - (conditions?.proxies ?? 0), absent: [], partly: [] };
  }
  const stays = timesOfItem(attendance, item).map(({ from, to }) => ({ start: from, end: to }));
  const own = sittingOfLine(reportedSittings(stays), decision.attrs.id)?.stays ?? stays;
  const within = own.map(({ start, end }) => ({ from: start, to: end }));
  const attended = attendedIn(attendance, people, within);
  if (!attended) return null;
  const there = attended.filter(({ part }) => part !== 'none');
  const day = attendance.sittings.filter(({ from, to }) =>
    within.some((time) => time.from >= from && (to === null || time.from < to)),
  );
  const cameThatDay = (attendedIn(attendance, people, day) ?? []).filter(({ part }) => part !== 'none');
  const away = cameThatDay.filter(
    ({ person }) => person.kind !== 'guest' && !there.some((one) => one.person === person),
  );
  const partly = there.filter(({ part }) => part === 'part');
  return {
    within,
    present: there.length,
    absent: away.map(({ person }) => person.name),
    partly: partly.map(({ person, ...times }) => ({ name: person.name, ...times })),
  };
}

/** "14 in the room, without Wanda Ferro; Jonas Lindqvist from 10:40": of those who came that day. */
export function describeAttendance(
  { within, present, absent, partly }: ItemAttendance,
  clock: ClockOf,
  phrases: AttendancePhrases,
): string {
  const without = absent.length === 0 ? '' : `, ${phrases.without(few(absent, phrases))}`;
  const parts = few(
    partly.map((one) => `${one.name} ${timesWords(one, within, clock, phrases)}`),
    phrases,
  );
  return `${phrases.inRoom(present)}${without}${parts === '' ? '' : `; ${parts}`}`;
}

/** More than four are a count: the head of the minutes has all of them with their times. */
function few(names: readonly string[], phrases: AttendancePhrases): string {
  if (names.length <= 4) return names.join(', ');
  return `${names.slice(0, 3).join(', ')} ${phrases.and} ${phrases.others(names.length - 3)}`;
}
