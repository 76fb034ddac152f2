// After End day: the items that were not reached, and one press that moves them to the next day.

import { type ReactNode, useState } from 'react';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import { leftOver } from '../../../../shared/domain/run/left-over.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import { requestCaret } from '../../../editor/open-minutes.ts';
import { plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { moveLeftOver } from '../../../session/meeting/run/change-day.ts';
import { hasMinutes } from '../../../session/meeting/run/has-minutes.ts';
import { useTick } from '../../../session/meeting/run/use-tick.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { Notice } from '../../../ui/notices/notice.tsx';
import { useAnnouncement } from '../../../ui/overlays/live-region.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import { useRun } from '../run-context.tsx';
import styles from './pace.module.css';

interface Props {
  /** A narrow window has no room for it beside the timer. */
  readonly asNotice?: boolean;
}

export function LeftOver(props: Props): ReactNode {
  const { state, days, canControl } = useRun();
  return canControl && state.phase === 'ended' && days.length > 1 && <Offer {...props} />;
}

function Offer({ asNotice }: Props): ReactNode {
  const { state, days, zone, times, titleOf } = useRun();
  const open = useOpenMeeting();
  const services = useServices();
  const tell = useUndoToast(open.undo);
  const [isDismissed, setDismissed] = useState(false);
  const today = useTick((now) => wallTime(now, zone).date);
  const find = (): ReturnType<typeof leftOver> =>
    leftOver(days, state, zone, today, ({ id }) => hasMinutes(open.doc, id));
  const left = find();
  const words = left && t('run.leftOver.text', { titles: formatList(left.items.map(titleOf)) });
  const date = left ? plannedDay(times, left.to).date('short') : '';
  useAnnouncement(words && t('run.spokenOffer', { text: words, action: t('run.leftOver.move', { date }) }));
  if (!left || (asNotice && isDismissed)) return null;

  const move = (): void => {
    // A colleague's notes may have arrived since this was rendered.
    const items = find()?.items.map(({ id }) => id) ?? [];
    requestCaret('press');
    if (items.length === 0) {
      tell(t('run.leftOver.hasNotes'), { step: null });
      return;
    }
    moveLeftOver(open, services, { items, from: left.from.id, to: left.to.id });
    tell(t('run.leftOver.moved', { count: items.length, date }));
  };
  const action = (
    <Button size="sm" onPress={move}>
      {t('run.leftOver.move', { date })}
    </Button>
  );
  if (!asNotice)
    return (
      <section aria-label={t('run.leftOver.title')} className={styles.pace}>
        <p>{words}</p>
        {action}
      </section>
    );
  const dismiss = (
    <Button size="sm" variant="quiet" onPress={() => setDismissed(true)}>
      {t('history.deletion.dismiss')}
    </Button>
  );
  return (
    <Notice kind="left-over" label={t('run.leftOver.title')}>
      <Strip
        actions={
          <>
            {action}
            {dismiss}
          </>
        }
      >
        {words}
      </Strip>
    </Notice>
  );
}
