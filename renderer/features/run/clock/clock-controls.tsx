import { Coffee, Download, Pause, Play, Send, Square, StepForward } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import { isMeetingOver } from '../../../../shared/domain/run/meeting-over.ts';
import { endUnit } from '../../../../shared/domain/run/run-unit.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useReadableItem } from '../../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { canBreak } from '../../../session/meeting/run/break-now.ts';
import { runnerWords } from '../../../session/meeting/run/use-runners.ts';
import { useTick } from '../../../session/meeting/run/use-tick.ts';
import button from '../../../ui/controls/button.module.css';
import { Button } from '../../../ui/controls/button.tsx';
import { cx } from '../../../ui/cx.ts';
import { Ellipsis } from '../../../ui/display/dots-icons.tsx';
import { Kbd } from '../../../ui/keyboard/kbd.tsx';
import { MenuButton } from '../../../ui/overlays/menu.tsx';
import { useRunCommands } from '../controls/use-run-commands.ts';
import { useRun } from '../run-context.tsx';
import styles from './clock.module.css';
import { Offers } from './offers.tsx';
import { type BackupStep, useBackupStep } from './use-backup-step.ts';

/** The controls: the largest names what it will do, the rarer ones are in the menu. */
export function ClockControls({ isInDrawer }: { readonly isInDrawer: boolean }) {
  const { state, days, live, limit, next, readOnly, runners, controls } = useRun();
  const acts = useRunCommands();
  const title = useNextTitle();
  const backup = useBackupStep();
  const paused = state.phase === 'paused';
  const isTimed = limit !== null;
  if (!runners.includesMe) return <AttendeeControls />;
  return (
    <div className={styles.controls}>
      {backup?.isFirst && <BackupPress step={backup} />}
      {backup?.isFirst && <p className={styles.runners}>{t('run.backup.why')}</p>}
      <NextPress isSecond={backup?.isFirst === true} />
      {backup?.isFirst === false && <BackupPress step={backup} />}
      {!isInDrawer && <Offers className={styles.offers} />}
      {isMeetingOver(days, state) && next && (
        <Button
          variant="quiet"
          isDisabled={readOnly}
          className={styles.wide}
          icon={<Play />}
          onPress={controls.next}
        >
          <span className={styles.mainName}>{t('run.startNamed', { title })}</span>
        </Button>
      )}
      {state.item !== null && (
        <Button
          isDisabled={readOnly}
          icon={paused ? <Play /> : <Pause />}
          className={isTimed ? undefined : styles.wide}
          onPress={controls.pauseOrResume}
        >
          {paused ? t('run.resume') : t('run.pause')}
        </Button>
      )}
      {isTimed && (
        <>
          <Button
            isDisabled={readOnly}
            aria-label={t('run.minutes', { count: '+1' })}
            onPress={() => controls.extend(1)}
          >
            +1
          </Button>
          <Button isDisabled={readOnly} onPress={() => controls.extend(5)}>
            {t('run.minutes', { count: '+5' })}
          </Button>
        </>
      )}
      {(state.phase !== 'before' || acts.some(({ id }) => id === 'run-history')) && (
        <MenuButton
          label={t('run.moreControls')}
          icon={<Ellipsis />}
          variant="secondary"
          isDisabled={readOnly}
          items={acts.map(({ id, label, keys, run }) => ({
            id,
            label,
            shortcut: keys,
            onAction: () => run(),
          }))}
        />
      )}
      {canBreak({ live }) && (
        <Button isDisabled={readOnly} icon={<Coffee />} className={styles.whole} onPress={controls.breakNow}>
          {t('run.breakNow')}
        </Button>
      )}
    </div>
  );
}

function useNextTitle(): string {
  const { next, titleOf } = useRun();
  const item = useReadableItem(next?.item);
  return item ? titleOf(item) : '';
}

/** An attendee sees who runs the meeting, and can take over. Before the start, starting it is the way to do so. */
function AttendeeControls(): ReactNode {
  const { state, days, readOnly, runners, ask } = useRun();
  const isBefore = state.phase === 'before';
  return (
    <div className={styles.controls}>
      {(isBefore || isMeetingOver(days, state)) && <MainPress />}
      {!isBefore && (
        <div className={styles.runners}>
          <p>{runnerWords(runners)}</p>
          {!readOnly && (
            <Button variant="quiet" size="sm" onPress={() => ask('take-over')}>
              {t('run.takeOver.open')}
            </Button>
          )}
        </div>
      )}
    </div>
  );
}

/** The one button that a narrow window has room for. */
export function MainPress({ short = false }: { readonly short?: boolean }): ReactNode {
  const backup = useBackupStep();
  return backup?.isFirst ? <BackupPress step={backup} short={short} /> : <NextPress short={short} />;
}

function BackupPress({ step, short }: { readonly step: BackupStep; readonly short?: boolean }): ReactNode {
  return (
    <Button
      variant={step.isFirst ? 'primary' : 'secondary'}
      size={step.isFirst && !short ? 'lg' : 'md'}
      icon={<Download />}
      className={short ? styles.short : styles.main}
      isPending={step.isPending}
      onPress={() => void step.save()}
    >
      <span className={styles.mainName}>{t('run.backup.save')}</span>
    </Button>
  );
}

/** Start, Next, End or Send minutes: whatever moves the meeting on from here. */
function NextPress(props: { readonly short?: boolean; readonly isSecond?: boolean }) {
  const { state, days, zone, next, startsMidway, readOnly, runners, controls } = useRun();
  const { id } = useOpenMeeting();
  const title = useNextTitle();
  const leads = runners.includesMe;
  const today = useTick((now) => wallTime(now, zone).date);
  if (isMeetingOver(days, state)) {
    const look = leads && !props.isSecond && cx(button.primary, !props.short && button.lg);
    return (
      <Link href={`/m/${id}/publish/send`} className={cx(button.button, look, !props.short && styles.main)}>
        <Send />
        <span>{t('run.send')}</span>
      </Link>
    );
  }
  const isLive = state.item !== null;
  if (!isLive && !next) return null;
  const [icon, verb] = !isLive
    ? ([<Play key="start" />, t('run.start')] as const)
    : next
      ? ([<StepForward key="next" />, t('run.next')] as const)
      : ([<Square key="end" />, t('run.endShort')] as const);
  const yieldsToResume = props.short && state.phase === 'paused';
  const isEarly = state.phase === 'ended' && next !== null && !next.day.undated && next.day.date > today;
  const named = next
    ? t(isLive ? 'run.nextNamed' : startsMidway ? 'run.startWith' : 'run.startNamed', { title })
    : t('run.end', { unit: endUnit(days, state, zone) });
  return (
    <Button
      variant={!leads ? 'quiet' : yieldsToResume || isEarly || props.isSecond ? 'secondary' : 'primary'}
      size={props.short || !leads ? 'md' : 'lg'}
      isDisabled={readOnly}
      icon={icon}
      {...(props.short && { 'aria-label': named })}
      className={props.short ? styles.short : styles.main}
      onPress={controls.next}
    >
      <span className={styles.mainName}>{props.short && !startsMidway ? verb : named}</span>
      {!props.short && leads && <Kbd keys="Ctrl ↵" inherit />}
    </Button>
  );
}
