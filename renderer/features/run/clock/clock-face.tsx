// The one large thing of the screen: numerals, phase in a word, bar. The numerals tick without React, each of whose commits
// walks through the whole of a focused editor.

import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { type Clock, formatTimer } from '../../../../shared/domain/run/run-clock.ts';
import type { Duration } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useSetting } from '../../../session/library/use-setting.ts';
import { clockBar } from '../../../session/meeting/run/clock-bar.ts';
import type { Counting } from '../../../session/meeting/run/clock-words.ts';
import {
  clockTone,
  countingWord,
  numerals,
  phaseWord,
  timerName,
} from '../../../session/meeting/run/clock-words.ts';
import { isOver, startWord, untilWord } from '../../../session/meeting/run/moment-words.ts';
import { type LiveClock, liveClockAt } from '../../../session/meeting/run/use-clock.ts';
import { useTick, useTicker } from '../../../session/meeting/run/use-tick.ts';
import { useServices } from '../../../session/services.tsx';
import { cx } from '../../../ui/cx.ts';
import { Chip } from '../../../ui/display/chip.tsx';
import { useRun } from '../run-context.tsx';
import styles from './clock.module.css';

/** "1:00:00" still fits the column at full size. */
const MAX_LARGE_DIGITS = 7;

export function ClockFace() {
  const run = useRun();
  const [counting, setCounting] = useCounting();
  const clock = useSlowClock(counting);
  const chip = useChip(clock);
  const tone = clockTone(clock);
  const other = counting === 'remaining' ? 'elapsed' : 'remaining';
  if (isOver(run)) return <Ended className={styles.ended} />;
  return (
    <div className={cx(styles.face, styles[clock.phase])}>
      <div className={styles.faceHead}>
        <span>{countingWord(clock, counting)}</span>
        {chip && <Chip tone={tone}>{chip}</Chip>}
      </div>
      <div role="timer" aria-label={timerName(clock)}>
        <button
          type="button"
          className={cx(styles.big, numerals(clock, counting).length > MAX_LARGE_DIGITS && styles.long)}
          title={t('timer.toggle', { mode: other })}
          onClick={() => setCounting(other)}
        >
          <Numerals counting={counting} />
        </button>
      </div>
      <ClockBar clock={clock} />
      {clock.length !== null && clock.phase !== 'before' && (
        <div className={styles.faceFoot}>
          <LengthWord length={clock.length} />
        </div>
      )}
    </div>
  );
}

/** The length of the live item is changed where it stands. */
function LengthWord({ length }: { readonly length: Duration }) {
  const { readOnly, ask } = useRun();
  const words = t('timer.ofTotal', { time: formatTimer(length) });
  if (readOnly) return <span>{words}</span>;
  return (
    <button
      type="button"
      className={styles.length}
      title={t('run.duration.title')}
      onClick={() => ask('length')}
    >
      {words}
    </button>
  );
}

/** The clock in the bar of a narrow window. The line below it has `lead`, the phase and `children`. */
export function ClockLine({ lead, children }: { readonly lead: ReactNode; readonly children: ReactNode }) {
  const run = useRun();
  const [counting] = useCounting();
  const clock = useSlowClock(counting);
  const phase = useChip(clock);
  if (isOver(run)) return <Ended className={styles.status} />;
  return (
    <>
      <div role="timer" aria-label={timerName(clock)} className={cx(styles.small, styles[clock.phase])}>
        <Numerals counting={counting} aria-hidden />
      </div>
      <div className={styles.status}>
        {lead}
        {phase && <span data-tone={clockTone(clock)}>{phase}</span>}
        {children}
      </div>
      <ClockBar clock={clock} isEdge />
    </>
  );
}

function Numerals({ counting, ...rest }: { readonly counting: Counting; readonly 'aria-hidden'?: boolean }) {
  const [run, ticker] = [useRun(), useTicker()];
  const shown = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    // Written in place: a new node would have the browser look at every `:has()` rule above it.
    const digits = new Text();
    const show = (): void => {
      const words = numerals(liveClockAt(run, ticker.read()), counting);
      if (digits.data === words) return;
      digits.data = words;
      // A browser that translates the page takes the node out.
      if (digits.parentNode !== shown.current) shown.current?.replaceChildren(digits);
    };
    const stop = ticker.subscribe(show);
    show();
    return stop;
  }, [run, ticker, counting]);
  return <span ref={shown} {...rest} />;
}

/** Renders when anything but the numerals looks different: a word, a whole minute, or the bar by half a percent. */
function useSlowClock(counting: Counting): LiveClock {
  const [run, ticker] = [useRun(), useTicker()];
  useTick((now) => {
    const clock = liveClockAt(run, now);
    const { isOver: isOverrun, filled, end } = clockBar(clock);
    const bar = [filled, end].map((percent) => Math.round(2 * (percent ?? 0)));
    return [
      clock.phase,
      clock.paused,
      isOverrun,
      timerName(clock),
      numerals(clock, counting).length,
      bar,
    ].join();
  });
  return liveClockAt(run, ticker.read());
}

function Ended({ className }: { readonly className: string | undefined }) {
  return (
    <div role="timer" aria-label={t('timer.ended')} className={className}>
      {t('timer.ended')}
    </div>
  );
}

function ClockBar({ clock, isEdge }: { readonly clock: Clock; readonly isEdge?: boolean }) {
  const { isOver: isOverrun, filled, marks, end } = clockBar(clock);
  if (clock.length === null) return null;
  return (
    <div
      aria-hidden
      className={cx(
        styles.bar,
        isEdge && styles.edge,
        styles[`bar_${isOverrun ? 'over' : clockTone(clock)}`],
        clock.phase === 'paused' && styles.barPaused,
      )}
    >
      {filled !== null && <i style={{ width: `${filled}%` }} />}
      {marks.map((at) => (
        <b key={at} style={{ left: `${at}%` }} />
      ))}
      {end !== null && <b className={styles.barEnd} style={{ left: `${end}%` }} />}
    </div>
  );
}

function useChip(clock: LiveClock): string | null {
  const run = useRun();
  const waiting = useTick((now) => (clock.phase === 'before' ? startWord(run, now) : null));
  if (clock.phase === 'before') return waiting;
  return phaseWord(clock, clock.paused, clock.phase === 'break' ? untilWord(run, clock) : null);
}

/** Remaining or elapsed: what this person wants to see, on this computer. */
function useCounting(): readonly [Counting, (counting: Counting) => void] {
  const { settings } = useServices().library;
  const [stored] = useSetting('run.counting');
  // The stored value may arrive after a click.
  const [chosen, setChosen] = useState<Counting | null>(null);
  return [
    chosen ?? stored,
    (next) => {
      setChosen(next);
      settings.put('run.counting', next).catch(console.error);
    },
  ];
}
