// The topic inbox of a series: what was added to it, and what its meetings left over. A topic stays where it was written.

import { needsFollowUp } from '../../text/line-kinds.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import type { TopicLine } from '../registers/topic-line.ts';
import { isPast } from '../run/meeting-over.ts';
import type { CalendarDate, Duration } from '../time.ts';
import type { Series } from './series-registers.ts';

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
  // A series that was merged into this one still says which of its topics repeat, and since when its meetings leave any.
  const documents = new Map(all.flatMap((each) => (each.kind === 'series' ? [[each.meeting, each]] : [])));
  const standing = [...documents.values()].flatMap((document) =>
    standingItems({ document }).map(({ id }) => id),
  );
  const here = new Set<string>(all.map(({ meeting }) => meeting));
  const handled = new Map(all.flatMap((of) => Object.entries(of.plan?.handled ?? {})));
  const latest = new Map<string, InboxTopic>();
  const secret = new Set<string>();
  for (const of of all) {
    if (of.kind === 'tasks') continue;
    const { since } = (of.mergedFrom && documents.get(of.mergedFrom)?.plan) || plan;
    const counts = of.kind !== undefined || (of.firstDay ?? today) >= (since ?? '');
    // What was parked under a topic is as confidential as that topic, also before a late mark has been written here.
    const marked = (of.topics ?? []).filter(
      ({ id, wasUnmarked }) => secret.has(id) && !wasUnmarked && !standing.includes(id),
    );
    for (const { id, item } of of.remarks) if (marked.some(({ entity }) => entity === item)) secret.add(id);
    for (const topic of topicsOf(of)) {
      if (topic.confidential) secret.add(topic.id);
      else if (topic.wasUnmarked) secret.delete(topic.id);
      const isAgenda = of.kind === 'series' && topic.kind !== 'proposal';
      if (!counts || topic.kind === 'other' || isAgenda) continue;
      if (topic.isOpen) latest.set(topic.id, { ...topic, confidential: secret.has(topic.id), of });
      else latest.delete(topic.id);
    }
  }
  return [...latest.values()].filter(({ id, kind, of }) => {
    const takenBy = handled.get(id);
    const isElsewhere = takenBy !== undefined && !here.has(takenBy) && !deleted.has(takenBy);
    const isLeft = of.kind === 'series' || kind === 'remark' || of.isSkipped || isPast(of, today);
    return isLeft && !isElsewhere && !standing.includes(id);
  });
}

export function standingItems({ document }: Pick<Series, 'document'>): readonly TopicLine[] {
  return document?.topics?.filter(({ kind }) => kind === 'item') ?? [];
}

/** Whether anything repeats besides the review, breaks and the close. */
export function hasStandingItems(series: Pick<Series, 'document'>): boolean {
  return standingItems(series).some(({ isOpen }) => isOpen);
}

const RECENT = 6;

/** The median of the last times that it was timed; `null` if it never was. */
export function usualDuration({ all }: Pick<Series, 'all'>, item: string): Duration | null {
  const times: Duration[] = [];
  for (let at = all.length - 1; at >= 0 && times.length < RECENT; at -= 1) {
    const took = all[at]?.topics?.find(({ id }) => id === item)?.took;
    if (took) times.push(took);
  }
  times.sort((a, b) => a - b);
  const [lower, upper] = [times[Math.ceil(times.length / 2) - 1], times[Math.floor(times.length / 2)]];
  return lower && upper ? (Math.round((lower + upper) / 2) as Duration) : null;
}

/** The proposals of a meeting that nobody has put on its agenda or declined yet. */
export function openProposals(meeting: MeetingRegister | undefined): readonly TopicLine[] {
  return meeting?.topics?.filter(({ kind, isOpen }) => kind === 'proposal' && isOpen) ?? [];
}
