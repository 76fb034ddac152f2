// Approval in Publish: who recorded it, taking it back, and recording one that was given outside a meeting of the series.

import { type ReactNode, useState } from 'react';
import { approveMinutes, withdrawApproval } from '../../../../shared/doc/commands/publish.ts';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { Published } from '../../../../shared/publish/published.ts';
import { useOpenMeeting, useReadOnly } from '../../../session/meeting/meeting-context.tsx';
import { useToday } from '../../../session/series/use-today.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { DateField } from '../../../ui/controls/date-field.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import styles from '../publish-view.module.css';

export function approvalWords({ name, approval, isAmended }: NonNullable<Published['approved']>): string {
  return [
    t('publish.approval.done', { version: name, date: formatDate(approval.date, 'long') }),
    approval.by && t('publish.approval.by', { name: approval.by }),
    isAmended && t('publish.approval.amended'),
  ]
    .filter(Boolean)
    .join(' ');
}

export function ApprovalState({ published }: { readonly published: Published }): ReactNode {
  const { doc, undo } = useOpenMeeting();
  const readOnly = useReadOnly();
  const showUndo = useUndoToast(undo);
  const [asks, setAsks] = useState(false);
  const { approved, publication } = published;
  return (
    <>
      {approved && <p>{approvalWords(approved)}</p>}
      {!readOnly && !publication.approval && publication.frozen !== undefined && (
        <Button size="sm" onPress={() => setAsks(true)}>
          {t('publish.approval.open')}
        </Button>
      )}
      {!readOnly && approved && (
        <Button
          size="sm"
          onPress={() => {
            if (withdrawApproval(doc, approved.approval)) showUndo(t('publish.approval.withdrawn'));
          }}
        >
          {t('publish.approval.withdraw')}
        </Button>
      )}
      {asks && <ApproveDialog published={published} onClose={() => setAsks(false)} />}
    </>
  );
}

function ApproveDialog({
  published,
  onClose,
}: {
  readonly published: Published;
  readonly onClose: () => void;
}): ReactNode {
  const { doc } = useOpenMeeting();
  const { now, me } = useServices();
  const [date, setDate] = useState<CalendarDate | null>(useToday());
  // The version that the user saw, even if another arrives meanwhile.
  const [{ name: version, publication }] = useState(published);
  const approve = (): void => {
    if (date) approveMinutes(doc, publication.id, { at: now(), by: me.name, date, meeting: null });
    onClose();
  };
  return (
    <Dialog
      title={t('publish.approval.title')}
      size="sm"
      onClose={onClose}
      footer={
        <>
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          <Button variant="primary" isDisabled={date === null} onPress={approve}>
            {t('publish.approval.mark', { version })}
          </Button>
        </>
      }
    >
      <div className={styles.meaning}>
        <p>{t('publish.approval.effect')}</p>
        <DateField label={t('publish.approval.date')} value={date} onChange={setDate} />
      </div>
    </Dialog>
  );
}
