import { useMemo } from 'react';
import type { Day } from '../../../shared/domain/meeting.ts';
import type { DayProjection } from '../../../shared/domain/run/project-day.ts';
import type { ClockBar } from '../../session/meeting/run/clock-bar.ts';
import { useClock } from '../../session/meeting/run/use-clock.ts';
import { useProjection } from '../../session/meeting/run/use-projection.ts';
import { useTick } from '../../session/meeting/run/use-tick.ts';
import type { TimerFacts } from './followed-run.tsx';
import styles from './wall.module.css';
import { type WallScene, wallScene } from './wall-scene.ts';

interface WallProps {
  readonly facts: TimerFacts;
}

/** Letters that fit on one line, at the head and at the foot; where there are more, title and next item get two lines. */
const HEAD_LINE = 36;
const FOOT_LINE = 46;

export function Wall(props: WallProps) {
  const { live } = props.facts;
  return live ? <LiveWall {...props} day={live.day} /> : <Face {...props} projection={null} />;
}

function LiveWall({ day, ...props }: WallProps & { readonly day: Day }) {
  return <Face {...props} projection={useProjection(props.facts, day)} />;
}

interface FaceProps extends WallProps {
  readonly projection: DayProjection | null;
}

function Face(props: FaceProps) {
  const scene = useScene(props);
  const { look, title, presenters, numerals, message, spoken, bar, chip, time, next } = scene;
  return (
    <section className={styles.wall} data-look={look}>
      <header className={styles.head} data-long={title.length + 0.75 * presenters.length > HEAD_LINE}>
        <h1>{title}</h1>
        {presenters && <p>{presenters}</p>}
      </header>
      {numerals ? (
        <div role="timer" aria-label={spoken} className={styles.numerals} data-length={numerals.length}>
          <span aria-hidden>{numerals}</span>
        </div>
      ) : (
        <p className={styles.message}>{message}</p>
      )}
      {bar && bar.filled !== null && <Bar bar={bar} />}
      <footer className={styles.foot}>
        {chip && <b className={styles.chip}>{chip}</b>}
        <time>{time}</time>
        {next && (
          <span className={styles.next} data-long={chip.length + time.length + next.length > FOOT_LINE}>
            {next}
          </span>
        )}
      </footer>
    </section>
  );
}

function Bar({ bar }: { readonly bar: ClockBar }) {
  return (
    <div aria-hidden className={styles.bar}>
      <i style={{ width: `${bar.filled}%` }} />
      {[...bar.marks, ...(bar.end === null ? [] : [bar.end])].map((at) => (
        <b key={at} style={{ left: `${at}%` }} />
      ))}
    </div>
  );
}

/** Renders when a word or a numeral changes: once a second while something counts, else once a minute. */
function useScene({ facts, projection }: FaceProps): WallScene {
  const clock = useClock(facts);
  const shown = useTick((now) =>
    JSON.stringify(wallScene({ ...facts, meeting: facts.title, projection }, clock, now)),
  );
  return useMemo(() => JSON.parse(shown) as WallScene, [shown]);
}
