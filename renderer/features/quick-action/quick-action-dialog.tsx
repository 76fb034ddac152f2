// Adds an action item to a meeting's minutes from anywhere: its Actions page, the menu, the tray or the global shortcut.

import { type ReactNode, useState } from 'react';
import { appendAction } from '../../../shared/doc/commands/append-action.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { timedId } from '../../../shared/domain/run/line-time.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { isRunning, meetingLabel } from '../../session/desktop/report-page.ts';
import { editOpen, editStored } from '../../session/library/edit-stored.ts';
import { useMeetings } from '../../session/library/use-meetings.ts';
import { homeOf } from '../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { useServices } from '../../session/services.tsx';
import { DateField } from '../../ui/controls/date-field.tsx';
import { type Choice, Select } from '../../ui/controls/select.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Dialog, FormDialog } from '../../ui/overlays/dialog.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import styles from './quick-action.module.css';
import { useDestination } from './use-destination.ts';

const MAX_MEETINGS = 30;
const MAX_TEXT = 2_000;
/** Not a valid id of a person. */
const NOBODY = '*';

interface Props {
  readonly open: OpenMeeting | null;
  readonly onClose: () => void;
}

export function QuickActionDialog(props: Props) {
  const reader = useServices();
  const { now } = reader;
  const all = useMeetings()?.filter(({ template, itemCount }) => !template && itemCount > 0);
  if (!all) return null;
  const first =
    all.find(({ id }) => id === props.open?.id) ?? all.find((meeting) => isRunning(meeting, now())) ?? all[0];
  if (!first)
    return (
      <Dialog title={t('desktop.quick.title')} onClose={props.onClose}>
        <p>{t('desktop.quick.empty')}</p>
      </Dialog>
    );
  const meetings = [...new Set([first, ...all])]
    .slice(0, MAX_MEETINGS)
    .map((meeting) => ({ id: meeting.id, label: meetingLabel(meeting, reader) }));
  return <ActionForm {...props} meetings={meetings} first={first.id} />;
}

export function MeetingActionDialog({ onClose }: Pick<Props, 'onClose'>): ReactNode {
  const open = useOpenMeeting();
  return <ActionForm open={open} onClose={onClose} meetings={[]} first={open.id} />;
}

function ActionForm({
  open,
  onClose,
  meetings,
  first,
}: Props & { readonly meetings: readonly Choice<MeetingId>[]; readonly first: MeetingId }) {
  const services = useServices();
  const toasts = useToasts();
  const [text, setText] = useState('');
  const [meeting, setMeeting] = useState(first);
  const [chosenItem, setItem] = useState<ItemId | null>(null);
  const [chosenPerson, setPerson] = useState<string>(NOBODY);
  const [due, setDue] = useState<CalendarDate | null>(null);
  const [busy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState('');
  const { items, suggested, people, problem } = useDestination(meeting, open);
  const item = items.find(({ id }) => id === chosenItem) ?? items.find(({ id }) => id === suggested);
  const assignees = people.map(({ id }) => id).filter((id) => id === chosenPerson);
  const add = async ({ id, label }: Choice<ItemId>): Promise<void> => {
    setBusy(true);
    // Where the open meeting cannot be edited, editStored says why.
    const home = open?.id === meeting ? homeOf(open, id) : null;
    const edit = home?.access.getState().kind === 'edit' ? editOpen(home.doc) : editStored(services);
    const added = await edit(
      home?.id ?? meeting,
      (doc) =>
        appendAction(doc, () => timedId(services.newId(), services.now()), id, {
          text: text.trim(),
          assignees,
          due,
        }),
      'correction',
    );
    setBusy(false);
    if (!added.ok) return setRefusal(added.error);
    toasts.show({ text: t('desktop.quick.added', { title: label }), tone: 'ok' });
    onClose();
  };

  return (
    <FormDialog
      title={t('desktop.quick.title')}
      onClose={onClose}
      verb={t('common.add')}
      onSubmit={item !== undefined && text.trim() !== '' && !busy && (() => add(item))}
      className={styles.form}
    >
      <TextField
        label={t('desktop.quick.text')}
        className={styles.wide}
        value={text}
        onChange={setText}
        maxLength={MAX_TEXT}
        error={problem ?? refusal}
        autoFocus
      />
      <Select
        label={t('desktop.quick.assignee')}
        items={[{ id: NOBODY, label: t('desktop.quick.unassigned') }, ...people]}
        value={assignees[0] ?? NOBODY}
        onChange={setPerson}
      />
      <DateField label={t('desktop.quick.due')} value={due} onChange={setDue} />
      {meetings.length > 0 && (
        <Select
          label={t('common.meeting')}
          className={styles.wide}
          items={meetings}
          value={meeting}
          onChange={setMeeting}
        />
      )}
      <Select
        label={t('desktop.quick.item')}
        className={styles.wide}
        items={items}
        value={item?.id ?? null}
        onChange={setItem}
      />
    </FormDialog>
  );
}
