// How the day is doing: behind or ahead, when to stop for the break, what will not be reached at this pace. Read to the
// minute, so it changes seldom.

import { useEffect } from 'react';
import { hasPlannedLength } from '../../../shared/domain/plan/plan-times.ts';
import type { BreakAhead, DayProjection } from '../../../shared/domain/run/project-day.ts';
import type { RunItem } from '../../../shared/domain/run/run-order.ts';
import { MINUTE } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { clockOf, endWord, type PaceWord, paceWord } from '../../session/meeting/run/pace-words.ts';
import { useProjection } from '../../session/meeting/run/use-projection.ts';
import { useTick } from '../../session/meeting/run/use-tick.ts';
import { Button } from '../../ui/button.tsx';
import { cx } from '../../ui/cx.ts';
import { announce } from '../../ui/live-region.tsx';
import styles from './clock.module.css';
import { useRun } from './run-context.tsx';

export function Pace() {
  const { live } = useRun();
  return live && hasPlannedLength(live.day) ? <PaceOf live={live} /> : null;
}

/** From this many minutes on, it is worth asking who gives the time. */
const LATE = 3;

function PaceOf({ live }: { readonly live: RunItem }) {
  const projection = useProjection(useRun(), live.day);
  const { days, readOnly, ask } = useRun();
  const { behind, stop, blockOver, dayOver, notReached } = projection;
  const isLate = Math.max(stop?.short ?? 0, (dayOver ?? 0) / MINUTE) >= LATE;
  return (
    <section aria-label={t('run.pace.title')} className={styles.paceBox}>
      <dl className={styles.pace}>
        <Row name={t('run.pace.running')} word={paceWord(behind)} />
        {stop && live.item.kind !== 'break' ? (
          <StopFor stop={stop} />
        ) : (
          blockOver !== null &&
          live.day.blocks.length > 1 && (
            <Row
              name={days.length > 1 ? t('run.pace.blockEnds') : t('run.pace.sectionEnds')}
              word={endWord(blockOver)}
            />
          )
        )}
        {dayOver !== null && (
          <Row
            name={days.length > 1 ? t('run.pace.dayEnds') : t('run.pace.meetingEnds')}
            word={endWord(dayOver)}
          />
        )}
        <Row name={t('run.pace.forecast')} word={reachedWord(projection)} />
      </dl>
      {!readOnly && (isLate || notReached > 0) && (
        <Button size="sm" onPress={() => ask('replan')}>
          {t('run.replan.open')}
        </Button>
      )}
    </section>
  );
}

function Row({ name, word }: { readonly name: string; readonly word: PaceWord }) {
  return (
    <>
      <dt>{name}</dt>
      <dd className={cx(word.tone !== 'neutral' && styles[word.tone])}>{word.text}</dd>
    </>
  );
}

/** From this many minutes before a break on, one is told to come to an end. */
const TELL_BEFORE = 5;

/** A break is a promise to everybody in the room: when to stop for it, and what is missing until then. */
function StopFor({ stop }: { readonly stop: BreakAhead }) {
  const { zone } = useRun();
  const left = useTick((now) => Math.ceil((stop.at - now) / MINUTE));
  const time = clockOf(stop.at, zone);
  const isNear = left > 0 && left <= TELL_BEFORE;
  useEffect(() => {
    if (isNear) announce(t('run.pace.stopForBreak', { time }));
  }, [isNear, time]);
  if (left <= 0) return <Row name={t('run.pace.breakDue')} word={{ text: time, tone: 'over' }} />;
  const near = t('run.pace.inMinutes', { count: left });
  const text = isNear
    ? near
    : stop.short > 1
      ? t('run.pace.short', { count: stop.short })
      : t('run.pace.forBreak');
  return (
    <Row
      name={t('run.pace.stopBy', { time })}
      word={{ text, tone: isNear || stop.short > 1 ? 'over' : 'neutral' }}
    />
  );
}

function reachedWord({ notReached }: DayProjection): PaceWord {
  if (notReached === 0) return { text: t('run.pace.allFit'), tone: 'neutral' };
  return { text: t('run.pace.wontFit', { count: notReached }), tone: 'over' };
}
