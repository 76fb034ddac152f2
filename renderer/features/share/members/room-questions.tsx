// Asks before sharing ends, for everybody or for this device.

import { useState } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import { useLan } from '../../../session/access/use-lan.ts';
import { useMeeting, useSync, useSyncStatus } from '../../../session/meeting/meeting-context.tsx';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { hostingRole } from '../invite/link-reach.ts';
import styles from '../invite/share-dialog.module.css';
import { unsentWords } from '../status/sync-words.ts';
import { Question } from './question.tsx';

export function StopQuestion(props: {
  readonly isSeries: boolean;
  readonly isUnfinished: boolean;
  readonly wasHandedOver: boolean;
  readonly onClose: () => void;
}) {
  const sync = useSync();
  const { show } = useToasts();
  return (
    <Question
      title={t('share.stop.title')}
      act={t('share.stop.confirm')}
      isUnfinished={props.isUnfinished}
      onClose={props.onClose}
      run={async (onProgress) => {
        await sync.stopSharing(onProgress);
        show({ text: t('share.stop.done') });
      }}
    >
      <p>{t('share.stop.effect')}</p>
      {props.wasHandedOver && <p>{t('share.stop.earlier')}</p>}
      {props.isSeries && <p>{t('share.reset.effect', { scope: 'series' })}</p>}
      <p>{t('share.stop.copies')}</p>
    </Question>
  );
}

export function LeaveQuestion({
  isSeries,
  isNeeded,
  invite,
  onClose,
}: {
  readonly isSeries: boolean;
  /** The others would have no owner. */
  readonly isNeeded: boolean;
  /** The invite is `null` if nobody else has joined. */
  readonly invite: Invite | null;
  readonly onClose: () => void;
}) {
  const sync = useSync();
  const isMeeting = useMeeting(({ meta }) => !meta.kind);
  const [leavesSeries, setLeavesSeries] = useState(!isMeeting);
  const [isSure, setSure] = useState(false);
  const lan = useLan();
  const hosting = invite && hostingRole(invite, lan.state);
  const pending = unsentWords(useSyncStatus());
  const { show } = useToasts();
  return (
    <Question
      title={t('share.leave.title')}
      act={t('share.leave.confirm')}
      isDisabled={isNeeded && !isSure}
      onClose={onClose}
      run={async () => {
        await sync.leaveRoom(leavesSeries ? 'series' : 'meeting');
        show({ text: t('share.leave.done') });
      }}
    >
      <p>{t('share.leave.effect')}</p>
      {isSeries && (
        <Checkbox
          label={t('share.leave.series')}
          checked={leavesSeries}
          isDisabled={!isMeeting}
          onChange={setLeavesSeries}
        />
      )}
      {pending && <p className={styles.wrong}>{t('share.unsentOnLeaving', { pending })}</p>}
      {hosting && <p className={styles.wrong}>{t(`share.leave.${hosting}`)}</p>}
      <p>{t('share.leave.rejoin')}</p>
      {isNeeded && (
        <>
          <p className={styles.wrong}>{t('share.leave.owner')}</p>
          <Checkbox label={t('share.leave.anyway')} checked={isSure} onChange={setSure} />
        </>
      )}
    </Question>
  );
}

/** For a meeting whose sharing has ended for this device. */
export function KeepQuestion({ onClose }: { readonly onClose: () => void }) {
  const sync = useSync();
  return (
    <Question
      title={t('share.ended.keepTitle')}
      act={t('share.ended.keepConfirm')}
      onClose={onClose}
      run={() => sync.leaveRoom()}
    >
      <p>{t('share.ended.keepEffect')}</p>
    </Question>
  );
}
