// The one warning about the day's pace, with what can be done about it. Shows nothing while all is well.

import type { ReactNode } from 'react';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import { type PaceWarning, paceWarning } from '../../../../shared/domain/run/pace-warning.ts';
import type { RunItem } from '../../../../shared/domain/run/run-order.ts';
import { MINUTE } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { lateEndWords } from '../../../session/meeting/run/moment-words.ts';
import { minutesWord } from '../../../session/meeting/run/pace-words.ts';
import { useProjection, useProjectionTime } from '../../../session/meeting/run/use-projection.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { Notice } from '../../../ui/notices/notice.tsx';
import { useAnnouncement } from '../../../ui/overlays/live-region.tsx';
import { useTitles } from '../people/use-titles.ts';
import { useRun } from '../run-context.tsx';
import styles from './pace.module.css';

interface Props {
  /** In a narrow window a delay is in the bar and the sidebar, and a start off the plan is a notice. */
  readonly only?: PaceWarning['kind'] | undefined;
  /** A delay in a few words, without its button. */
  readonly brief?: boolean;
}

export function Pace(props: Props): ReactNode {
  const { live } = useRun();
  return live && <PaceOf {...props} live={live} />;
}

function PaceOf(props: Props & { readonly live: RunItem }): ReactNode {
  const { day } = props.live;
  const run = useRun();
  const { state, plans, zone, times, canControl, controls, ask } = run;
  const [now, projection, plan] = [useProjectionTime(), useProjection(run, day), plans.get(day.id)];
  const warning = plan && paceWarning({ day, plan, run: state, zone, now }, projection);
  const missed = warning?.kind === 'late' && props.only !== 'off-plan' ? warning.missed : null;
  const titleOf = useTitles();
  const due =
    missed &&
    t('run.pace.due', {
      title: titleOf(missed.item) ?? '',
      time: times.time(missed.at),
      past: missed.hasPassed,
    });
  // In a narrow window the bar announces it, and the sidebar only repeats it.
  useAnnouncement((props.brief || !props.only) && due);
  const words =
    warning?.kind === 'off-plan' &&
    t(wallTime(now, zone).date === day.date ? 'run.pace.offPlan' : 'run.pace.offPlanOtherDate', {
      duration: minutesWord(warning.minutes * MINUTE),
      late: warning.minutes > 0,
    });
  useAnnouncement(
    canControl &&
      props.only !== 'late' &&
      words &&
      t('run.spokenOffer', { text: words, action: t('run.pace.move') }),
  );
  const meta = useMeeting((meeting) => meeting.meta);
  const events = useMeeting((meeting) => meeting.run);
  if (props.only && props.only !== (warning?.kind ?? 'late')) return null;

  if (warning?.kind === 'off-plan') {
    const { minutes } = warning;
    const actions = (
      <>
        <Button size="sm" onPress={() => controls.shift(day.id, minutes)}>
          {t('run.pace.move')}
        </Button>
        <Button size="sm" variant="quiet" onPress={() => controls.shift(day.id, 0)}>
          {t('run.pace.keep')}
        </Button>
      </>
    );
    if (!canControl) return null;
    return props.only ? (
      <Notice kind="off-plan" label={t('run.pace.title')}>
        <Strip actions={actions}>{words}</Strip>
      </Notice>
    ) : (
      <section aria-label={t('run.pace.title')} className={styles.pace}>
        <p>{words}</p>
        {actions}
      </section>
    );
  }
  const ends = lateEndWords(run, { meta, run: events }, projection);
  if (!warning && !ends) return null;
  const behind =
    warning && warning.behind !== null && t('run.pace.behind', { duration: minutesWord(warning.behind) });
  if (props.brief)
    return (
      <>
        {warning && <span className={styles.brief}>{behind || due}</span>}
        {ends && (
          <span className={styles.brief} data-ends>
            {ends}
          </span>
        )}
      </>
    );
  return (
    <section aria-label={t('run.pace.title')} className={styles.pace} data-late>
      {behind && <p>{behind}</p>}
      {due && <p>{due}</p>}
      {ends && <p>{ends}</p>}
      {/* Time that was added on purpose asks for nothing. */}
      {canControl && warning && (
        <Button size="sm" onPress={() => ask('replan')}>
          {t('run.replan.open')}
        </Button>
      )}
    </section>
  );
}
