// The item, the timer and Next in one bar, for windows too narrow for the right column.

import { ListTree, PanelRight, Pause, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useReadableItem } from '../../../session/meeting/closed/use-closed.ts';
import { isOver } from '../../../session/meeting/run/moment-words.ts';
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { KEYS } from '../../../ui/keyboard/shortcuts.ts';
import { useRun } from '../run-context.tsx';
import type { Columns } from '../use-columns.ts';
import { MainPress } from './clock-controls.tsx';
import { ClockLine } from './clock-face.tsx';
import { EndedQuestions } from './ended-questions.tsx';
import { LeftOver } from './left-over.tsx';
import { Offers } from './offers.tsx';
import { Pace } from './pace.tsx';
import styles from './run-bar.module.css';

export function RunBar({ columns }: { readonly columns: Columns }): ReactNode {
  const run = useRun();
  const { state, days, next, shown, titleOf } = run;
  const leads = run.runners.includesMe;
  const timed = isOver(run) ? shown : state.item === null ? next : findItem(days, state.item);
  // The title says where typing goes. The timer's item is named below it if it is another.
  const named = shown ?? timed;
  const readable = useReadableItem(named?.item);
  const title = readable ? titleOf(readable) : null;
  const timing = timed && timed.item.id !== named?.item.id && t('run.timing', { title: titleOf(timed.item) });
  return (
    <section aria-label={t('run.clock')} className={styles.bar} data-clock-region>
      {columns.width === 'small' && (
        <IconButton
          label={t('common.agenda')}
          icon={<ListTree size={16} />}
          aria-expanded={columns.rail}
          data-opens="nav"
          onPress={() => columns.toggle('rail')}
        />
      )}
      <div className={styles.now}>
        <span className={styles.title} title={title ?? undefined}>
          {named && named.item.cancelled !== null ? <s>{title}</s> : title}
        </span>
        <ClockLine
          lead={
            timing && (
              <span className={styles.timing} title={timing}>
                {timing}
              </span>
            )
          }
        >
          <Pace only="late" brief />
        </ClockLine>
      </div>
      {leads && state.item !== null && <TimeControls />}
      <Offers className={styles.offers} />
      {leads && <MainPress short />}
      <IconButton
        label={t('run.toggleSidebar')}
        shortcut={KEYS.rightColumn}
        icon={<PanelRight size={16} />}
        aria-expanded={columns.side}
        data-opens="aside"
        onPress={() => columns.toggle('side')}
      />
      {leads && <Pace only="off-plan" />}
      <LeftOver asNotice />
      <EndedQuestions isInBar />
    </section>
  );
}

/** Pause and +5 are hidden where the bar has no room for them, but never Resume. The sidebar has them all. */
function TimeControls(): ReactNode {
  const { state, limit, readOnly, controls } = useRun();
  const isPaused = state.phase === 'paused';
  return (
    <>
      <IconButton
        variant={isPaused ? 'primary' : 'secondary'}
        label={t(isPaused ? 'run.resume' : 'run.pause')}
        shortcut={KEYS.pause}
        icon={isPaused ? <Play size={16} /> : <Pause size={16} />}
        className={isPaused ? undefined : styles.pause}
        isDisabled={readOnly}
        onPress={controls.pauseOrResume}
      />
      {limit !== null && (
        <Button
          aria-label={t('run.minutes', { count: '+5' })}
          className={styles.extend}
          isDisabled={readOnly}
          onPress={() => controls.extend(5)}
        >
          +5
        </Button>
      )}
    </>
  );
}
