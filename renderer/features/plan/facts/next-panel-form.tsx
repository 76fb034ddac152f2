import { useState } from 'react';
import { addNextMeeting, editNextMeeting } from '../../../../shared/doc/commands/next-meetings.ts';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import type { NextMeeting } from '../../../../shared/domain/meeting.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { spanOf } from '../../../session/series/neighbours.ts';
import { Form } from '../../../ui/controls/form.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { changedFields } from '../logic/changed-fields.ts';
import { usePlan } from '../plan-context.tsx';
import styles from './next-panel.module.css';

/** Announces a meeting, or changes what was announced: dates stay as they are written. */
export function NextMeetingDialog(props: {
  readonly entry: NextMeeting | null;
  readonly onClose: () => void;
}) {
  const { entry, onClose } = props;
  return (
    <Dialog title={entry ? t('plan.announce.edit') : t('plan.announce.title')} size="sm" onClose={onClose}>
      <NextMeetingForm entry={entry} onClose={onClose} />
    </Dialog>
  );
}

// i18n-ignore: the stored values are the same in every language
const MODES = new Map<string, MessageKey>([
  ['virtual', 'plan.announce.virtual'],
  ['in person', 'plan.announce.inPerson'],
  ['hybrid', 'plan.announce.hybrid'],
]);

/** An imported meeting can have any text as its mode. */
export function modeLabel(mode: string): string {
  const key = MODES.get(mode);
  return key ? t(key) : mode;
}

function NextMeetingForm({
  entry,
  onClose,
}: {
  readonly entry: NextMeeting | null;
  readonly onClose: () => void;
}) {
  const { doc, newId } = usePlan();
  const [opened] = useState({
    title: entry?.title ?? '',
    dates: entry?.dates ?? '',
    mode: entry?.mode ?? '',
    note: entry?.note ?? '',
  });
  const [fields, setFields] = useState(opened);
  const set = (patch: Partial<typeof fields>) => setFields({ ...fields, ...patch });
  const modes = [...MODES.keys(), ...(fields.mode === '' || MODES.has(fields.mode) ? [] : [fields.mode])];
  const isEmpty = Object.values(fields).every((field) => field.trim() === '');
  const submit = (): void => {
    if (entry) editNextMeeting(doc, entry.id, changedFields(opened, fields));
    else addNextMeeting(doc, newId, fields);
    onClose();
  };
  return (
    <Form
      className={styles.form}
      verb={t(entry ? 'common.save' : 'plan.announce.submit')}
      verbAt="end"
      onSubmit={!isEmpty && submit}
    >
      <TextField
        label={t('plan.dates.label')}
        value={fields.dates}
        onChange={(dates) => set({ dates })}
        autoFocus
        placeholder={t('plan.announce.datesExample')}
        description={spanWords(fields.dates)}
      />
      <TextField label={t('common.title')} value={fields.title} onChange={(title) => set({ title })} />
      <Select
        label={t('plan.announce.format')}
        items={[{ id: '', label: t('plan.notSet') }, ...modes.map((id) => ({ id, label: modeLabel(id) }))]}
        value={fields.mode}
        onChange={(mode) => set({ mode })}
      />
      <TextField
        label={t('plan.note')}
        value={fields.note}
        onChange={(note) => set({ note })}
        placeholder={t('plan.announce.noteExample')}
      />
    </Form>
  );
}

function spanWords(dates: string): string {
  const span = spanOf(dates);
  if (!span) return dates.trim() === '' ? t('plan.announce.datesHint') : t('plan.announce.datesAsText');
  if (span.first === span.last) return formatDate(span.first, 'weekday');
  return t('plan.range', { from: formatDate(span.first, 'weekday'), to: formatDate(span.last, 'weekday') });
}
