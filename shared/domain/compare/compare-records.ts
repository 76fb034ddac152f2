// What changed between two states of a meeting, in words that a reader of it understands: names instead of ids, each
// change with its place. Equal records have no changes; the same records have the same changes on every computer.

import { EMPTY_RICH_DOC, type RichDoc } from '../../text/rich-text.ts';
import { type TextLine, textLines } from '../../text/text-lines.ts';
import { FIXED_WORDING, type Wording } from '../../text/wording.ts';
import type { ItemId, PersonId } from '../ids.ts';
import type { Meeting, MeetingRecord } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { canonical, hasOtherApprovals, reviewedValues, whatIsSaid } from '../versions/said.ts';
import { type CardChanges, type Change, compareCards } from './compare-cards.ts';
import { alignLines, type LinePair, linesChanged } from './compare-lines.ts';
import * as cards from './record-cards.ts';
import { runCards } from './run-cards.ts';

export interface RecordChange {
  /** The item it is about; `null` for the other parts of the meeting. */
  readonly item: ItemId | null;
  /** The title of the item as it is now, or the part: "People", "Files". */
  readonly place: string;
  readonly kind: 'added' | 'removed' | 'changed';
  /** '' where there was nothing. */
  readonly before: string;
  readonly after: string;
}

/** What changed in one item, one proposal, or one other part of the meeting. */
export interface PartChanges {
  readonly part:
    | 'items'
    | 'proposals'
    | Exclude<keyof Meeting, 'attendance' | 'comments' | 'publications' | 'withdrawnVersion'>
    | 'blocks'
    | 'overview';
  /** Of the item or proposal. */
  readonly id: string | null;
  /** The item it is about, or that what changed belongs to. */
  readonly item: ItemId | null;
  readonly place: string;
  /** Which of the two states has it. */
  readonly isIn: 'both' | 'before' | 'after';
  /** Of everything but texts. */
  readonly changes: readonly Change[];
  readonly texts: readonly TextChanges[];
}

export interface TextChanges {
  readonly field: 'overview' | 'prep' | 'minutes' | 'notes' | `note:${string}`;
  readonly place: string;
  /** What it is called within its part; '' for minutes and the overview. */
  readonly heading: string;
  /** All lines of both states; `after` of the text it is in now. */
  readonly lines: readonly LinePair<TextLine>[];
  readonly after: RichDoc;
}

/**
 * Texts are compared line by line by their words; other looks are one change of an item. When a meeting was made is no change. Parts that
 * are the same object, or say the same, cost next to nothing.
 */
export function compareRecords(
  before: MeetingRecord,
  after: MeetingRecord,
  wording: Wording = FIXED_WORDING,
): readonly RecordChange[] {
  return compareParts(before, after, wording).flatMap(({ item, place, changes, texts }) => [
    ...changes.map((change) => ({ item, place, ...change })),
    ...texts.flatMap((text) =>
      linesChanged(text.lines).map((change) => ({ item, place: text.place, ...change })),
    ),
  ]);
}

/** The same with the lines around what changed. Only parts in which something did. */
export function compareParts(
  before: MeetingRecord,
  after: MeetingRecord,
  wording: Wording = FIXED_WORDING,
): readonly PartChanges[] {
  if (before === after) return [];
  const names = namesOf(before, after, wording);
  const { t } = wording;
  const compare = <C extends cards.PlacedCard>(
    cardsOf: (record: MeetingRecord, names: cards.Names) => readonly C[],
  ) => compareCards(cardsOf(before, names), cardsOf(after, names), t);
  const others = (
    part: PartChanges['part'],
    place: string,
    cardsOf: (record: MeetingRecord, names: cards.Names) => cards.PlacedCard[],
  ): PartChanges[] =>
    compare(cardsOf).map((found) => {
      const { changes } = found;
      return { part, id: null, item: itemOf(found), place, isIn: 'both', changes, texts: [] };
    });
  const text = (
    field: TextChanges['field'],
    place: string,
    heading: string,
    from: RichDoc = EMPTY_RICH_DOC,
    to: RichDoc = EMPTY_RICH_DOC,
  ): TextChanges[] => {
    if (isEqual(from, to)) return [];
    const lines = alignLines(textLines(from, names.person, names), textLines(to, names.person, names));
    return linesChanged(lines).length === 0 ? [] : [{ field, place, heading, lines, after: to }];
  };
  const notesUnder = (item: ItemId | null, place: string): TextChanges[] => {
    const [from = [], to = []] = [before, after].map(({ reviewNotes }) =>
      reviewNotes?.filter((note) => note.item === item),
    );
    return [...new Set([...from, ...to].map(({ task }) => task))].flatMap((id) => {
      const [was, is] = [from, to].map((notes) => notes.find(({ task }) => task === id)?.text);
      return text(`note:${id}`, place, t('history.reviewNote'), was, is);
    });
  };
  const overview = (place: string): PartChanges => {
    const [from = EMPTY_RICH_DOC, to = EMPTY_RICH_DOC] = [before.overview, after.overview];
    const texts = text('overview', place, '', from, to);
    const changes = texts.length === 0 && looksDiffer(from, to) ? [unspecified(t('history.formatting'))] : [];
    return { part: 'overview', id: null, item: null, place, isIn: 'both', changes, texts };
  };
  const parts = [
    ...others('meta', t('common.meeting'), cards.metaCards),
    overview(t('common.overview')),
    ...others('logistics', t('plan.details'), cards.logisticsCards),
    ...others('people', t('common.people'), cards.peopleCards),
    ...others('days', t(names.isOneDay ? 'common.date' : 'history.part.days'), cards.dayCards),
    ...others('blocks', t('history.part.sections'), cards.blockCards),
    ...compare(cards.itemCards).map((found): PartChanges => {
      const { before: from, after: to, changes } = found;
      const [item, place] = [itemOf(found), (to ?? from)?.name ?? ''];
      const texts = [
        ...text(
          'prep',
          t('history.part.preparation', { title: place }),
          t('history.preparation'),
          from?.source.prep,
          to?.source.prep,
        ),
        ...text('minutes', place, '', from?.source.minutes, to?.source.minutes),
        ...notesUnder(item, place),
      ];
      const isIn = from === null ? 'after' : to === null ? 'before' : 'both';
      const isRestyled =
        from &&
        to &&
        FIELDS.some(
          (field) =>
            !texts.some((each) => each.field === field) && looksDiffer(from.source[field], to.source[field]),
        );
      const all = isRestyled ? [...changes, unspecified(t('history.formatting'))] : changes;
      return { part: 'items', id: item, item, place, isIn, changes: all, texts };
    }),
    ...compare(cards.proposalCards).map(({ before: from, after: to, changes }): PartChanges => {
      const card = to ?? from;
      const texts = text(
        'notes',
        t('history.part.proposal', { title: card?.name ?? '' }),
        card?.name ?? '',
        from?.source.notes,
        to?.source.notes,
      );
      const where = { id: card?.id ?? null, item: null, place: t('common.proposals'), isIn: 'both' } as const;
      return { part: 'proposals', ...where, changes, texts };
    }),
    ...others('run', t('history.part.timer'), runCards),
    ...others('attachments', t('common.files'), cards.attachmentCards),
    ...others('next', t('history.part.next'), cards.nextCards),
  ];
  const found = parts.filter(({ changes, texts }) => changes.length + texts.length > 0);
  const changes = [
    !isEqual(before.meta.voting ?? null, after.meta.voting ?? null) && t('voting.rules'),
    !isEqual(reviewedValues(before), reviewedValues(after)) && t('history.reviewedDetails'),
    hasOtherApprovals(after, before) && t('publish.approval.earlierChanged'),
  ].flatMap((what) => (what ? unspecified(what) : []));
  // Whatever makes published minutes count as changed shows as a change.
  if (found.length + changes.length === 0 && saysOther(before, after))
    changes.push(unspecified(t('history.otherDetails')));
  const rest = {
    part: 'meta',
    id: null,
    item: null,
    place: t('common.meeting'),
    isIn: 'both',
    changes,
    texts: [],
  } as const;
  return changes.length > 0 ? [rest, ...found] : found;
}

function saysOther(before: MeetingRecord, after: MeetingRecord): boolean {
  return !isEqual(before, after) && whatIsSaid(before, 'published') !== whatIsSaid(after, 'published');
}

const FIELDS = ['prep', 'minutes'] as const;

function looksDiffer(before: RichDoc, after: RichDoc): boolean {
  return !isEqual(before, after) && !isEqual(canonical(before, ['id']), canonical(after, ['id']));
}

function unspecified(what: string): Change {
  return { kind: 'changed', before: what, after: what };
}

function itemOf({ before, after }: CardChanges<cards.PlacedCard>): ItemId | null {
  return (after ?? before)?.item ?? null;
}

/** Names of both states, so that a new name of a person is one change and not one in each line about them. */
function namesOf(before: MeetingRecord, after: MeetingRecord, wording: Wording): cards.Names {
  const { t } = wording;
  const people = new Map<PersonId, string>();
  const items = new Map<ItemId, string>();
  for (const record of [before, after]) {
    for (const { id, name } of record.people) people.set(id, name);
    for (const item of agendaItems(record.days)) items.set(item.id, cards.itemName(item, wording));
  }
  return {
    ...wording,
    struck: (text) => t('history.line.struck', { text }),
    isOneDay: before.days.length <= 1 && after.days.length <= 1,
    person: (id) => people.get(id) || t('common.somebody'),
    item: (id) => (id === null ? '' : (items.get(id) ?? t('history.deletedItem'))),
  };
}

/** Plain data only. */
function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const keys = Object.keys(a);
  if (keys.length !== Object.keys(b).length) return false;
  const [left, right] = [a as Readonly<Record<string, unknown>>, b as Readonly<Record<string, unknown>>];
  return keys.every((key) => Object.hasOwn(right, key) && isEqual(left[key], right[key]));
}
