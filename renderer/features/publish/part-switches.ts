// The switches that put a part into a copy or leave it out, and where each makes a difference.

import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../shared/domain/plan/confidential.ts';
import { scheduleOf } from '../../../shared/domain/series/series-schedule.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { LAID_OUT, type RedactedFormat } from '../../../shared/publish/export-formats.ts';
import {
  hasMinutes,
  isExtract,
  type PublishOptions,
  type PublishWhat,
} from '../../../shared/publish/publish-options.ts';
import { withoutAbsenceReasons } from '../../../shared/publish/without-absence-reasons.ts';
import type { Part } from './choices.ts';

const DOCUMENTS: readonly RedactedFormat[] = [...LAID_OUT, 'readable', 'md'];

interface PartSwitch {
  readonly label: MessageKey;
  readonly hint?: MessageKey;
  readonly formats: readonly RedactedFormat[];
  readonly when?: (what: PublishWhat, record: MeetingRecord) => boolean;
  /** It has no effect while this one is off. */
  readonly needs?: Part;
}

const inMinutes = (what: PublishWhat): boolean => what === 'minutes';

const PARTS: Readonly<Record<Part, PartSwitch>> = {
  placeholders: {
    label: 'publish.option.placeholders',
    hint: 'publish.option.placeholdersHint',
    formats: [...LAID_OUT, 'readable', 'ics'],
    when: (_, { days }) => confidentialItems(days).size > 0,
  },
  summary: {
    label: 'publish.option.summary',
    hint: 'publish.option.summaryHint',
    formats: LAID_OUT,
    when: inMinutes,
  },
  preparation: { label: 'publish.option.preparation', formats: DOCUMENTS },
  actualTimes: { label: 'publish.option.actualTimes', formats: DOCUMENTS, when: inMinutes },
  timesTable: {
    label: 'publish.option.timesTable',
    formats: DOCUMENTS,
    when: inMinutes,
    needs: 'actualTimes',
  },
  roomCounts: {
    label: 'publish.option.roomCounts',
    formats: [...LAID_OUT, 'readable'],
    when: (what, { attendance }) => inMinutes(what) && attendance.length > 0,
  },
  dialIn: {
    label: 'publish.option.dialIn',
    hint: 'publish.option.dialInHint',
    formats: [...DOCUMENTS, 'ics'],
  },
  absenceReasons: {
    label: 'publish.option.absenceReasons',
    formats: [...DOCUMENTS, 'csv'],
    when: (what, record) => withoutAbsenceReasons(record, hasMinutes(what)) !== record,
  },
  attachments: {
    label: 'publish.option.attachments',
    formats: DOCUMENTS,
    when: (what, { attachments }) => what !== 'pack' && attachments.length > 0,
  },
  proposals: {
    label: 'common.proposals',
    formats: DOCUMENTS,
    when: (_, { proposals }) => proposals.length > 0,
  },
  comments: {
    label: 'publish.option.comments',
    formats: DOCUMENTS,
    when: (_, { comments }) => comments.length > 0,
    needs: 'proposals',
  },
  approval: { label: 'publish.option.approval', formats: LAID_OUT, when: inMinutes },
  embed: {
    label: 'publish.option.embed',
    hint: 'publish.option.embedHint',
    formats: ['pdf', 'eml'],
  },
  recurring: {
    label: 'publish.option.recurring',
    hint: 'publish.option.recurringHint',
    formats: ['ics'],
    when: (_, record) => scheduleOf(record).rules.length > 0,
  },
};

export function switchesFor(
  format: RedactedFormat,
  what: PublishWhat,
  record: MeetingRecord,
): readonly (readonly [Part, PartSwitch])[] {
  return (Object.entries(PARTS) as [Part, PartSwitch][]).filter(
    ([, { formats, when }]) => !isExtract(what) && formats.includes(format) && (when?.(what, record) ?? true),
  );
}

export function isOn(options: PublishOptions, part: Part): boolean {
  return Boolean(options[part] && options[PARTS[part].needs ?? part]);
}
