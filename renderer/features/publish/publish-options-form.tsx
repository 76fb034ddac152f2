// The options of a copy. Only those are shown that make a difference to the chosen format and document.

import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { LANGUAGE_NAMES, LANGUAGES } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { EXPORT_FORMATS, type RedactedFormat } from '../../../shared/publish/export-formats.ts';
import { meetingLanguage } from '../../../shared/publish/labels/meeting-language.ts';
import { isExtract, type PublishOptions, type PublishWhat } from '../../../shared/publish/publish-options.ts';
import { countConfidential } from '../../../shared/publish/without-confidential.ts';
import { useOpenMeeting, useReadOnly } from '../../session/meeting-context.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { Select } from '../../ui/select.tsx';
import { Switch } from '../../ui/switch.tsx';
import { type Choices, hasBegun, type Part, partsKey } from './choices.ts';
import { LetterheadForm } from './letterhead-form.tsx';
import styles from './publish-view.module.css';
import type { Choose } from './use-choices.ts';

const ALL = '*';

export const WHAT_NAMES: Readonly<Record<PublishWhat, string>> = {
  minutes: 'Minutes',
  agenda: 'Agenda',
  actions: 'Action items',
  decisions: 'Decisions',
  pack: 'Meeting pack',
};

const LAID_OUT: readonly RedactedFormat[] = ['pdf', 'eml', 'docx', 'html'];
const DOCUMENTS: readonly RedactedFormat[] = [...LAID_OUT, 'md'];

interface PartSwitch {
  readonly label: string;
  readonly hint?: string;
  readonly formats: readonly RedactedFormat[];
  readonly when?: (what: PublishWhat, record: MeetingRecord) => boolean;
  /** It has no effect while this one is off. */
  readonly needs?: Part;
}

const inMinutes = (what: PublishWhat): boolean => what === 'minutes';

const PARTS: Readonly<Record<Part, PartSwitch>> = {
  summary: {
    label: 'Summary first',
    hint: 'decisions and actions at the front',
    formats: LAID_OUT,
    when: inMinutes,
  },
  preparation: { label: 'Preparation notes', formats: DOCUMENTS },
  actualTimes: { label: 'Actual times', formats: DOCUMENTS, when: inMinutes },
  timesTable: {
    label: 'Planned vs. actual table',
    formats: DOCUMENTS,
    when: inMinutes,
    needs: 'actualTimes',
  },
  dialIn: { label: 'Dial-in details', hint: 'phone numbers and passcodes', formats: [...DOCUMENTS, 'ics'] },
  attachments: {
    label: 'Attachments list',
    formats: DOCUMENTS,
    when: (what, { attachments }) => what !== 'pack' && attachments.length > 0,
  },
  proposals: { label: 'Proposals', formats: DOCUMENTS, when: (_, { proposals }) => proposals.length > 0 },
  comments: {
    label: 'Comments on proposals',
    formats: DOCUMENTS,
    when: (_, { comments }) => comments.length > 0,
    needs: 'proposals',
  },
  approval: { label: 'Approval and signatures', formats: LAID_OUT, when: inMinutes },
  embed: {
    label: 'Can be reopened in Quorum',
    hint: 'the PDF carries what it prints as data',
    formats: ['pdf', 'eml'],
  },
  recurring: {
    label: 'Repeating event',
    hint: 'off: this date only',
    formats: ['ics'],
    when: (_, { meta }) => Boolean(meta.repeat),
  },
};

export function PublishOptionsForm(props: {
  readonly record: MeetingRecord;
  readonly format: RedactedFormat;
  readonly options: PublishOptions;
  readonly choices: Choices;
  readonly choose: Choose;
}) {
  const { record, format, options, choices, choose } = props;
  const { what } = options;
  const { doc } = useOpenMeeting();
  const readOnly = useReadOnly();
  const documents = EXPORT_FORMATS[format].holds.map((id) => ({
    id,
    label: format === 'csv' && id === 'minutes' ? 'Attendance' : WHAT_NAMES[id],
  }));
  const parts = (Object.entries(PARTS) as [Part, PartSwitch][]).filter(
    ([, { formats, when }]) => !isExtract(what) && formats.includes(format) && (when?.(what, record) ?? true),
  );
  return (
    <>
      {documents.length > 1 && (
        <Option
          label="Document"
          items={documents}
          value={what}
          onChange={(id) => choose('meeting', { what: id, begun: hasBegun(record) })}
        />
      )}
      {what === 'pack' && <p className={styles.hint}>The agenda, followed by its attached PDFs.</p>}
      {what === 'actions' && (
        <Option<string>
          label="Person"
          items={[
            { id: ALL, label: 'Everyone' },
            ...record.people.map(({ id, name }) => ({ id, label: name })),
          ]}
          value={options.person ?? ALL}
          onChange={(person) => choose('meeting', { person })}
        />
      )}
      {record.days.length > 1 && (
        <Option<string>
          label="Days"
          items={[
            { id: ALL, label: 'All' },
            ...record.days.map(({ id }, index) => ({ id, label: `Day ${index + 1}` })),
          ]}
          value={options.days?.[0] ?? ALL}
          onChange={(day) => choose('meeting', { day })}
        />
      )}
      {format !== 'csv' && (
        <Option
          label="Language"
          items={LANGUAGES.map((id) => ({ id, label: LANGUAGE_NAMES[id] }))}
          value={meetingLanguage(record)}
          isDisabled={readOnly}
          onChange={(language) => editMeta(doc, { language })}
        />
      )}
      {LAID_OUT.includes(format) && (
        <div className={styles.option}>
          Paper
          <Segmented
            label="Paper"
            size="sm"
            options={[
              { id: 'A4', label: 'A4' },
              { id: 'Letter', label: 'Letter' },
            ]}
            value={options.paper}
            onChange={(paper) => choose('series', { paper })}
          />
        </div>
      )}
      <div className={styles.parts}>
        {countConfidential(record) > 0 && (
          <Switch
            label="Confidential items"
            description="off: left out, with their actions and files"
            checked={options.confidential}
            onChange={(confidential) => choose('meeting', { confidential })}
          />
        )}
        {parts.map(([part, { label, hint, needs }]) => (
          <Switch
            key={part}
            label={label}
            description={hint}
            checked={Boolean(options[part] && options[needs ?? part])}
            isDisabled={needs !== undefined && !options[needs]}
            onChange={(on) =>
              choose('series', { [partsKey(what)]: { ...choices.series[partsKey(what)], [part]: on } })
            }
          />
        ))}
      </div>
      {LAID_OUT.includes(format) && (
        <LetterheadForm series={record.meta.series} options={options} choose={choose} />
      )}
    </>
  );
}

function Option<Id extends string>(props: Parameters<typeof Select<Id>>[0]) {
  return (
    <div className={styles.option}>
      {props.label}
      <Select {...props} hideLabel size="sm" className={styles.select} />
    </div>
  );
}
