import { useState } from 'react';
import { editAttachment, freeName } from '../../../shared/doc/commands/attachments.ts';
import { isPasted } from '../../../shared/doc/pasted-files.ts';
import { renameFile } from '../../../shared/domain/files/file-name.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useClosedItems } from '../../session/meeting/closed/use-closed.ts';
import { useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Form } from '../../ui/controls/form.tsx';
import { Select } from '../../ui/controls/select.tsx';
import { Switch } from '../../ui/controls/switch.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import styles from './attachments.module.css';
import { shownLabel } from './file-words.ts';

const MEETING = 'meeting';

/** Name, label and place of a file, changed together as one step to undo. */
export function DetailsDialog({
  file,
  onClose,
}: {
  readonly file: Attachment;
  readonly onClose: () => void;
}) {
  const { doc } = useOpenMeeting();
  const closed = useClosedItems();
  const items = useMeeting(({ days }) => agendaItems(days)).filter(({ id }) => !closed.has(id));
  const [name, setName] = useState(file.name);
  const [label, setLabel] = useState(shownLabel(file.label));
  const [place, setPlace] = useState<string>(file.item ?? MEETING);
  const [confidential, setConfidential] = useState(true);
  const followsText = isPasted(doc, file.id);
  const save = () => {
    const item = items.find(({ id }) => id === place)?.id ?? null;
    const stored = label.trim() === shownLabel(file.label) ? file.label : label.trim();
    editAttachment(doc, file.id, {
      name: freeName(doc, { id: file.id, name: renameFile(file.name, name), item }),
      label: stored,
      ...(!followsText && { item }),
      ...(file.confidential && { confidential }),
    });
    onClose();
  };
  return (
    <Dialog title={file.name} size="sm" onClose={onClose}>
      <Form onSubmit={save} className={styles.form}>
        <TextField label={t('common.name')} value={name} onChange={setName} autoFocus />
        <TextField
          label={t('attachments.label')}
          value={label}
          onChange={setLabel}
          placeholder={t('attachments.labelExample')}
        />
        {!followsText && (
          <Select
            label={t('attachments.attachedTo')}
            items={[
              { id: MEETING, label: t('attachments.wholeMeeting') },
              ...items.map((item) => ({ id: item.id as string, label: shownTitle(item) })),
            ]}
            value={place}
            onChange={setPlace}
          />
        )}
        {file.confidential && (
          <Switch label={t('plan.item.confidential')} checked={confidential} onChange={setConfidential} />
        )}
        <div className={styles.buttons}>
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" variant="primary">
            {t('common.save')}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
