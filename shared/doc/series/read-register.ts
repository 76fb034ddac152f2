// What lists and series need to know of a document beyond its record.

import type * as Y from 'yjs';
import { isOverwrite } from '../../crdt/internals.ts';
import { commentLines } from '../../domain/comments/notifications.ts';
import { labelDisputes } from '../../domain/disputes.ts';
import { sensitiveTranscripts } from '../../domain/files/confidential-quotes.ts';
import { secretStretches } from '../../domain/files/quote-transcript.ts';
import { formerReviewItem, hasReviewWork, listedUpdates } from '../../domain/follow-up/notes.ts';
import type { ReviewFacts } from '../../domain/follow-up/updates.ts';
import type { MeetingId } from '../../domain/ids.ts';
import type { MeetingRecord, RecordItem } from '../../domain/meeting.ts';
import { callSecrets } from '../../domain/plan/call-secrets.ts';
import { confidentialItems, withOwnMarks } from '../../domain/plan/confidential.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { type MeetingRegister, registerLines } from '../../domain/registers/register-lines.ts';
import { plainText } from '../../domain/registers/registers.ts';
import type { TopicLine } from '../../domain/registers/topic-line.ts';
import { datesOfItems } from '../../domain/run/held-dates.ts';
import { isMeetingOver } from '../../domain/run/meeting-over.ts';
import { deriveRun, type RunState } from '../../domain/run/run-state.ts';
import { isBareWelcome } from '../../domain/series/day-openings.ts';
import { parseRecurrence } from '../../domain/series/recurrence.ts';
import { readsAsReview } from '../../domain/series/review-title.ts';
import type { SeriesFacts } from '../../domain/series/series-plan.ts';
import { hoursOf, venueOf } from '../../domain/series/series-schedule.ts';
import { isReviewItem, REVIEW_ID, reviewItemOf } from '../../domain/series/standing.ts';
import { DAY_MINUTES, MINUTE } from '../../domain/time.ts';
import { approvedVersions } from '../../domain/versions/versions.ts';
import { hasClosedItems, unansweredItems } from '../closed/closed-items.ts';
import { readLeftRoom } from '../closed/participants.ts';
import { deletedActions } from '../follow-up/deleted-actions.ts';
import { readOldNoteKeys } from '../follow-up/old-notes.ts';
import { readReview } from '../follow-up/review.ts';
import { readRoster } from '../people/read-claims.ts';
import { readRecord } from '../record.ts';
import { type Entity, entityOf, rootOf } from '../schema.ts';
import { readTicketCache } from '../ticket-cache.ts';
import { fieldOf } from '../values.ts';
import { readLayout } from './layout.ts';
import { withCopyFacts } from './old-copies.ts';
import { readPlan } from './plan.ts';
import { followsSeries, isOccurrence } from './untouched.ts';

export function readSeriesFacts(id: MeetingId, doc: Y.Doc, record: MeetingRecord): SeriesFacts {
  const { meta, days, run } = record;
  const { kind, seriesId, createdAt, template, closedIn } = meta;
  if (kind === 'closed') return { kind, createdAt, ...(closedIn && { closedIn }) };
  const closed = {
    ...(hasClosedItems(doc, record) && { hasClosed: true as const }),
    ...(unansweredItems(record, () => false).length > 0 && { hasUnanswered: true as const }),
  };
  // A series document that was restored as a copy is a template like any other.
  if (kind === 'series' && seriesId === id)
    return { kind, seriesId, createdAt, plan: readPlan(doc), ...closed };
  if (kind === 'tasks') return { kind, createdAt, ...(seriesId && { seriesId }) };
  if (template) return {};
  const occurrence = meta.occurrence ?? parseRecurrence(meta.repeat)?.anchor ?? days[0]?.date;
  return {
    createdAt,
    ...(seriesId && { seriesId }),
    ...(occurrence && { occurrence }),
    isHeld: deriveRun(run).phase !== 'before' || agendaItems(days).some(hasMinutes) || hasReviewWork(record),
    isUntouched: followsSeries(doc),
    ...closed,
  };
}

/** With the series that the document names. Lists know better: see `resolveMembership`. */
export function readRegister(
  id: MeetingId,
  doc: Y.Doc,
  record: MeetingRecord = readRecord(doc),
): MeetingRegister {
  const labelled = labelDisputes(record);
  const lines = registerLines(labelled);
  const facts = readReviewFacts(doc, record);
  const updates = listedUpdates(id, labelled, facts.reviewItem);
  const run = deriveRun(record.run);
  const isOver = isMeetingOver(record.days, run);
  const ticketCache = readTicketCache(doc);
  const comments = commentLines(record.comments);
  const calls = callSecrets(record);
  const deleted = deletedActions(doc, lines.actions);
  const secretTalk = sensitiveTranscripts(record).flatMap((file) =>
    file.sha256 ? { sha256: file.sha256, stretches: secretStretches(record, file) } : [],
  );
  return {
    ...lines,
    ...readRoster(doc),
    ...readSeriesFacts(id, doc, record),
    meeting: id,
    actions: withCopyFacts(doc, lines.actions),
    hours: hoursOf(record),
    venue: venueOf(record),
    ...readLeftRoom(id, doc, record),
    ...(calls.links.length + calls.lines.length > 0 && { callSecrets: calls }),
    ...(record.answers && { answers: record.answers }),
    ...(isAllConfidential(record) && { isClosed: true }),
    ...(secretTalk.length > 0 && { secretTalk }),
    ownSeries: record.meta.series,
    isOver,
    isFinal: isOver || record.publications.length > 0,
    ...(record.publications.length > 0 && {
      isPublished: true,
      approvals: approvedVersions(record.publications).map(({ name, approval }) => ({
        ...approval,
        version: name,
      })),
    }),
    topics: readTopics(doc, record, run),
    review: readReview(doc),
    ...facts,
    ...(updates.length > 0 && { updates }),
    ...(deleted.length > 0 && { deletedActions: deleted }),
    ...(record.withheldTasks && { withheldTasks: record.withheldTasks }),
    ...(record.seenUpdates && { seenUpdates: record.seenUpdates }),
    ...(record.meta.kind === 'series' && { layout: readLayout(doc) }),
    ...(comments.length > 0 && { comments }),
    ...(ticketCache.length > 0 && { ticketCache }),
  };
}

function readReviewFacts(doc: Y.Doc, record: MeetingRecord): ReviewFacts {
  const { meta, days, run } = record;
  const current = reviewItemOf(agendaItems(days));
  const item = current ?? formerReviewItem(days, record);
  const entity = item && entityOf(doc, 'items', item.id);
  if (!item || !entity) return {};
  // Releases up to 0.4 did not record an import. Its sign is a meeting that was added after its date, and not by its series.
  const isOldImport = (): boolean =>
    item.id !== REVIEW_ID &&
    run.length === 0 &&
    !isOccurrence(doc) &&
    days.every(({ date }) => Date.parse(date) + 2 * DAY_MINUTES * MINUTE < meta.createdAt);
  const oldNotes = readOldNoteKeys(doc);
  const wasSecretReview = (id: string): boolean => {
    const other = id !== item.id && entityOf(doc, 'items', id);
    return (
      !!other &&
      other.get('confidential') === true &&
      (id === REVIEW_ID || readsAsReview(String(fieldOf(other, 'title'))))
    );
  };
  return {
    reviewItem: item.id,
    ...(oldNotes.length > 0 && { oldNotes }),
    ...([...rootOf(doc, 'items').keys()].some(wasSecretReview) && { hadSecretReview: true }),
    ...(deriveRun(run).phase !== 'before' && { isTimed: true }),
    ...(confidentialItems(days).has(item.id) && { hasSecretReview: true }),
    ...(wasUnmarked(entity) && { isReviewUnmarked: true }),
    ...((record.isReviewWritten || !current || isOldImport()) && { isReviewWritten: true }),
  };
}

function isAllConfidential({ days }: MeetingRecord): boolean {
  const hidden = confidentialItems(days);
  const items = agendaItems(days).filter((item) => item.kind === 'topic' && !isReviewItem(item));
  return days.some((day) => day.confidential) || (hidden.size > 0 && items.every(({ id }) => hidden.has(id)));
}

/** The copies that an older release carried there are none. */
function hasMinutes({ minutes }: RecordItem): boolean {
  const own = minutes.content.filter(
    (block) => block.type !== 'actionItem' || block.attrs.carriedFrom === null,
  );
  return plainText(own).trim() !== '';
}

function readTopics(doc: Y.Doc, record: MeetingRecord, run: RunState): readonly TopicLine[] {
  const { days, proposals, people } = withOwnMarks(record);
  const hidden = confidentialItems(days);
  const items = days.flatMap(({ blocks }) => blocks.flatMap((block) => block.items));
  const topic = (
    root: 'items' | 'proposals' | 'days' | 'blocks',
    id: string,
    confidential = false,
  ): TopicLine => {
    const entity = entityOf(doc, root, id);
    const from = entity?.get('topic');
    return {
      ...{ id: typeof from === 'string' ? from : id, entity: id, kind: 'other', title: '', confidential },
      ...(!confidential && entity && wasUnmarked(entity) && { wasUnmarked: true }),
      isOpen: false,
    };
  };
  const dates = days.length > 1 ? datesOfItems(record) : undefined;
  // Without a timer, only the minutes show how far the meeting came.
  const isUntimed = run.phase === 'before';
  const lastMinuted = isUntimed ? items.findLastIndex(hasMinutes) : -1;
  const shown = new Set<string>([...agendaItems(days), ...proposals].map(({ id }) => id));
  const removed = (['items', 'proposals'] as const).flatMap((root) =>
    [...rootOf(doc, root).keys()]
      .filter((id) => !shown.has(id) && entityOf(doc, root, id)?.get('confidential') === true)
      .map((id) => topic(root, id, true)),
  );
  return [
    ...removed,
    ...days.flatMap((day) => [
      topic('days', day.id, day.confidential),
      ...day.blocks.map((block) => topic('blocks', block.id, block.confidential)),
    ]),
    ...items.flatMap(({ slots }) => slots.map(({ id }) => topic('items', id, hidden.has(id)))),
    ...proposals.map(({ id, title, estimate, state, confidential, requestedBy, requestNote }): TopicLine => {
      const names = people.filter((person) => requestedBy.includes(person.id)).map(({ name }) => name);
      const asked = { estimate, requestedBy: names.join(', ') || requestNote };
      return {
        ...topic('proposals', id, confidential),
        kind: 'proposal',
        title,
        ...asked,
        isOpen: state === 'open',
      };
    }),
    ...items.map((item, index): TopicLine => {
      const took = run.done.get(item.id)?.spent;
      const day = dates?.get(item.id)?.();
      const isReached = took !== undefined || item.id === run.item || hasMinutes(item) || index < lastMinuted;
      return {
        ...topic('items', item.id, hidden.has(item.id)),
        ...{ kind: 'item', title: item.title, estimate: item.duration, ...(took && { took }) },
        ...(isUntimed && { isUntimed }),
        ...(run.skipped.has(item.id) && { wasSkipped: true }),
        ...(day && { day }),
        isOpen:
          item.kind === 'topic' &&
          item.cancelled === null &&
          !isReviewItem(item) &&
          !isBareWelcome(item) &&
          !isReached,
      };
    }),
  ];
}

function wasUnmarked(entity: Entity): boolean {
  return entity.get('confidential') === false && isOverwrite(entity, 'confidential');
}
