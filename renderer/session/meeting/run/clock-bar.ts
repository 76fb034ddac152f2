import { type Clock, wrapUpAt } from '../../../../shared/domain/run/run-clock.ts';
import { MINUTE } from '../../../../shared/domain/time.ts';

/** What the bar of a clock shows; places are percent of its width. */
export interface ClockBar {
  readonly isOver: boolean;
  /** `null`: there is no length to fill. */
  readonly filled: number | null;
  /** Where the wrap-up and the last minute begin; none once it is over. */
  readonly marks: readonly number[];
  /** The planned end, once it is over. */
  readonly end: number | null;
}

export function clockBar({ length, elapsed, phase, remaining }: Clock): ClockBar {
  const isOver = remaining !== null && remaining <= 0;
  const whole = Math.max(1, isOver ? elapsed : (length ?? 1));
  const at = (time: number) => Math.min(100, (time / whole) * 100);
  if (length === null) return { isOver, filled: null, marks: [], end: null };
  const marks = [wrapUpAt(length), MINUTE].filter((left, index) =>
    index === 0 ? left > MINUTE : length > MINUTE,
  );
  return {
    isOver,
    filled: phase === 'before' ? null : at(elapsed),
    marks: isOver ? [] : marks.map((left) => at(length - left)),
    end: isOver ? at(length) : null,
  };
}
