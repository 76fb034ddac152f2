// A closed session stores its words alone. Its minutes take the times, the attendance and the rules from the meeting around it.

import type { EventId, PersonId } from '../domain/ids.ts';
import type { Meeting, MeetingRecord, RecordItem } from '../domain/meeting.ts';
import { agendaItems, findItem } from '../domain/plan/find-item.ts';
import { planDay } from '../domain/plan/plan-times.ts';
import type { RunEvent } from '../domain/run/run-event.ts';
import { deriveRun } from '../domain/run/run-state.ts';
import { timeOfDay } from '../domain/time.ts';

/** A guest is listed only if they are among the `readers`. Nothing of another item is taken. */
export function closedMinutes(
  closed: MeetingRecord,
  open: Meeting,
  readers: readonly (PersonId | null)[],
): MeetingRecord {
  const around = findItem(open.days, agendaItems(closed.days)[0]?.id ?? null);
  if (!around) return closed;
  const { slots } = planDay(around.day, open.meta.timeZone);
  const timed = (item: RecordItem): RecordItem => {
    const { duration, cancelled, presenters } = findItem(open.days, item.id)?.item ?? item;
    const start = slots.get(item.id)?.start ?? null;
    return {
      ...item,
      duration,
      cancelled,
      presenters,
      start: start === null ? null : timeOfDay(start),
      slots: item.slots.map(timed),
    };
  };
  const listed = open.people.filter(({ id, kind }) => kind !== 'guest' || readers.includes(id));
  const isListed = (person: PersonId): boolean => listed.some(({ id }) => id === person);
  const known = new Map([...closed.people, ...open.people].map((person) => [person.id, person]));
  const named = [...known.values()].filter(({ id }) => !isListed(id));
  const { title, series, timeZone, language, voting } = open.meta;
  return {
    ...closed,
    meta: {
      ...closed.meta,
      // The open meeting calls the item "Closed session", in its language.
      title: [title, around.item.title].filter(Boolean).join(' – '),
      series,
      timeZone,
      ...(language && { language }),
      ...(voting && { voting }),
    },
    people: [...listed, ...named.map((person) => ({ ...person, kind: 'named' as const }))],
    attendance: open.attendance.filter(({ person }) => isListed(person)),
    run: runOf(agendaItems(closed.days), open.run),
    days: closed.days.map((day) => ({
      ...day,
      id: around.day.id,
      date: around.day.date,
      blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(timed) })),
    })),
  };
}

/** A run in which only `items` were held, so that the minutes begin, end and count attendance with them. */
function runOf(items: readonly RecordItem[], events: readonly RunEvent[]): readonly RunEvent[] {
  const stays = deriveRun(events).stays.filter(({ item }) => items.some(({ id }) => id === item));
  const presses = stays.flatMap(({ item, start, end }, index) => {
    const [before, after] = [stays[index - 1], stays[index + 1]];
    return [
      before?.end === start
        ? ({ type: 'next', from: before.item, to: item, at: start } as const)
        : ({ type: 'start', item, at: start } as const),
      ...(end === null || after?.start === end ? [] : [{ type: 'end', from: item, at: end } as const]),
    ];
  });
  const end = stays.at(-1)?.end ?? Number.POSITIVE_INFINITY;
  const undone = new Set(events.flatMap((event) => (event.type === 'undo' ? event.event : [])));
  const handOvers = events.filter(({ type, id, at }) => type === 'hand-over' && at < end && !undone.has(id));
  return [
    ...handOvers,
    ...presses.map((press, index) => ({ ...press, id: `closed-${index}` as EventId, by: '' })),
  ].toSorted((a, b) => a.at - b.at);
}
