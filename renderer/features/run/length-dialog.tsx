// More or less time for the live item, in minutes as typed. The quick ways are buttons and keys of the clock.

import { useState } from 'react';
import { formatDuration } from '../../../shared/domain/plan/estimate.ts';
import { type Duration, minutes } from '../../../shared/domain/time.ts';
import { useClock } from '../../session/run/use-clock.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/text-field.tsx';
import styles from './length-dialog.module.css';
import { readLength } from './read-length.ts';
import { useRun } from './run-context.tsx';

const QUICK = [-5, 5, 10, 15] as const;

export function LengthDialog({ onClose }: { readonly onClose: () => void }) {
  const run = useRun();
  const length = useClock(run).length ?? (0 as Duration);
  const [text, setText] = useState('');
  const [isWrong, setWrong] = useState(false);
  const change = readLength(text, length);
  const whole = change === null ? null : formatDuration(Math.max(0, length + minutes(change)) as Duration);
  const apply = (count: number) => {
    run.presses.extend(count);
    onClose();
  };
  return (
    <Dialog title="Length of this item" isOpen onOpenChange={(open) => !open && onClose()} size="sm">
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault();
          if (change === null) setWrong(true);
          else apply(change);
        }}
      >
        <TextField
          label="Length in minutes"
          autoFocus
          value={text}
          onChange={(next) => {
            setText(next);
            setWrong(false);
          }}
          placeholder="+12, −5 or 45"
          description={
            whole ? `${whole} in all` : `Now ${formatDuration(length)}. +12 adds, 45 is all of it.`
          }
          error={isWrong ? 'Type minutes, such as +12, −5 or 45.' : ''}
        />
        <div className={styles.foot}>
          {QUICK.map((count) => (
            <Button key={count} size="sm" aria-label={`${signed(count)} min`} onPress={() => apply(count)}>
              {signed(count)}
            </Button>
          ))}
          <Button variant="primary" type="submit" className={styles.apply}>
            Change
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

function signed(count: number): string {
  return count < 0 ? `−${-count}` : `+${count}`;
}
