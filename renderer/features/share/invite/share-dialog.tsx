import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../shared/i18n/translate.ts';
import { roleOf } from '../../../../shared/invite/invite.ts';
import { useMeeting, useSync } from '../../../session/meeting/meeting-context.tsx';
import type { Member } from '../../../session/sync-types.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { isOwner } from '../members/access-words.ts';
import { MemberList } from '../members/member-list.tsx';
import { KeepQuestion, LeaveQuestion, ResetQuestion, StopQuestion } from '../members/room-questions.tsx';
import type { RelayPreference } from '../network/connect-ways.tsx';
import { useOwnServer } from '../network/use-own-server.ts';
import { NetworkDetails, OtherDevices } from '../network/ways-part.tsx';
import { FirstShare } from './first-share.tsx';
import { isOnlyLocal } from './invite-address.ts';
import { InvitePart } from './invite-part.tsx';
import { NamePart } from './name-part.tsx';
import styles from './share-dialog.module.css';
import { useSeriesChoice } from './use-series-choice.ts';

export interface ShareDialogProps extends RelayPreference {
  readonly onName: (name: string) => void;
  readonly onClose: () => void;
}

export function ShareDialog(props: ShareDialogProps) {
  const room = useStore(useSync().room, ({ room }) => room);
  const point = useOwnServer();
  const series = useSeriesChoice(room);
  const isMeeting = useMeeting(({ meta }) => !meta.kind);
  const [asks, setAsks] = useState<Member | 'reset' | 'stop' | 'leave' | 'keep' | null>(null);
  const close = () => setAsks(null);
  const { relay, onRelay, onClose } = props;
  const needsWay = room !== null && isOnlyLocal(room.invite) && roleOf(room.invite) === 'edit';
  const wasShared = useRef(room !== null);
  const hasLeft = room === null && wasShared.current;
  useEffect(() => {
    if (room) wasShared.current = true;
    // Left, here or in another window: sharing anew is for another press.
    else if (wasShared.current) onClose();
  }, [room, onClose]);
  if (hasLeft) return null;
  return (
    <>
      <Dialog title={t('share.title')} size="md" onClose={props.onClose}>
        <div className={styles.name}>
          <NamePart onName={props.onName} />
        </div>
        {room?.ended ? (
          <div className={styles.sections}>
            <p>
              {t(`share.ended.${room.ended}`)} {t('share.ended.keepHint')}
            </p>
            <div>
              <Button onPress={() => setAsks('keep')}>{t('share.ended.keep')}</Button>
            </div>
          </div>
        ) : room ? (
          <div className={styles.sections}>
            <InvitePart room={room} own={point.own} series={series} />
            {needsWay && <OtherDevices room={room} relay={relay} onRelay={onRelay} />}
            <MemberList room={room} onRemove={setAsks} />
            {!needsWay && <NetworkDetails room={room} />}
            <div className={styles.acts}>
              {isOwner(room) && (
                <>
                  <Button size="sm" onPress={() => setAsks('reset')}>
                    {t('share.reset.open')}
                  </Button>
                  {isMeeting && (
                    <Button size="sm" onPress={() => setAsks('stop')}>
                      {t('share.stop.open')}
                    </Button>
                  )}
                </>
              )}
              <Button size="sm" onPress={() => setAsks('leave')}>
                {t('share.leave.open')}
              </Button>
            </div>
          </div>
        ) : (
          <FirstShare point={point} relay={relay} onRelay={onRelay} />
        )}
      </Dialog>
      {asks !== null && asks !== 'stop' && asks !== 'leave' && asks !== 'keep' && (
        <ResetQuestion
          remove={asks === 'reset' ? null : asks}
          isSeries={room?.invite.series !== undefined}
          onClose={close}
        />
      )}
      {asks === 'stop' && <StopQuestion isSeries={room?.invite.series !== undefined} onClose={close} />}
      {asks === 'keep' && <KeepQuestion onClose={close} />}
      {asks === 'leave' && <LeaveQuestion isSeries={room?.invite.series !== undefined} onClose={close} />}
    </>
  );
}
