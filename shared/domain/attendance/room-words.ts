// Who was in the room for an item, in a line; who was not is said of decisions only.

import type { AgendaItem, Person } from '../meeting.ts';
import type { Attendance, Stretch } from './attendance.ts';
import { type AttendancePhrases, ENGLISH_PHRASES } from './attendance-phrases.ts';
import { type ClockOf, timesWords } from './attendance-words.ts';
import { type Attended, attendedIn } from './attended.ts';

/** When an item was live, as itself or as the sub-slots of its round. */
export function timesOfItem({ items }: Attendance, item: AgendaItem): readonly Stretch[] {
  return [item, ...item.slots].flatMap(({ id }) => items.get(id) ?? []).sort((a, b) => a.from - b.from);
}

/** "14 present, Jonas from 10:40"; of many who were there for a part only, the first two are named. */
export function roomWords(
  attended: readonly Attended[],
  within: readonly Stretch[],
  clock: ClockOf,
  nameOf: (name: string) => string,
): string {
  const there = attended.filter(({ part }) => part !== 'none');
  const partly = there.filter(({ part }) => part === 'part');
  const named = partly.length > 3 ? partly.slice(0, 2) : partly;
  const rest = partly.length - named.length;
  return [
    `${there.length} present`,
    ...named.map((one) => `${nameOf(one.person.name)} ${timesWords(one, within, clock)}`),
    ...(rest > 0 ? [`${rest} others for a part`] : []),
  ].join(', ');
}

/**
 * "14 in the room, without Wanda Ferro; Jonas Lindqvist from 10:40": of those who came that day. '' where attendance was
 * not taken.
 */
export function decisionWords(
  attendance: Attendance,
  people: readonly Person[],
  item: AgendaItem,
  clock: ClockOf,
  phrases: AttendancePhrases = ENGLISH_PHRASES,
): string {
  const within = timesOfItem(attendance, item);
  const attended = attendedIn(attendance, people, within);
  if (!attended) return '';
  const there = attended.filter(({ part }) => part !== 'none');
  const day = attendance.sittings.filter(({ from, to }) =>
    within.some((time) => time.from >= from && (to === null || time.from < to)),
  );
  const cameThatDay = (attendedIn(attendance, people, day) ?? []).filter(({ part }) => part !== 'none');
  const away = cameThatDay.filter(
    ({ person }) => person.kind !== 'guest' && !there.some((one) => one.person === person),
  );
  const partly = there.filter(({ part }) => part === 'part');
  const without =
    away.length === 0
      ? ''
      : `, ${phrases.without(
          few(
            away.map(({ person }) => person.name),
            phrases,
          ),
        )}`;
  const parts = few(
    partly.map((one) => `${one.person.name} ${timesWords(one, within, clock, phrases)}`),
    phrases,
  );
  return `${phrases.inRoom(there.length)}${without}${parts === '' ? '' : `; ${parts}`}`;
}

/** More than four are a count: the head of the minutes has all of them with their times. */
function few(names: readonly string[], phrases: AttendancePhrases): string {
  if (names.length <= 4) return names.join(', ');
  return `${names.slice(0, 3).join(', ')} ${phrases.and} ${phrases.others(names.length - 3)}`;
}
