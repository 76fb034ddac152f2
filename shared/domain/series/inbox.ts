// The topic inbox of a series: what was added to it, and what its meetings left over. A topic stays where it was written.

import { needsFollowUp } from '../../text/line-kinds.ts';
import type { MeetingRegister, TopicLine } from '../registers/register-lines.ts';
import type { CalendarDate, Duration } from '../time.ts';
import { isPast, type Series } from './series-registers.ts';

export interface InboxTopic extends TopicLine {
  /** The series document for a topic that was added to the inbox, else the last meeting that had it. */
  readonly of: MeetingRegister;
}

/** The items, proposals, parked topics and questions of one document, by the ids that they have in the inbox. */
export function topicsOf({ topics = [], remarks }: MeetingRegister): readonly TopicLine[] {
  const lines = remarks.filter(({ kind }) => needsFollowUp(kind));
  return [
    ...lines.map(
      ({ id, text, settled, confidential = false }): TopicLine => ({
        ...{ id, entity: id, kind: 'remark', title: text, confidential, isOpen: !settled },
      }),
    ),
    ...topics,
  ];
}

/** The oldest first. `deleted`: meetings that this device has deleted; what they took comes back. */
export function inboxOf(
  series: Series,
  today: CalendarDate,
  deleted: ReadonlySet<string>,
): readonly InboxTopic[] {
  const { plan, all } = series;
  const standing = standingItems(series).map(({ id }) => id);
  const here = new Set<string>(all.map(({ meeting }) => meeting));
  const handled = new Map(all.flatMap((of) => Object.entries(of.plan?.handled ?? {})));
  const latest = new Map<string, InboxTopic>();
  for (const of of all) {
    if (of.kind === 'tasks' || (!of.kind && (of.firstDay ?? today) < (plan.since ?? ''))) continue;
    for (const topic of topicsOf(of)) {
      const isAgenda = of.kind === 'series' && topic.kind !== 'proposal';
      const confidential =
        topic.confidential || (!topic.wasUnmarked && latest.get(topic.id)?.confidential === true);
      if (topic.kind !== 'other' && !isAgenda) latest.set(topic.id, { ...topic, confidential, of });
    }
  }
  return [...latest.values()].filter(({ id, isOpen, kind, of }) => {
    const takenBy = handled.get(id);
    const isElsewhere = takenBy !== undefined && !here.has(takenBy) && !deleted.has(takenBy);
    const isLeft = of.kind === 'series' || kind === 'remark' || of.isSkipped || isPast(of, today);
    return isOpen && isLeft && !isElsewhere && !standing.includes(id);
  });
}

export function standingItems({ document }: Pick<Series, 'document'>): readonly TopicLine[] {
  return document?.topics?.filter(({ kind }) => kind === 'item') ?? [];
}

const RECENT = 6;

/** The median of the last times that it was timed; `null` if it never was. */
export function usualDuration({ all }: Pick<Series, 'all'>, item: string): Duration | null {
  const times: Duration[] = [];
  for (let at = all.length - 1; at >= 0 && times.length < RECENT; at -= 1) {
    const took = all[at]?.topics?.find(({ id }) => id === item)?.took;
    if (took) times.push(took);
  }
  return times.sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? null;
}
