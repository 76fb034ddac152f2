// Finds the topic or outcome that something was typed for.

import type { MeetingRecord } from '../../../domain/meeting.ts';
import { agendaItems } from '../../../domain/plan/find-item.ts';
import { linesIn, plainText } from '../../../domain/registers/registers.ts';
import type { LineNode } from '../../../text/rich-text.ts';
import type { Place, TypedTask } from '../corrections.ts';
import type { CorrectedLine } from '../line-roles.ts';

interface Target {
  readonly id: string;
  readonly place: Place;
  /** Missing for a topic. */
  readonly node?: LineNode | undefined;
}

const keyOf = ({ kind, line, words }: Omit<Place, 'index'>): string => `${kind}/${line}/${words}`;

function targetsIn({ days }: MeetingRecord, lines: readonly CorrectedLine[]): Target[] {
  const madeOf = new Map(lines.flatMap(({ id, made }) => made.map((one) => [one, id])));
  const counts = new Map<string, number>();
  const target = (id: string, kind: Place['kind'], words: string, node?: LineNode): Target => {
    const place = { kind, line: madeOf.get(id) ?? '', words };
    const index = counts.get(keyOf(place)) ?? 0;
    counts.set(keyOf(place), index + 1);
    return { id, place: { ...place, index }, node };
  };
  return agendaItems(days).flatMap(({ id, title, prep, minutes }) => [
    target(id, 'topic', title),
    ...[...linesIn(prep), ...linesIn(minutes)].map((node) =>
      node.type === 'actionItem'
        ? target(node.attrs.id, 'action', plainText(node.content.slice(0, 1)), node)
        : target(node.attrs.id, node.type === 'motion' ? 'motion' : 'decision', plainText([node]), node),
    ),
  ]);
}

/** Nothing where other corrections have changed it. */
export function targetAt(
  record: MeetingRecord,
  lines: readonly CorrectedLine[],
  place: Place,
): Target | undefined {
  return targetsIn(record, lines).filter((one) => keyOf(one.place) === keyOf(place))[place.index];
}

/** What the form for the topic or outcome with this id starts with. */
export function formOf(
  record: MeetingRecord,
  lines: readonly CorrectedLine[],
  id: string,
): TypedTask | undefined {
  const { place, node } = targetsIn(record, lines).find((one) => one.id === id) ?? {};
  const { assignees = [], due = null } = node?.type === 'actionItem' ? node.attrs : {};
  const names = record.people.flatMap((one) => (assignees.includes(one.id) ? one.name : []));
  return place && { place, text: place.words, assignees: names, due };
}
