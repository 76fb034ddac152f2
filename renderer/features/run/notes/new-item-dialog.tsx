// Adds an unplanned item right after the current one, and moves the timer on to it.

import { type ReactNode, useState } from 'react';
import { type FoundItem, findItem } from '../../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { finishLine, requestCaret } from '../../../editor/open-minutes.ts';
import { addAfter } from '../../../session/meeting/agenda/add-after.ts';
import { itemTitle } from '../../../session/meeting/agenda/item-title.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { FormDialog } from '../../../ui/overlays/dialog.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import form from '../controls/length-dialog.module.css';
import { useRun } from '../run-context.tsx';

export function NewItemDialog({
  shown,
  onClose,
}: {
  readonly shown: FoundItem;
  readonly onClose: () => void;
}): ReactNode {
  const { doc, meeting, undo, sync } = useOpenMeeting();
  const services = useServices();
  const tell = useUndoToast(undo);
  const { days, state, times, confidential, withheld, canControl, controls, show } = useRun();
  const [line, setLine] = useState('');
  const [problem, setProblem] = useState('');
  const { item: current } = findItem(days, state.item) ?? shown;
  const isConfidential = confidential.has(current.id) || confidential.has(shown.item.id);
  const starts = canControl && state.item !== null;

  const submit = (): void => {
    finishLine();
    const added = addAfter(
      doc,
      { ...services, times },
      { after: current.id, now: sync.clock.now(), isConfidential },
      line,
    );
    if (!added.ok) return void setProblem(added.error);
    onClose();
    const item = added.value;
    if (!item) return;
    if (starts) return void undo.goOn(undo.last(), () => controls.start(item));
    undo.whenUndone(() => show(shown.item.id));
    tell(t('run.agenda.added', { title: itemTitle(meeting.getState().days, item) ?? '' }));
    show(item);
    requestCaret('change');
  };

  return (
    <FormDialog
      title={t('editor.newItem.title')}
      size="sm"
      verb={t(starts ? 'editor.newItem.start' : 'common.add')}
      className={form.form}
      onSubmit={line.trim() !== '' && submit}
      onClose={onClose}
    >
      <TextField
        label={t('run.itemTitle')}
        autoFocus
        value={line}
        onChange={(typed) => {
          setLine(typed);
          setProblem('');
        }}
        description={
          withheld.includes(current.id) ? '' : t('editor.newItem.after', { title: shownTitle(current) })
        }
        error={problem}
      />
      {isConfidential && <p>{t('editor.newItem.confidential')}</p>}
    </FormDialog>
  );
}
