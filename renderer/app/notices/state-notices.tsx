// Notices about the open meeting's own state: not saved, damaged, read-only, split or repaired.

import { Check, Lock, TriangleAlert } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { isStranded } from '../../session/access/undelivered.ts';
import { useSharingStates } from '../../session/library/rooms/use-sharing-states.ts';
import { useSetting } from '../../session/library/use-setting.ts';
import {
  useAccess,
  useMeeting,
  useOpenMeeting,
  useSaveState,
} from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { rich } from '../../ui/rich-message.ts';
import { ExportCopy, SaveFailureStrip } from '../saving/save-failure.tsx';

const strong = (text: ReactNode): ReactNode => <strong>{text}</strong>;

export function StateNotices(props: {
  /** The meeting has ended, and is read as a record. */
  readonly isOver: boolean;
  readonly onShowHistory: () => void;
  readonly onRestore: (title: string) => void;
}): ReactNode {
  const [repaired, setRepaired] = useState(false);
  const access = useAccess();
  const { state, problem, retry } = useSaveState();
  const { doc, sync } = useOpenMeeting();
  const hasUnsendable = useStore(sync.room, ({ room }) => room?.hasUnsendable);
  const isShared = useStore(sync.room, ({ room }) => room !== null);
  const hasEnded = useStore(sync.room, ({ room }) => room?.ended !== undefined);
  const isDemoted = useStore(sync.room, ({ room }) => room?.newRole === 'view');
  const isSplit = useStore(sync.room, ({ room }) => room?.isSplit);
  const name = useMeeting(({ meta }) => meta.title) || t('common.untitledMeeting');
  const [personal] = useSetting('secret:personal');
  const { drop } = useToasts();
  // An undo that is offered after the meeting was left would reach nothing.
  useEffect(() => () => drop('meeting'), [drop]);
  // Nobody expects to write in a record. Somebody who has lost the right to, or some words, is still told.
  const isAsExpected =
    props.isOver &&
    access.kind === 'read-only' &&
    access.reason === 'view-only' &&
    !isDemoted &&
    !hasUnsendable;
  const close = (): void => setRepaired(false);
  const showHistory = (): void => {
    close();
    props.onShowHistory();
  };
  return (
    <>
      {state === 'failed' && problem && (
        <Notice kind="save-failed">
          <SaveFailureStrip doc={doc} problem={problem} retry={retry} />
        </Notice>
      )}
      {access.kind === 'read-only' && access.reason === 'spoilt' && (
        <Notice kind="damaged">
          {access.repairable ? (
            <SpoiltStrip problem={access.problem} onRepaired={() => setRepaired(true)} />
          ) : (
            <CameSpoilt problem={access.problem} />
          )}
        </Notice>
      )}
      {access.kind === 'read-only' && access.reason !== 'spoilt' && !isAsExpected && (
        <Notice kind="read-only">
          <Strip
            tone={access.reason === 'view-only' ? 'neutral' : 'warn'}
            role={access.reason === 'view-only' && !isDemoted ? undefined : 'status'}
            icon={<Lock />}
            actions={
              access.reason === 'meeting-deleted' && (
                <Button size="sm" onPress={() => props.onRestore(name)}>
                  {t('common.restore')}
                </Button>
              )
            }
          >
            {hasEnded && hasUnsendable && <strong>{t('app.readOnly.undelivered')} </strong>}
            {access.reason === 'view-only' && isDemoted && `${t('share.newRole', { name, role: 'view' })} `}
            {t(
              access.reason === 'removed' && personal?.isShutOut
                ? 'share.devices.shutOut'
                : `app.readOnly.${access.reason}`,
            )}
            {access.reason === 'view-only' && hasUnsendable && ` ${t('app.readOnly.unsendable')}`}
          </Strip>
        </Notice>
      )}
      {!isShared && access.kind !== 'read-only' && <StrandedNotice />}
      {isSplit && (
        <Notice kind="split">
          <Strip tone="warn" role="status" icon={<TriangleAlert />}>
            {t('share.split', { name })}
          </Strip>
        </Notice>
      )}
      {repaired && (
        <Notice kind="repaired">
          <RepairedStrip onShowHistory={showHistory} onClose={close} />
        </Notice>
      )}
    </>
  );
}

function StrandedNotice(): ReactNode {
  const { id } = useOpenMeeting();
  const memoryOf = useSharingStates();
  const [isClosed, setClosed] = useState(false);
  if (isClosed || !isStranded(id, memoryOf)) return null;
  return (
    <Notice kind="read-only">
      <Strip
        tone="warn"
        role="status"
        icon={<TriangleAlert />}
        actions={
          <Button size="sm" variant="quiet" onPress={() => setClosed(true)}>
            {t('common.close')}
          </Button>
        }
      >
        {t('share.stranded')}
      </Strip>
    </Notice>
  );
}

function RepairedStrip(props: { readonly onShowHistory: () => void; readonly onClose: () => void }) {
  return (
    <Strip
      tone="ok"
      role="status"
      icon={<Check />}
      actions={
        <>
          <Button size="sm" onPress={props.onShowHistory}>
            {t('common.view.history')}
          </Button>
          <Button size="sm" variant="quiet" onPress={props.onClose}>
            {t('common.close')}
          </Button>
        </>
      }
    >
      <strong>{t('app.repair.done')}</strong> {t('app.repair.doneHint')}
    </Strip>
  );
}

/** Repairing it here would undo what those who had it whole still know. */
function CameSpoilt({ problem }: { readonly problem: string }) {
  const { doc } = useOpenMeeting();
  return (
    <Strip tone="warn" icon={<TriangleAlert />} actions={<ExportCopy doc={doc} />}>
      {rich('app.repair.received', { problem, b: strong })}
    </Strip>
  );
}

/** What somebody did to this meeting, and the way back. */
function SpoiltStrip(props: { readonly problem: string; readonly onRepaired: () => void }) {
  const { problem, onRepaired } = props;
  const { doc, repair } = useOpenMeeting();
  const [failed, setFailed] = useState('');
  const run = async () => {
    setFailed('');
    try {
      if (await repair()) onRepaired();
      else setFailed(t('app.repair.incomplete'));
    } catch (error) {
      setFailed(errorText(error));
    }
  };
  return (
    <Strip
      tone="warn"
      icon={<TriangleAlert />}
      actions={
        <>
          <ExportCopy doc={doc} />
          <Button size="sm" onPress={() => void run()}>
            {t('app.repair.action')}
          </Button>
        </>
      }
    >
      {rich('app.repair.needed', { problem, b: strong })}
      {failed && ` ${failed}`}
    </Strip>
  );
}
