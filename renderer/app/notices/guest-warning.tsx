// Tells whoever runs the meeting which guests can read a confidential item: as a question before it is started, and as a notice
// where nothing was pressed here, as when the running item is marked or a guest joins during it.

import { type ReactNode, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { distinctName } from '../../../shared/domain/people/namesakes.ts';
import { confidentialItems } from '../../../shared/domain/plan/confidential.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { useSeriesMembers } from '../../session/access/use-series-members.ts';
import { registerStoreOf } from '../../session/library/register-store.ts';
import { isOwner } from '../../session/library/rooms/room-memory.ts';
import { itemTitle } from '../../session/meeting/agenda/item-title.ts';
import { useLocked, useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { guestStateOf, guestsWithAccess } from '../../session/meeting/people/guests.ts';
import { useClaims } from '../../session/meeting/people/use-claims.ts';
import { useRunners } from '../../session/meeting/run/use-runners.ts';
import { useServices } from '../../session/services.tsx';
import type { Room } from '../../session/sync-types.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import styles from './guest-warning.module.css';

interface GuestWarningProps {
  /** The item on screen in Run. Minutes are also written without the timer. */
  readonly shown: ItemId | null;
  readonly onShare: () => void;
}

export function GuestWarning(props: GuestWarningProps): ReactNode {
  const { room } = useStore(useOpenMeeting().sync.room);
  const mayHaveGuests = useMeeting(
    ({ meta, people }) => Boolean(meta.seriesId) || people.some(({ kind }) => kind === 'guest'),
  );
  return room && mayHaveGuests && <Warning {...props} room={room} />;
}

function Warning({ shown, onShare, room }: GuestWarningProps & { readonly room: Room }): ReactNode {
  const [open, services] = [useOpenMeeting(), useServices()];
  const store = guestStateOf(open);
  const accepted = useStore(store, (state) => state.accepted);
  const pending = useStore(store, (state) => state.pending);
  const seriesMembers = useSeriesMembers(room.invite.series);
  useEffect(() => store.setState({ seriesMembers }), [store, seriesMembers]);
  const [days, run] = [useMeeting(({ days }) => days), useMeeting(({ run }) => run)];
  const people = useMeeting(({ people }) => people);
  const live = useMemo(() => deriveRun(run).item, [run]);
  const confidential = useMemo(() => confidentialItems(days), [days]);
  const item = [live, shown].find((each) => each !== null && confidential.has(each));
  const [{ includesMe }, isLocked] = [useRunners(), useLocked()];
  // A guest is known by their claim, which may arrive after their membership.
  useClaims();
  const about = pending?.item ?? item;
  // The other meetings of the series may say who is a guest.
  useStore(registerStoreOf(services.library), ({ all }) => about && all);
  const guests = about ? guestsWithAccess(open, services, seriesMembers) : [];

  // Once the meeting has moved, a waiting press is out of date. After a public item, the guests are named again.
  useEffect(() => {
    const isClosed = live !== null && confidentialItems(open.meeting.getState().days).has(live);
    if (!isClosed) store.setState({ accepted: [] });
    return () => store.setState({ pending: null });
  }, [open, store, live]);
  const isMoot = pending !== null && (guests.length === 0 || !confidential.has(pending.item));
  useEffect(() => {
    if (isMoot) store.setState({ pending: null });
  }, [store, isMoot]);

  if (!about || isMoot || guests.every(({ id }) => accepted.includes(id))) return null;
  const named = (some: typeof guests) => ({
    names: formatList(some.map((guest) => distinctName(people, guest))),
    count: some.length,
  });
  const inSeries = guests.filter(({ hasSeries }) => hasSeries);
  const who = [
    t('people.guests.canRead', { ...named(guests), title: itemTitle(days, about) ?? '' }),
    ...(inSeries.length > 0 ? [t('people.guests.hasSeries', named(inSeries))] : []),
  ].join(' ');
  const how = t(isOwner(room) ? 'people.guests.remove' : 'people.guests.askOwner');
  const close = (): void => store.setState({ pending: null });
  const accept = (): void => {
    store.setState({ accepted: guests.map(({ id }) => id), pending: null });
    pending?.proceed();
  };
  const share = (): void => {
    close();
    onShare();
  };
  if (pending)
    return (
      <Dialog
        title={t('people.guests.title', { count: guests.length })}
        role="alertdialog"
        size="sm"
        onClose={close}
        footer={<Button onPress={share}>{t('people.guests.share')}</Button>}
        action={{ label: t('people.guests.start'), onPress: accept }}
      >
        <div className={styles.text}>
          <p>{who}</p>
          <p>
            {how} {t('people.guests.keeps')}
          </p>
        </div>
      </Dialog>
    );
  if (!includesMe || isLocked) return null;
  return (
    <Notice kind="guests">
      <Strip
        tone="warn"
        role="status"
        actions={
          <>
            <Button size="sm" onPress={share}>
              {t('people.guests.share')}
            </Button>
            <Button size="sm" variant="quiet" preventFocusOnPress onPress={accept}>
              {t('people.guests.dismiss')}
            </Button>
          </>
        }
      >
        {who} {how}
      </Strip>
    </Notice>
  );
}
