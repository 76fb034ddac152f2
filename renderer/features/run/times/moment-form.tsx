// When something was, in the past: a time of day as typed, and the date that follows from what came before it.

import { type ReactNode, useState } from 'react';
import { formatDate, parseTypedClock } from '../../../../shared/domain/calendar/display.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import { type TimeRange, typedMoment } from '../../../../shared/domain/run/corrections.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { clockOf } from '../../../session/meeting/run/pace-words.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import styles from '../controls/length-dialog.module.css';

export function MomentForm(props: {
  readonly label: string;
  /** Its `at` is in the field at first. */
  readonly range: TimeRange;
  readonly zone: TimeZone;
  /** The button's name. */
  readonly act: string;
  readonly onAct: (at: Instant) => void;
  /** Other ways out, before the button. */
  readonly children?: ReactNode;
}) {
  const { range, zone } = props;
  const { from, until } = range;
  const [text, setText] = useState(() => clockOf(range.at, zone));
  const [isWrong, setWrong] = useState(false);
  const time = parseTypedClock(text);
  const moment = time === null ? null : typedMoment(time, range, zone);
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (moment === null) setWrong(true);
        else props.onAct(moment);
      }}
    >
      <TextField
        label={props.label}
        autoFocus
        value={text}
        onFocus={({ target }) => target instanceof HTMLInputElement && target.select()}
        onChange={(next) => {
          setText(next);
          setWrong(false);
        }}
        description={moment === null ? undefined : momentWord(moment, zone)}
        error={
          isWrong
            ? t('run.timeOutOfRange', { from: momentWord(from, zone), until: momentWord(until, zone) })
            : ''
        }
      />
      <div className={styles.foot}>
        {props.children}
        <Button variant="primary" type="submit" className={styles.apply}>
          {props.act}
        </Button>
      </div>
    </form>
  );
}

/** "Tue 10 Mar 16:30". */
export function momentWord(at: Instant, zone: TimeZone): string {
  return `${formatDate(wallTime(at, zone).date, 'short')} ${clockOf(at, zone)}`;
}
