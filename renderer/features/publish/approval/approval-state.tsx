// Approval in Publish: who recorded it, taking it back, and recording one that was given outside a meeting of the series.

import { type ReactNode, useState } from 'react';
import { approveMinutes, withdrawApproval } from '../../../../shared/doc/commands/publish.ts';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import type { MeetingRecord, Publication } from '../../../../shared/domain/meeting.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import type { Approval } from '../../../../shared/domain/versions/version-facts.ts';
import { versionsWith } from '../../../../shared/domain/versions/versions.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import type { Published } from '../../../../shared/publish/published.ts';
import {
  isApproved,
  useMeeting,
  useOpenMeeting,
  useReadOnly,
} from '../../../session/meeting/meeting-context.tsx';
import { useToday } from '../../../session/series/use-today.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { DateField } from '../../../ui/controls/date-field.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { ConflictWarning } from '../conflict-warning.tsx';
import styles from '../publish-view.module.css';
import { SyncWarning } from '../sync-warning.tsx';

export function approvalWords({
  name,
  approval,
  isAmended,
  others,
}: NonNullable<Published['approved']>): string {
  return [
    t('publish.approval.done', { version: name, date: formatDate(approval.date, 'long') }),
    approval.by && t('publish.approval.by', { name: approval.by }),
    others.length > 0 &&
      t('publish.approval.others', { count: others.length, versions: formatList(others), version: name }),
    isAmended && t('publish.approval.amended'),
  ]
    .filter(Boolean)
    .join(' ');
}

export function withdrawLabel(publications: readonly Publication[], approval: Approval): string {
  const count = versionsWith(publications, approval).length;
  return count > 1 ? t('publish.approval.withdrawAll', { count }) : t('publish.approval.withdraw');
}

export function ApprovalState({
  published,
  record,
}: {
  readonly published: Published;
  readonly record: MeetingRecord;
}): ReactNode {
  const { doc } = useOpenMeeting();
  const readOnly = useReadOnly();
  const { show } = useToasts();
  const [asks, setAsks] = useState(false);
  const { approved, publication } = published;
  // A closed session may have taken its approval from the open minutes.
  const isOwn = useMeeting(isApproved);
  return (
    <>
      {approved && <p>{approvalWords(approved)}</p>}
      {!readOnly && !publication.approval && publication.frozen !== undefined && (
        <Button size="sm" onPress={() => setAsks(true)}>
          {t('publish.approval.open')}
        </Button>
      )}
      {!readOnly && approved && isOwn && (
        <Button
          size="sm"
          onPress={() => {
            const versions = versionsWith(record.publications, approved.approval);
            const undo = (): void => {
              for (const each of versions) approveMinutes(doc, each.publication.id, each.approval);
            };
            if (withdrawApproval(doc, approved.approval))
              show({ text: t('publish.approval.withdrawn'), subject: 'meeting', undo });
          }}
        >
          {withdrawLabel(record.publications, approved.approval)}
        </Button>
      )}
      {asks && <ApproveDialog published={published} record={record} onClose={() => setAsks(false)} />}
    </>
  );
}

function ApproveDialog({
  published,
  record,
  onClose,
}: {
  readonly published: Published;
  readonly record: MeetingRecord;
  readonly onClose: () => void;
}): ReactNode {
  const { doc } = useOpenMeeting();
  const { now, me } = useServices();
  const today = useToday();
  const [date, setDate] = useState<CalendarDate | null>(today);
  const isAhead = date !== null && date > today;
  // The version that the user saw, even if another arrives meanwhile.
  const [{ name: version, publication }] = useState(published);
  const approve = (): void => {
    if (!date || isAhead) return;
    approveMinutes(doc, publication.id, { at: now(), by: me.name, date, meeting: null });
    onClose();
  };
  return (
    <Dialog
      title={t('publish.approval.title')}
      size="sm"
      onClose={onClose}
      action={{
        label: t('publish.approval.mark', { version }),
        isDisabled: date === null || isAhead,
        onPress: approve,
      }}
    >
      <div className={styles.meaning}>
        <SyncWarning />
        <ConflictWarning record={record} />
        <p>{t('publish.approval.effect')}</p>
        <DateField label={t('publish.approval.date')} value={date} onChange={setDate} />
        {isAhead && (
          <Strip tone="warn" role="alert" boxed>
            {t('publish.approval.ahead')}
          </Strip>
        )}
      </div>
    </Dialog>
  );
}
