// More or less time for the live item, in minutes as typed. The quick ways are buttons and keys of the clock.

import { useState } from 'react';
import { formatDuration } from '../../../../shared/domain/plan/estimate.ts';
import { type Duration, minutes } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { readLength } from '../../../session/meeting/run/read-length.ts';
import { useClock } from '../../../session/meeting/run/use-clock.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useRun } from '../run-context.tsx';
import styles from './length-dialog.module.css';

const QUICK = [-5, 5, 10, 15] as const;

export function LengthDialog({ onClose }: { readonly onClose: () => void }) {
  const run = useRun();
  const length = useClock(run).length ?? (0 as Duration);
  const [text, setText] = useState('');
  const [isWrong, setWrong] = useState(false);
  const change = readLength(text, length);
  const whole = change === null ? null : formatDuration(Math.max(0, length + minutes(change)) as Duration);
  const apply = (count: number) => {
    run.controls.extend(count);
    onClose();
  };
  return (
    <Dialog title={t('run.duration.title')} onClose={onClose} size="sm">
      <Form className={styles.form} onSubmit={() => (change === null ? setWrong(true) : apply(change))}>
        <TextField
          label={t('run.duration.label')}
          autoFocus
          value={text}
          onChange={(next) => {
            setText(next);
            setWrong(false);
          }}
          placeholder={t('run.duration.example')}
          description={
            whole
              ? t('run.duration.total', { duration: whole })
              : t('run.duration.hint', { duration: formatDuration(length) })
          }
          error={isWrong ? t('run.duration.invalid') : ''}
        />
        <div className={styles.foot}>
          {QUICK.map((count) => (
            <Button
              key={count}
              size="sm"
              aria-label={t('run.minutes', { count: signed(count) })}
              onPress={() => apply(count)}
            >
              {signed(count)}
            </Button>
          ))}
          <Button variant="primary" type="submit" className={styles.apply}>
            {t('run.duration.apply')}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}

function signed(count: number): string {
  return count < 0 ? `−${-count}` : `+${count}`;
}
