// Acts that change with whom one works. They ask, because undo would not bring the others back.

import { type ReactNode, useState } from 'react';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting, useSync, useSyncStatus } from '../../../session/meeting/meeting-context.tsx';
import type { Member } from '../../../session/sync-types.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { useSubmit } from '../../../ui/use-submit.ts';
import styles from '../invite/share-dialog.module.css';
import { unsentWords } from '../status/sync-words.ts';
import { failureWords } from './access-words.ts';

export function Question(props: {
  readonly title: string;
  readonly act: string;
  readonly run: () => Promise<void>;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { busy, problem, submit } = useSubmit(failureWords);
  const run = () => submit(props.run);
  return (
    <Dialog
      title={props.title}
      role="alertdialog"
      onClose={props.onClose}
      size="sm"
      footer={
        <>
          <Button onPress={props.onClose}>{t('common.cancel')}</Button>
          <Button variant="primary" isDisabled={busy} onPress={() => void run()}>
            {props.act}
          </Button>
        </>
      }
    >
      <div className={styles.question}>
        {props.children}
        {problem && (
          <p className={styles.wrong} role="status">
            {problem}
          </p>
        )}
      </div>
    </Dialog>
  );
}

export function ResetQuestion(props: {
  readonly remove: Member | null;
  readonly isSeries: boolean;
  readonly onClose: () => void;
}) {
  const { remove, onClose } = props;
  const sync = useSync();
  const { show } = useToasts();
  const name = remove && shownName(remove.name);
  const scope = props.isSeries ? 'series' : 'meeting';
  return (
    <Question
      title={name ? t('share.remove.title', { name }) : t('share.reset.title')}
      act={name ? t('common.remove') : t('share.reset.confirm')}
      onClose={onClose}
      run={async () => {
        await sync.resetLinks(remove);
        show({ text: name ? t('share.remove.done', { name }) : t('share.reset.done'), tone: 'ok' });
        onClose();
      }}
    >
      {name && <p>{t('share.remove.effect', { name, scope })}</p>}
      <p>{t('share.reset.effect', { scope })}</p>
      <p>{t(name ? 'share.remove.others' : 'share.reset.others')}</p>
    </Question>
  );
}

export function StopQuestion({
  isSeries,
  onClose,
}: {
  readonly isSeries: boolean;
  readonly onClose: () => void;
}) {
  const sync = useSync();
  const { show } = useToasts();
  return (
    <Question
      title={t('share.stop.title')}
      act={t('share.stop.confirm')}
      onClose={onClose}
      run={async () => {
        await sync.stopSharing();
        show({ text: t('share.stop.done') });
      }}
    >
      <p>{t('share.stop.effect')}</p>
      {isSeries && <p>{t('share.reset.effect', { scope: 'series' })}</p>}
      <p>{t('share.stop.copies')}</p>
    </Question>
  );
}

export function LeaveQuestion({
  isSeries,
  onClose,
}: {
  readonly isSeries: boolean;
  readonly onClose: () => void;
}) {
  const sync = useSync();
  const isMeeting = useMeeting(({ meta }) => !meta.kind);
  const [leavesSeries, setLeavesSeries] = useState(!isMeeting);
  const pending = unsentWords(useSyncStatus());
  const { show } = useToasts();
  return (
    <Question
      title={t('share.leave.title')}
      act={t('share.leave.confirm')}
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
      {pending && <p className={styles.wrong}>{pending}</p>}
      <p>{t('share.leave.rejoin')}</p>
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
