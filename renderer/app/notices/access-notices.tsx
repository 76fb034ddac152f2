// What Home says about access: changes that would otherwise go unnoticed, and the offer of a recovery code.

import type { ReactNode } from 'react';
import { useLocation } from 'wouter';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { shownName } from '../../../shared/i18n/display-names.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { hasUndelivered } from '../../session/access/undelivered.ts';
import { updateMemory } from '../../session/library/rooms/shared-meetings.ts';
import { useSharingStates } from '../../session/library/rooms/use-sharing-states.ts';
import { useSetting } from '../../session/library/use-setting.ts';
import type { MeetingSummary } from '../../session/series/series-list.ts';
import { type Services, useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { DEVICES } from '../routes/paths.ts';
import { recoveryOffer } from './recovery-offer.ts';

export function AccessNotices({ all }: { readonly all: readonly MeetingSummary[] }): ReactNode {
  const { library, host } = useServices();
  const { settings } = library;
  const memoryOf = useSharingStates();
  const [changes] = useSetting('secret:access-changes');
  const [replacements] = useSetting('secret:replacements');
  const [personal, isKnown] = useSetting('secret:personal');
  const [isOfferClosed, isOfferKnown] = useSetting('personal.offerClosed');
  const byName = (): Map<string, MeetingId[]> => new Map();
  const affected = { lostSeries: byName(), isSplit: byName(), newRole: byName() };
  const kept = all.filter(({ deletedAt }) => deletedAt === null);
  const offer = recoveryOffer(kept, memoryOf, host.kind === 'browser');
  for (const { id, series, title } of kept) {
    const { room } = memoryOf(id);
    const name = series || title;
    const add = (to: Map<string, MeetingId[]>): unknown => to.set(name, [...(to.get(name) ?? []), id]);
    if (room?.newRole && !personal?.isShutOut) add(affected.newRole);
    if (!room || room.ended) continue;
    if (room.lostSeries && !room.invite.series) add(affected.lostSeries);
    if (room.isSplit) add(affected.isSplit);
  }
  const markTold = (id: string): Promise<unknown> =>
    settings.update('secret:replacements', (before) =>
      before.map((each) => (each.id === id ? { ...each, names: [] } : each)),
    );
  const undelivered = (ids: readonly MeetingId[]): ReactNode =>
    hasUndelivered(all, ids, memoryOf) && ` ${t('app.readOnly.undelivered')}`;
  const named = (title: string): string => title || t('common.untitledMeeting');
  return (
    <>
      {changes.map(({ invite }) => (
        <Notice key={invite.meeting}>
          <strong>{named(invite.title)}</strong> {t('share.change.unfinished')}
        </Notice>
      ))}
      {replacements.map(
        ({ id, title, names }) =>
          names.length > 0 && (
            <Notice key={id} onClose={() => markTold(id)}>
              {t('share.devices.othersLoss', {
                names: formatList([...new Set(names.map(shownName))]),
                title: named(title),
              })}
            </Notice>
          ),
      )}
      {[...affected.lostSeries].map(([name, ids]) => (
        <Notice key={name} onClose={() => forget(library, 'lostSeries', ids)}>
          {t('share.lostSeries', { name: named(name) })}
          {!affected.newRole.has(name) && undelivered(ids)}
        </Notice>
      ))}
      {[...affected.isSplit].map(([name, ids]) => (
        <Notice key={name} onClose={() => forget(library, 'isSplit', ids)}>
          {t('share.split', { name: named(name) })}
        </Notice>
      ))}
      {[...affected.newRole].map(([name, ids]) => (
        <Notice key={name} isCalm onClose={() => forget(library, 'newRole', ids)}>
          {t('share.newRole', { name: named(name), role: (ids[0] && memoryOf(ids[0]).room?.newRole) ?? '' })}
          {undelivered(ids)}
        </Notice>
      ))}
      {(personal?.isShutOut || personal?.hasNewCode) && (
        <Notice leadsToDevices>
          {t(personal.isShutOut ? 'share.devices.shutOut' : 'share.devices.recovery.changed')}
        </Notice>
      )}
      {offer && isKnown && !personal && isOfferKnown && !isOfferClosed && (
        <Notice isCalm leadsToDevices onClose={() => settings.put('personal.offerClosed', true)}>
          {t(`share.devices.recovery.${offer}`)}
        </Notice>
      )}
    </>
  );
}

function forget(
  library: Services['library'],
  fact: 'lostSeries' | 'isSplit' | 'newRole',
  ids: readonly MeetingId[],
): Promise<unknown> {
  return library.together(() =>
    Promise.all(
      ids.map((id) =>
        updateMemory(library, id, ({ room }) => ({ room: room && { ...room, [fact]: undefined } })),
      ),
    ),
  );
}

/**
 * Tells a promoted user so on the series page, since links in emails bypass Home. That page itself reports a lost right to
 * edit.
 */
export function PromotionNotice(props: {
  readonly series: string;
  readonly all: readonly MeetingSummary[];
}): ReactNode {
  const { library } = useServices();
  const memoryOf = useSharingStates();
  const told = props.all.filter(
    ({ id, seriesId, deletedAt }) =>
      seriesId === props.series && deletedAt === null && memoryOf(id).room?.newRole,
  );
  const [first] = told;
  const role = first && memoryOf(first.id).room?.newRole;
  if (!first || (role !== 'owner' && role !== 'edit')) return null;
  const ids = told.map(({ id }) => id);
  return (
    <Notice isCalm onClose={() => forget(library, 'newRole', ids)}>
      {t('share.newRole', { name: first.series || first.title || t('common.untitledMeeting'), role })}
    </Notice>
  );
}

/** For an empty Home, which would look as if adding or recovering the device had failed. */
export function useArrivalNotice(): ReactNode {
  const [personal] = useSetting('secret:personal');
  return (
    personal &&
    !personal.isShutOut &&
    !personal.isStored && <Notice isCalm>{t('share.devices.arriving')}</Notice>
  );
}

function Notice(props: {
  readonly isCalm?: boolean;
  readonly leadsToDevices?: boolean;
  readonly onClose?: () => Promise<unknown>;
  readonly children: ReactNode;
}): ReactNode {
  const [, go] = useLocation();
  const { onClose } = props;
  return (
    <Strip
      tone={props.isCalm ? 'neutral' : 'warn'}
      role="status"
      boxed
      actions={
        <>
          {props.leadsToDevices && (
            <Button size="sm" onPress={() => go(DEVICES)}>
              {t('share.devices.title')}
            </Button>
          )}
          {onClose && (
            <Button size="sm" variant="quiet" onPress={() => void onClose().catch(console.error)}>
              {t('common.close')}
            </Button>
          )}
        </>
      }
    >
      {props.children}
    </Strip>
  );
}
