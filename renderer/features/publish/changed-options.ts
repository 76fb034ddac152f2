// How a copy differs from the usual one, in words: the options themselves are folded away.

import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { type FormatId, isRedacted, LAID_OUT } from '../../../shared/publish/export-formats.ts';
import type { Paper, PublishOptions } from '../../../shared/publish/publish-options.ts';
import { hasBegun, optionsOf } from './choices.ts';
import { isOn, switchesFor } from './part-switches.ts';

/** The format and the document are not listed: the button and the heading name them. Confidential items get a warning. */
export function changedOptions(
  record: MeetingRecord,
  format: FormatId,
  options: PublishOptions,
  usualPaper: Paper,
): readonly string[] {
  if (!isRedacted(format)) return [];
  const { what, now, paper } = options;
  const meeting = { what, begun: hasBegun(record) };
  const usual = optionsOf({ series: {}, meeting }, format, record, { now, paper: usualPaper });
  const switched = (on: boolean): string[] =>
    switchesFor(format, what, record)
      .filter(([part]) => isOn(options, part) === on && isOn(usual, part) !== on)
      .map(([, { label }]) => t(label));
  const isLaidOut = LAID_OUT.includes(format);
  const added = switched(true);
  if (isLaidOut && options.logo) added.push(t('publish.logo'));
  if (isLaidOut && options.footer) added.push(t('publish.footer'));
  const removed = switched(false);
  const day = record.days.findIndex(({ id }) => id === options.days?.[0]);
  const person = record.people.find(({ id }) => id === options.person);
  return [
    day >= 0 && t('publish.changed.day', { number: day + 1 }),
    what === 'actions' && person && t('publish.changed.person', { name: person.name }),
    isLaidOut && paper !== usualPaper && t('publish.changed.paper', { paper }),
    added.length > 0 && t('publish.changed.with', { parts: formatList(added) }),
    removed.length > 0 && t('publish.changed.without', { parts: formatList(removed) }),
  ].filter((line) => typeof line === 'string');
}
