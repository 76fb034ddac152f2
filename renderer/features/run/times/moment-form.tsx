// When something was, in the past: a time of day as typed, and the date that follows from what came before it.

import { type ReactNode, useState } from 'react';
import { parseTypedClock } from '../../../../shared/domain/calendar/display.ts';
import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { type TimeRange, typedMoment } from '../../../../shared/domain/run/corrections.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import styles from '../controls/length-dialog.module.css';

export function MomentForm(props: {
  readonly label: string;
  /** Its `at` is in the field at first. */
  readonly range: TimeRange;
  readonly times: TimeFormat;
  /** The button's name. */
  readonly act: string;
  readonly onAct: (at: Instant) => void;
  /** Other ways out, before the button. */
  readonly children?: ReactNode;
}) {
  const { range, times } = props;
  const { from, until } = range;
  const [text, setText] = useState(() => times.bare.time(range.at));
  const [isWrong, setWrong] = useState(false);
  const time = parseTypedClock(text);
  const moment = time === null ? null : typedMoment(time, range, times.zone);
  return (
    <Form className={styles.form} onSubmit={() => (moment === null ? setWrong(true) : props.onAct(moment))}>
      <TextField
        label={times.isForeignAt(range.at) ? times.labelDate(props.label) : props.label}
        autoFocus
        value={text}
        onFocus={({ target }) => target instanceof HTMLInputElement && target.select()}
        onChange={(next) => {
          setText(next);
          setWrong(false);
        }}
        description={moment === null ? undefined : times.moment(moment)}
        error={
          isWrong ? t('run.timeOutOfRange', { from: times.moment(from), until: times.moment(until) }) : ''
        }
      />
      <div className={styles.foot}>
        {props.children}
        <Button variant="primary" type="submit" className={styles.apply}>
          {props.act}
        </Button>
      </div>
    </Form>
  );
}
