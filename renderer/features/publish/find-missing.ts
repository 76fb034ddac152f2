// What a copy would lack, each with the place to put it right. Pure; it does not decide whether one may publish.

import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { itemEstimate } from '../../../shared/domain/plan/plan-times.ts';
import { collectRegisters, itemNumbers } from '../../../shared/domain/registers/registers.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { hasMinutes, type PublishWhat } from '../../../shared/publish/publish-options.ts';
import { isMinuted, plannable } from './record-items.ts';

export interface Missing {
  /** "2 items have no minutes". */
  readonly text: string;
  readonly places: readonly { readonly item: ItemId; readonly label: string }[];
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
  const { actions } = collectRegisters(record);
  const open = actions.filter(({ action }) => ['open', 'in-progress'].includes(action.attrs.status));
  const unowned = open.filter(({ action }) => action.attrs.assignees.length === 0).map(({ item }) => item);
  const undated = open.filter(({ action }) => action.attrs.due === null).map(({ item }) => item);
  const silent = items.filter((item) => !isMinuted(item)).map(({ id }) => id);
  return [
    ...missing(silent, 'publish.missing.minutes'),
    ...missing(unowned, 'publish.missing.assignee'),
    ...missing(undated, 'publish.missing.due'),
  ];
}
