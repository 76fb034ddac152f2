// What a meeting leaves open, and how the next one takes it up: action items in an item that reviews them, topics that were
// not reached or were parked, and open questions, as proposals. Pure; planning the next meeting itself is plan-again.ts.

import { needsFollowUp } from '../../text/line-kinds.ts';
import { type ActionItemNode, EMPTY_RICH_DOC, type RichDoc } from '../../text/rich-text.ts';
import type { ItemId, NewId, PersonId, ProposalId, RemarkId } from '../ids.ts';
import type { Language } from '../language.ts';
import type { Block, Day, MeetingRecord, RecordItem, RecordProposal } from '../meeting.ts';
import { BLANK_PERSON } from '../people/blank-person.ts';
import { confidentialItems } from '../plan/confidential.ts';
import { agendaItems } from '../plan/find-item.ts';
import { planDay } from '../plan/plan-times.ts';
import {
  collectRegisters,
  plainText,
  type RegisteredAction,
  type RegisteredRemark,
} from '../registers/registers.ts';
import { deriveRun } from '../run/run-state.ts';
import { type TimeOfDay, timeOfDay } from '../time.ts';

export const REVIEW_TITLE = 'Review of action items';

/** Stored in the next meeting. It follows the meeting's language, not the user's, so every device writes the same. */
const WORDING: Readonly<Record<Language, { review: string; note: (from: string) => string }>> = {
  en: { review: REVIEW_TITLE, note: (from) => `Carried from ${from}` },
  de: { review: 'Stand der Aufgaben', note: (from) => `Übernommen aus ${from}` },
  fr: { review: 'Revue des actions', note: (from) => `Repris de ${from}` },
  es: { review: 'Revisión de tareas', note: (from) => `Procede de ${from}` },
};

/** A series can change its language and keep its review item. */
const REVIEW_TITLES: ReadonlySet<string> = new Set(Object.values(WORDING).map(({ review }) => review));

export interface LeftOver {
  /** Neither done nor cancelled. */
  readonly actions: readonly RegisteredAction[];
  /** Topics that nobody got to; none where the meeting has not begun. */
  readonly unreached: readonly RecordItem[];
  /** Parked topics and open questions. */
  readonly remarks: readonly RegisteredRemark[];
}

/**
 * What later meetings have got already, by the ids that it keeps there: their action items, their proposals and what is on
 * their agendas.
 */
export function idsTaken(later: readonly MeetingRecord[]): ReadonlySet<string> {
  return new Set(
    later.flatMap((record) => [
      ...collectRegisters(record).actions.map(({ action }) => action.attrs.id),
      ...record.proposals.map(({ id }) => id),
      ...agendaItems(record.days).map(({ id }) => id),
    ]),
  );
}

/** Without what is `taken` (idsTaken): it waits there. */
export function findLeftOver(record: MeetingRecord, taken: ReadonlySet<string> = new Set()): LeftOver {
  const run = deriveRun(record.run);
  const isSaid = ({ minutes }: RecordItem) => plainText(minutes.content).trim() !== '';
  const hasBegun = run.phase !== 'before' || agendaItems(record.days).some(isSaid);
  const items = record.days.flatMap((day) => day.blocks.flatMap((block) => block.items));
  const { actions, remarks } = collectRegisters(record);
  return {
    actions: actions.filter(
      ({ action: { attrs } }) => !taken.has(attrs.id) && !['done', 'cancelled'].includes(attrs.status),
    ),
    unreached: items.filter(
      (item) =>
        hasBegun &&
        !taken.has(item.id) &&
        item.kind === 'topic' &&
        item.cancelled === null &&
        !REVIEW_TITLES.has(item.title) &&
        item.id !== run.item &&
        !run.done.has(item.id) &&
        !isSaid(item),
    ),
    remarks: remarks.filter(
      ({ remark: { attrs } }) => !taken.has(attrs.id) && needsFollowUp(attrs.kind) && !attrs.settled,
    ),
  };
}

/**
 * `next` with what `from` left open. An action item stays the same one, with its id, progress and due date, and says where it
 * came from first; a proposal has the id of the topic or remark that it was. `as` names the meeting that it is carried from: "Spring review, 10 to 12 March".
 */
export function carryOver(
  next: MeetingRecord,
  from: MeetingRecord,
  { actions, unreached, remarks }: LeftOver,
  as: string,
  newId: NewId,
  language: Language = next.meta.language ?? 'en',
): MeetingRecord {
  const { review: title, note } = WORDING[language];
  const requestNote = note(as);
  const taken = new Set<string>([
    ...actions.map(({ action }) => action.attrs.id),
    ...remarks.map(({ remark }) => remark.attrs.id),
  ]);
  const hidden = confidentialItems(from.days);
  const secrecy = (item: ItemId): Partial<RecordProposal> => (hidden.has(item) ? { confidential: true } : {});
  const proposals = [
    ...unreached.map(({ id, title, presenters, duration, prep }) => {
      const notes = without(prep, taken);
      return proposalOf(id, {
        title,
        requestedBy: presenters,
        requestNote,
        estimate: duration,
        notes,
        ...secrecy(id),
      });
    }),
    ...remarks.map(({ remark, text, item }) =>
      proposalOf(remark.attrs.id, { title: text, requestNote, ...secrecy(item) }),
    ),
  ];
  let { days } = next;
  // Actions from confidential items get a review of their own, which is confidential too.
  for (const confidential of [true, false]) {
    const id = newId() as ItemId;
    const carried = actions
      .filter(({ item }) => hidden.has(item) === confidential)
      .map(({ action }) => carriedFrom(action, as));
    if (carried.length > 0) days = withReview(days, carried, startOf(from), { id, title, confidential });
  }
  return withPeople(
    { ...next, days, proposals: [...next.proposals, ...proposals] },
    from,
    actions.map(({ action }) => action),
  );
}

/** The lines that are taken over by themselves would be there twice. */
function without(text: RichDoc, taken: ReadonlySet<string>): RichDoc {
  const content = text.content.filter(
    (block) => !(block.type === 'actionItem' || block.type === 'remark') || !taken.has(block.attrs.id),
  );
  return content.length === 0 ? EMPTY_RICH_DOC : { ...text, content };
}

function proposalOf(of: ItemId | RemarkId, fields: Partial<RecordProposal>): RecordProposal {
  return {
    id: `${of}` as ProposalId,
    title: '',
    requestedBy: [],
    requestNote: '',
    presenters: [],
    estimate: '',
    state: 'open',
    reason: '',
    item: null,
    mergedInto: null,
    splitFrom: null,
    notes: EMPTY_RICH_DOC,
    ...fields,
  };
}

/** What waited for a later meeting has arrived at one. */
function carriedFrom(action: ActionItemNode, as: string): ActionItemNode {
  const { status, carriedFrom: first } = action.attrs;
  const attrs = { deferredTo: null, carriedFrom: first ?? as } as const;
  return {
    ...action,
    attrs: { ...action.attrs, ...attrs, status: status === 'deferred' ? 'open' : status },
  };
}

/** When its first day was planned to begin. */
function startOf({ days: [first], meta }: MeetingRecord): TimeOfDay | null {
  const start = first ? planDay(first, meta.timeZone).start : null;
  return start === null ? null : timeOfDay(start);
}

/**
 * In the review that was planned along with the rest, or in a new one at the beginning: after a welcome with a time of its own,
 * else at `start`.
 */
function withReview(
  days: readonly Day<RecordItem>[],
  content: readonly ActionItemNode[],
  start: TimeOfDay | null,
  { id, title, confidential }: Pick<RecordItem, 'id' | 'title' | 'confidential'>,
): readonly Day<RecordItem>[] {
  const minutes = { type: 'doc', content } as const;
  const planned = days
    .flatMap((day) => day.blocks.flatMap(({ items }) => items))
    .find(
      (item) =>
        item.confidential === confidential &&
        (item.id === id || (item.kind === 'topic' && REVIEW_TITLES.has(item.title))),
    );
  const inBlocks = (change: (block: Block<RecordItem>) => Block<RecordItem>) =>
    days.map((day) => ({ ...day, blocks: day.blocks.map(change) }));
  if (planned) {
    const filled = (item: RecordItem) => (item.id === planned.id ? { ...item, minutes } : item);
    return inBlocks((block) => ({ ...block, items: block.items.map(filled) }));
  }
  const first = days[0]?.blocks[0];
  const hasWelcome = first?.items[0]?.kind === 'topic' && first.items[0].start !== null;
  const review: RecordItem = {
    id,
    kind: 'topic',
    title,
    presenters: [],
    presenterNote: '',
    start: hasWelcome ? null : start,
    duration: '',
    cancelled: null,
    confidential,
    tickets: [],
    slots: [],
    prep: EMPTY_RICH_DOC,
    minutes,
  };
  return inBlocks((block) =>
    block.id === first?.id
      ? { ...block, items: block.items.toSpliced(hasWelcome ? 1 : 0, 0, review) }
      : block,
  );
}

/** Whoever is named in what was carried over, and is not asked to the next meeting. */
function withPeople(
  next: MeetingRecord,
  from: MeetingRecord,
  actions: readonly ActionItemNode[],
): MeetingRecord {
  const named = new Set<PersonId | null>([
    ...next.proposals.flatMap(({ requestedBy }) => requestedBy),
    ...actions.flatMap(({ attrs, content }) => [
      ...attrs.assignees,
      ...attrs.helpers,
      ...content.map((part) => (part.type === 'progressNote' ? part.attrs.by : null)),
    ]),
  ]);
  const known = new Set(next.people.map(({ id }) => id));
  const missing = from.people.filter(({ id }) => named.has(id) && !known.has(id));
  const people = missing.map(({ id, name, email, organisation }) => {
    return { ...BLANK_PERSON, id, kind: 'named' as const, name, email, organisation };
  });
  return { ...next, people: [...next.people, ...people] };
}
