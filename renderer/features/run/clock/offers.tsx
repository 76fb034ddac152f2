// The presses that stand beside Next or End when their time has come.

import { type ReactNode, useMemo } from 'react';
import { wasAddedDuring } from '../../../../shared/domain/plan/unplanned.ts';
import { interruptedItem, skippedItems } from '../../../../shared/domain/run/left-for-later.ts';
import { turnsToCome } from '../../../../shared/domain/run/next-item.ts';
import { gapBefore } from '../../../../shared/domain/run/off-plan.ts';
import { isDayEnd, type RunItem, runOrder } from '../../../../shared/domain/run/run-order.ts';
import { endUnit } from '../../../../shared/domain/run/run-unit.ts';
import { runningDay } from '../../../../shared/domain/run/running-day.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { hasMinutes } from '../../../session/meeting/run/has-minutes.ts';
import { editTimes } from '../../../session/meeting/run/timer-memory.ts';
import { useProjectionTime } from '../../../session/meeting/run/use-projection.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { isSecondClick } from '../../../ui/controls/second-click.ts';
import { useAnnouncement } from '../../../ui/overlays/live-region.tsx';
import { useRun } from '../run-context.tsx';
import styles from './clock.module.css';

interface Offer {
  readonly id: string;
  readonly label: string;
  readonly act: () => void;
}

/** Further skipped items are offered as these are taken up. */
const MAX_OFFERS = 3;

export function Offers(props: { readonly className: string | undefined }): ReactNode {
  const offers = useOffers();
  const [first] = offers;
  useAnnouncement(first !== undefined && t('run.spokenOffer', { text: '', action: first.label }).trim());
  if (!first) return null;
  return (
    <div className={props.className}>
      {offers.map(({ id, label, act }) => (
        <Button key={id} onPress={() => isSecondClick() || act()}>
          <span className={styles.mainName} title={label}>
            {label}
          </span>
        </Button>
      ))}
    </div>
  );
}

function useOffers(): readonly Offer[] {
  const { state, days, zone, live, next, canControl, controls, titleOf } = useRun();
  const open = useOpenMeeting();
  const now = useProjectionTime();
  return useMemo(() => {
    if (!canControl || state.item === null) return [];
    const meeting = open.meeting.getState();
    const offer = (key: 'run.resumeNamed' | 'run.takeUp' | 'run.moveOnTo', { item }: RunItem): Offer => ({
      id: item.id,
      label: t(key, { title: titleOf(item) }),
      act: () => controls.start(item.id),
    });
    const isLeftRunning =
      next && gapBefore({ type: 'end' }, meeting, zone, now, editTimes(open.id).read() ?? []);
    const interrupted =
      live && interruptedItem(live, state, wasAddedDuring(live.day, state.stays, meeting)(live.item));
    // Next returns to the item that the break interrupted, which the chair may be done with.
    const following =
      live &&
      next?.item.id === state.interrupted &&
      turnsToCome(runOrder([live.day]), live, state).filter((turn) => !isDayEnd(turn))[1];
    const day = next ? undefined : runningDay(days, state, zone);
    const skipped = day
      ? skippedItems(day, state, {
          hasMinutes: (id) => hasMinutes(open.doc, id),
          isAdded: wasAddedDuring(day, state.stays, meeting),
        })
      : [];
    return [
      ...(isLeftRunning
        ? [{ id: 'end', label: t('run.end', { unit: endUnit(days, state, zone) }), act: controls.endDay }]
        : []),
      ...(interrupted ? [offer('run.resumeNamed', interrupted)] : []),
      ...(following ? [offer('run.moveOnTo', following)] : []),
      ...skipped.map((each) => offer('run.takeUp', each)),
    ].slice(0, MAX_OFFERS);
  }, [open, state, days, zone, live, next, canControl, controls, titleOf, now]);
}
