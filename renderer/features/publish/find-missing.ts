// What a copy would lack, each with the place to put it right. Pure; it does not decide whether one may publish.

import type { ActionId, ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord, Person } from '../../../shared/domain/meeting.ts';
import { agendaItems, findItem } from '../../../shared/domain/plan/find-item.ts';
import { itemEstimate } from '../../../shared/domain/plan/plan-times.ts';
import { numberText } from '../../../shared/domain/registers/line-numbers.ts';
import { collectRegisters, itemNumbers, plainText } from '../../../shared/domain/registers/registers.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { outcomeOf } from '../../../shared/domain/voting/tally.ts';
import { readOwners } from '../../../shared/grammar/assignees.ts';
import { writingOn } from '../../../shared/grammar/writing.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import {
  hasMinutes,
  type PublishOptions,
  type PublishWhat,
} from '../../../shared/publish/publish-options.ts';
import { LINE_KINDS } from '../../../shared/text/line-kinds.ts';
import { findContradictions } from './find-contradictions.ts';
import { isMinuted, plannable } from './record-items.ts';

export interface Missing {
  /** "2 items have no minutes". */
  readonly text: string;
  readonly places: readonly Place[];
  /** The minutes would be wrong, so the entry starts unfolded. */
  readonly isUrgent?: boolean;
}

export interface Place {
  /** `null` where it concerns the whole meeting. */
  readonly item: ItemId | null;
  readonly label: string;
  /** An action without an assignee, and the people that its words name. */
  readonly offer?: { readonly action: ActionId; readonly words: string; readonly people: readonly Person[] };
}

/** The item on the timer, if minutes are made while it runs or is paused. */
export function unendedItem(record: MeetingRecord, what: PublishWhat): ItemId | null {
  return hasMinutes(what) ? deriveRun(record.run).item : null;
}

export function findMissing(record: MeetingRecord, what: PublishWhat): readonly Missing[] {
  const numbers = itemNumbers(record);
  const items = plannable(record);
  const placesOf = (ids: readonly ItemId[]) =>
    ids.map((item) => ({
      item,
      label:
        `${numbers.get(item) ?? ''} ${findItem(record.days, item)?.item.title || t('common.untitledItem')}`.trim(),
    }));
  const missing = (ids: readonly ItemId[], key: MessageKey): readonly Missing[] =>
    ids.length === 0 ? [] : [{ text: t(key, { count: ids.length }), places: placesOf(ids) }];

  if (what === 'agenda') {
    const untimed = items.filter((item) => itemEstimate(item) === null).map(({ id }) => id);
    const alone = items.filter((item) => item.presenters.length === 0 && item.kind === 'topic');
    return [
      ...missing(untimed, 'publish.missing.duration'),
      ...missing(
        alone.map(({ id }) => id),
        'publish.missing.presenter',
      ),
    ];
  }
  const { actions, motions } = collectRegisters(record);
  const open = actions.filter(({ action }) => ['open', 'in-progress'].includes(action.attrs.status));
  const unowned = open.filter(({ action }) => action.attrs.assignees.length === 0);
  const writing = writingOn(null, record.people);
  const offers = unowned.map(({ action }) => {
    const words = plainText(action.content.slice(0, 1));
    const ids = readOwners(words, writing).assignees.map(writing.idOf);
    const people = record.people.filter(({ id }) => ids.includes(id));
    return people.length > 0 && { offer: { action: action.attrs.id, words, people } };
  });
  const undated = open.filter(({ action }) => action.attrs.due === null).map(({ item }) => item);
  const noted = record.review?.tasks.some(({ notes }) => notes) && record.review.item;
  const silent = items.filter((item) => !isMinuted(item) && item.id !== noted).map(({ id }) => id);
  const urgent = (places: readonly Place[], key: MessageKey): readonly Missing[] =>
    places.length === 0 ? [] : [{ text: t(key, { count: places.length }), places, isUrgent: true }];
  const contradictions = findContradictions(record).map(({ item, text }) => ({
    item,
    label: [...placesOf(item ? [item] : []).map(({ label }) => label), text].join(' · '),
  }));
  const undecided = motions
    .filter(({ motion }) => [null, 'tied'].includes(outcomeOf(motion.attrs.result)))
    .map((line) => ({
      item: line.item,
      label: `${LINE_KINDS.motion.letter}${numberText(line)} ${line.text}`,
    }));
  const disputed = (record.review?.tasks ?? []).flatMap(({ disputed, text }) =>
    disputed ? { item: record.review?.item ?? null, label: text } : [],
  );
  const { review, reviewNotes = [] } = record;
  const unprinted = reviewNotes.filter(({ task }) => !review?.tasks.some(({ id }) => id === task));
  const [count, reviewItem] = [
    Math.max(review?.missing ?? 0, unprinted.length),
    review?.item ?? unprinted[0]?.item,
  ];
  const unlisted =
    count > 0 && reviewItem
      ? [{ text: t('publish.missing.reviewed', { count }), places: placesOf([reviewItem]), isUrgent: true }]
      : [];
  const doubtful = actions.flatMap(({ action, item, text }) =>
    record.laterNotes?.some(({ key, isDoubtful }) => isDoubtful && key.startsWith(`${action.attrs.id}/`))
      ? { item, label: text }
      : [],
  );
  return [
    ...urgent(contradictions, 'publish.missing.contradictions'),
    ...unlisted,
    ...urgent(disputed, 'publish.missing.disputedTasks'),
    ...urgent(doubtful, 'publish.missing.doubtfulNotes'),
    ...urgent(undecided, 'publish.missing.outcome'),
    ...missing(silent, 'publish.missing.minutes'),
    ...missing(
      unowned.map(({ item }) => item),
      'publish.missing.assignee',
    ).map(({ text, places }) => ({
      text,
      places: places.map((place, index) => ({ ...place, ...offers[index] })),
    })),
    ...missing(undated, 'publish.missing.due'),
  ];
}

/** Tells the sender which confidential items an export lacks. */
export function leftOutWords(record: MeetingRecord, { days }: PublishOptions): string {
  const numbers = itemNumbers(record);
  const items = agendaItems(record.days.filter(({ id }) => days?.includes(id) ?? true))
    .filter(({ confidential }) => confidential)
    .map(({ id, title }) => `${numbers.get(id) ?? ''} ${title || t('common.untitledItem')}`.trim());
  return items.length > 0
    ? t('publish.leftOut.items', { items: items.join(', ') })
    : t('publish.leftOut.parts');
}
