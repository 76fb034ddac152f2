// Finds what a meeting must mark as confidential because an earlier meeting of its series does (RULES.md, D130). That concerns
// standing items, topics from the inbox and the copies that older releases made. Tasks are not copied, so they need no such rule.

import type { MeetingId } from '../ids.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { isPast } from '../run/meeting-over.ts';
import type { CalendarDate } from '../time.ts';
import { standingItems, topicsOf } from './inbox.ts';
import { inOrder, type Series } from './series-registers.ts';

/**
 * The ids of the items, proposals, days and blocks of `own` that lack a mark. Taking a mark off holds from that meeting on.
 * A past meeting that was held or published keeps its standing items public: they had their own content each time.
 */
export function lateMarks(own: MeetingRegister, series: Series, today: CalendarDate): readonly string[] {
  const standing = new Set(standingItems(series).map(({ id }) => id));
  const isHistory = isPast(own, today) && (own.isHeld || own.isFinal);
  const secret = new Set<string>();
  for (const of of series.all) {
    if (of.meeting === own.meeting || inOrder(of, own) > 0) continue;
    for (const { id, confidential, wasUnmarked, isOpen } of topicsOf(of)) {
      if (confidential && (!isHistory || (isOpen && !standing.has(id)))) secret.add(id);
      else if (wasUnmarked) secret.delete(id);
    }
    for (const { id, confidential, carriedFrom } of of.actions)
      if (confidential && carriedFrom === null) secret.add(id);
  }
  const holders = new Set<string>(own.actions.flatMap(({ id, item }) => (secret.has(id) ? item : [])));
  return (own.topics ?? [])
    .filter(({ id, entity }) => secret.has(id) || holders.has(entity))
    .flatMap(({ entity, confidential, wasUnmarked }) => (confidential || wasUnmarked ? [] : entity));
}

/** The standing items that the meetings to come will have as confidential. */
export function confidentialStanding(series: Series): ReadonlySet<string> {
  const own = new Map(standingItems(series).map(({ id, confidential }) => [id, confidential]));
  const secret = new Set<string>();
  for (const { id, confidential, wasUnmarked } of series.all.flatMap(({ topics = [] }) => topics))
    if (confidential && own.has(id)) secret.add(id);
    else if (wasUnmarked && !own.get(id)) secret.delete(id);
  return secret;
}

/** The entities of the standing items that are confidential only through meetings that are not `isShared`. */
export function marksOutside(series: Series, isShared: (meeting: MeetingId) => boolean): readonly string[] {
  const secret = confidentialStanding(series);
  const known = confidentialStanding({
    ...series,
    all: series.all.filter(({ meeting }) => isShared(meeting)),
  });
  return standingItems(series).flatMap(({ id, entity }) => (secret.has(id) && !known.has(id) ? entity : []));
}

/** Of the items that are `marked` in `own`, the standing ones that later meetings would lose the mark of without it. */
export function marksOnlyIn(
  own: MeetingRegister,
  marked: ReadonlySet<string>,
  series: Series,
): readonly string[] {
  return standingItems(series).flatMap(({ id, entity }) => {
    const said = series.all.flatMap((of) => {
      const topic = of.meeting !== own.meeting && of.topics?.find((each) => each.id === id);
      return topic && (topic.confidential || topic.wasUnmarked)
        ? { ...topic, isLater: inOrder(of, own) > 0 }
        : [];
    });
    const isInherited = said.findLast(({ isLater }) => !isLater)?.confidential;
    const isTakenOff = said.findLast(({ isLater }) => isLater)?.wasUnmarked;
    return marked.has(entity) && !isInherited && !isTakenOff ? entity : [];
  });
}

/** Whether an item would lose its mark without `meeting`: in a later meeting that has not taken it over, or in those to come. */
export function dependsOnMarksOf(meeting: MeetingId, series: Series, today: CalendarDate): boolean {
  const rest = { ...series, all: series.all.filter((each) => each.meeting !== meeting) };
  const marksIn = (within: Series): readonly string[] => [
    ...confidentialStanding(within),
    ...rest.all.flatMap((of) =>
      of.kind ? [] : lateMarks(of, within, today).map((id) => `${of.meeting}/${id}`),
    ),
  ];
  const kept = new Set(marksIn(rest));
  return marksIn(series).some((mark) => !kept.has(mark));
}
