// What was chosen in Publish, as it is kept in this computer's settings, and the export options that follow from it.

import * as v from 'valibot';
import { REGION_OPTIONS } from '../../../shared/domain/calendar/region.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { FORMAT_IDS, type FormatId, isRedacted, whatFor } from '../../../shared/publish/export-formats.ts';
import {
  defaultPublishOptions,
  hasMinutes,
  type Paper,
  PUBLISH_WHATS,
  type PublishOptions,
  type PublishWhat,
} from '../../../shared/publish/publish-options.ts';
import { isMinuted } from './record-items.ts';

const flag = v.exactOptional(v.boolean());
const text = v.exactOptional(v.string());
const parts = v.object(
  v.entriesFromList(
    [
      'summary',
      'preparation',
      'actualTimes',
      'timesTable',
      'dialIn',
      'absenceReasons',
      'attachments',
      'proposals',
      'comments',
      'approval',
      'embed',
      'recurring',
    ],
    flag,
  ),
);

/** Shared by the meetings of a series. Minutes and agendas have switches of their own. */
const seriesSchema = v.object({
  paper: v.exactOptional(v.picklist(REGION_OPTIONS.paper)),
  logo: text,
  footer: text,
  minutes: v.exactOptional(parts),
  agenda: v.exactOptional(parts),
});

const meetingSchema = v.object({
  format: v.exactOptional(v.picklist(FORMAT_IDS)),
  what: v.exactOptional(v.picklist(PUBLISH_WHATS)),
  /** Whether the meeting had begun when `what` was chosen: an agenda chosen before it gives way to the minutes. */
  begun: flag,
  day: text,
  person: text,
  omitDeleted: flag,
});

export type Part = keyof v.InferOutput<typeof parts>;

export interface Choices {
  readonly series: v.InferOutput<typeof seriesSchema>;
  /** `confidential` is never read back: it is chosen anew for each copy. */
  readonly meeting: v.InferOutput<typeof meetingSchema> & { readonly confidential?: boolean };
}

/** What cannot be read counts as not chosen. */
export function readChoices(series: unknown, meeting: unknown): Choices {
  return {
    series: v.parse(v.fallback(seriesSchema, {}), series),
    meeting: v.parse(v.fallback(meetingSchema, {}), meeting),
  };
}

export function hasBegun(record: MeetingRecord): boolean {
  return record.run.length > 0 || agendaItems(record.days).some(isMinuted);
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
  const chosen = isRedacted(format) && meeting.begun === begun && meeting.what;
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
