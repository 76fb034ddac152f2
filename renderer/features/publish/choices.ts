// What was chosen in Publish, and the export options that follow from it.

import { hasReviewWork } from '../../../shared/domain/follow-up/notes.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { type FormatId, isRedacted, whatFor } from '../../../shared/publish/export-formats.ts';
import {
  defaultPublishOptions,
  hasMinutes,
  type Paper,
  PUBLISH_WHATS,
  type PublishOptions,
  type PublishWhat,
} from '../../../shared/publish/publish-options.ts';
import type { SettingValue } from '../../../shared/settings/settings.ts';
import type { SeriesChoices } from '../../session/library/exports/publish-settings.ts';
import { isMinuted } from './record-items.ts';

export type Part = keyof NonNullable<Choices['series']['minutes']>;

export interface Choices {
  readonly series: SeriesChoices;
  /** `confidential` is never read back: it is chosen anew for each copy. */
  readonly meeting: SettingValue<'publish.meeting.'> & { readonly confidential?: boolean };
}

/** Whether a JSON or Quorum file leaves out deleted text, until the user asks for it. */
export const OMITS_DELETED: boolean = true;

export function hasBegun(record: MeetingRecord): boolean {
  // A note from between meetings is there before this one begins.
  const hasNotes = record.review?.tasks.some(({ notes }) => notes?.some(({ from }) => from !== 'list'));
  return (
    record.run.length > 0 || hasNotes || hasReviewWork(record) || agendaItems(record.days).some(isMinuted)
  );
}

export const partsKey = (what: PublishWhat): 'minutes' | 'agenda' =>
  hasMinutes(what) ? 'minutes' : 'agenda';

export function optionsOf(
  { series, meeting }: Choices,
  format: FormatId,
  record: MeetingRecord,
  usual: { readonly now: Instant; readonly paper: Paper },
): PublishOptions {
  const begun = hasBegun(record);
  // A file with the whole meeting must not be named after an extract chosen for another format.
  const chosen =
    isRedacted(format) && meeting.begun === begun && PUBLISH_WHATS.find((each) => each === meeting.what);
  const what = whatFor(format, chosen || (begun ? 'minutes' : 'agenda'));
  const day = record.days.find(({ id }) => id === meeting.day);
  return {
    ...defaultPublishOptions(what, usual.now),
    recurring: true,
    ...series[partsKey(what)],
    ...(what === 'pack' && { attachments: true }),
    paper: series.paper ?? usual.paper,
    logo: series.logo ?? '',
    footer: series.footer ?? '',
    days: day ? [day.id] : null,
    person: record.people.find(({ id }) => id === meeting.person)?.id,
    confidential: meeting.confidential ?? false,
  };
}
