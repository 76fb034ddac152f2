import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../shared/i18n/translate.ts';
import { roleOf } from '../../../../shared/invite/invite.ts';
import { isOnlyLocal } from '../../../platform/invite-address.ts';
import { coversInvite } from '../../../session/access/stored-changes.ts';
import { isSameRoom } from '../../../session/access/with-invite.ts';
import { linkedMeetings } from '../../../session/closed/ask-first.ts';
import { isOwner } from '../../../session/library/rooms/room-memory.ts';
import { useSetting } from '../../../session/library/use-setting.ts';
import { useMeeting, useOpenMeeting, useSync } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { NameField } from '../../../ui/controls/name-field.tsx';
import { useDraft } from '../../../ui/editing/use-draft.ts';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { MenuButton } from '../../../ui/overlays/menu.tsx';
import { Unanswered } from '../closed/unanswered.tsx';
import { type AccessAsk, AccessQuestion, ResetQuestion } from '../members/access-question.tsx';
import { ownerKey } from '../members/access-words.ts';
import { MemberList } from '../members/member-list.tsx';
import { KeepQuestion, LeaveQuestion, StopQuestion } from '../members/room-questions.tsx';
import { usePeopleWithAccess } from '../members/use-people-with-access.ts';
import type { RelayPreference } from '../network/connect-ways.tsx';
import { useOwnServer } from '../network/use-own-server.ts';
import { NetworkDetails, OtherDevices } from '../network/ways-part.tsx';
import { FirstShare } from './first-share.tsx';
import { InvitePart } from './invite-part.tsx';
import styles from './share-dialog.module.css';
import { useLinkChoice } from './use-link-choice.ts';
import { useSeriesChoice } from './use-series-choice.ts';

export interface ShareDialogProps extends RelayPreference {
  /** It was opened on the page of a series, and offers nothing of the open meeting alone. */
  readonly isForSeries?: boolean;
  readonly onName: (name: string) => void;
  readonly onErase: () => void;
  readonly onClose: () => void;
}

/** No link is made or shown until somebody has said who may read each marked item that it can cover. */
export function ShareDialog(props: ShareDialogProps): ReactNode {
  const [services, open] = [useServices(), useOpenMeeting()];
  const meetings = async () => (await linkedMeetings(services, open.id)).all;
  return (
    <Unanswered meetings={meetings} open={open} onClose={props.onClose} onMovedOn={props.onClose}>
      <Sharing {...props} />
    </Unanswered>
  );
}

function Sharing(props: ShareDialogProps) {
  const room = useStore(useSync().room, ({ room }) => room);
  const hint = useStore(useSync().status, ({ hint }) => hint);
  const point = useOwnServer();
  const series = useSeriesChoice(room, props.isForSeries);
  const choice = useLinkChoice(room, series);
  const isMeeting = useMeeting(({ meta }) => !meta.kind) && !props.isForSeries;
  const [asks, setAsks] = useState<AccessAsk | 'reset' | 'stop' | 'leave' | 'keep' | null>(null);
  const close = () => setAsks(null);
  const people = usePeopleWithAccess(room);
  const [changes] = useSetting('secret:access-changes');
  const isUnfinished = changes.some((change) => room && coversInvite(change, room.invite));
  const [personal] = useSetting('secret:personal');
  const isSeries = room?.invite.series !== undefined;
  const question = { scope: isSeries ? 'series' : 'meeting', isUnfinished, onClose: close } as const;
  const { relay, onRelay, onClose } = props;
  const needsWay = room !== null && isOnlyLocal(room.invite) && roleOf(room.invite) === 'edit';
  const [first, setFirst] = useState(room?.invite);
  if (room && !first) setFirst(room.invite);
  const heirs = room?.invite.owner ? people.filter(({ isGuest }) => !isGuest) : [];
  const wasShared = useRef(room !== null);
  const hasLeft = room === null && wasShared.current;
  useEffect(() => {
    if (room) wasShared.current = true;
    // Left, here or in another window: sharing anew is for another press.
    else if (wasShared.current) onClose();
  }, [room, onClose]);
  if (hasLeft) return null;
  const ending = (way: 'reset' | 'stop' | 'leave') => (
    <Button size="sm" isDisabled={isUnfinished} onPress={() => setAsks(way)}>
      {t(`share.${way}.open`)}
    </Button>
  );
  return (
    <>
      <Dialog title={t(isMeeting ? 'share.title' : 'share.series.title')} size="md" onClose={props.onClose}>
        <div className={styles.name}>
          <NamePart onName={props.onName} />
        </div>
        {room?.ended ? (
          <div className={styles.sections}>
            <p>
              {t(
                room.ended === 'removed' && personal?.isShutOut
                  ? 'share.devices.shutOut'
                  : `share.ended.${room.ended}`,
              )}{' '}
              {t('share.ended.keepHint')}
            </p>
            <div>
              <Button onPress={() => setAsks('keep')}>{t('share.ended.keep')}</Button>
            </div>
          </div>
        ) : room ? (
          <div className={styles.sections}>
            {hint === 'wrong-token' && <p role="status">{t('share.hint.wrong-token.title')}</p>}
            {isUnfinished ? (
              <p role="status">{t('share.change.unfinished')}</p>
            ) : (
              <InvitePart
                room={room}
                own={point.own}
                series={series}
                choice={choice}
                isRenewed={first !== undefined && !isSameRoom(first, room.invite)}
                onErase={props.onErase}
              />
            )}
            {needsWay && <OtherDevices room={room} relay={relay} onRelay={onRelay} />}
            <MemberList room={room} people={people} onAsk={isOwner(room) && !isUnfinished ? setAsks : null} />
            {!needsWay && <NetworkDetails room={room} />}
            {isOwner(room) ? (
              <details className={styles.disclosure} open={people.length > 0}>
                <summary>{t('share.manage')}</summary>
                <div className={styles.acts}>
                  {heirs.length > 0 && (
                    <MenuButton
                      label={t('share.handOver')}
                      size="sm"
                      isDisabled={isUnfinished}
                      items={heirs.map((person) => ({
                        label: person.label,
                        onAction: () => setAsks({ to: 'owner', person }),
                      }))}
                    />
                  )}
                  {ending('reset')}
                  {isMeeting && ending('stop')}
                  {ending('leave')}
                </div>
              </details>
            ) : (
              <div>{ending('leave')}</div>
            )}
          </div>
        ) : (
          <FirstShare point={point} relay={relay} onRelay={onRelay} />
        )}
      </Dialog>
      {asks === 'reset' && <ResetQuestion {...question} />}
      {room && asks !== null && typeof asks === 'object' && (
        <AccessQuestion {...asks} {...question} room={room} people={people} />
      )}
      {asks === 'stop' && (
        <StopQuestion
          isSeries={isSeries}
          isUnfinished={isUnfinished}
          wasHandedOver={room?.wasHandedOver === true}
          onClose={close}
        />
      )}
      {asks === 'keep' && <KeepQuestion onClose={close} />}
      {asks === 'leave' && (
        <LeaveQuestion
          isSeries={isSeries}
          invite={room && people.length > 0 ? room.invite : null}
          isNeeded={room?.self === (room && ownerKey(room)) && people.length > 0}
          onClose={close}
        />
      )}
    </>
  );
}

/**
 * Who shares without a name is asked for it, and not held up: until then others see "Somebody".
 * Stays until the dialog closes, so that a name can be put right.
 */
function NamePart({ onName }: { readonly onName: (name: string) => void }) {
  const { me } = useServices();
  const [isAsked] = useState(me.name === '');
  const [name, setName] = useState('');
  const draft = useDraft({
    value: me.name,
    autosave: true,
    onCommit: (given) => given !== '' && onName(given),
  });
  if (!isAsked) return null;
  return (
    <NameField
      value={name}
      description={
        name.trim() === '' ? t('share.nameHint', { name: t('common.somebody') }) : t('common.yourNameHint')
      }
      onChange={(text) => {
        setName(text);
        draft.type(text);
      }}
      autoFocus
      onBlur={draft.commit}
      onKeyDown={(event) => {
        if (event.key === 'Enter') draft.commit();
      }}
    />
  );
}
