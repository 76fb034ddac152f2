import { type ReactNode, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../controls/button.tsx';
import { Meter } from '../display/meter.tsx';
import { useSubmit } from '../use-submit.ts';
import styles from './confirm-dialog.module.css';
import { Dialog } from './dialog.tsx';

interface Progress {
  readonly done: number;
  readonly total: number;
}

export interface ConfirmDialogProps {
  readonly title: string;
  /** The label of the button that confirms. */
  readonly act: string;
  readonly run: (onProgress: (progress: Progress) => void) => Promise<void>;
  readonly describeFailure?: (error: unknown) => string;
  readonly describeProgress?: (progress: Progress) => string;
  readonly isDisabled?: boolean;
  readonly isDestructive?: boolean;
  /** The button that confirms has the focus. */
  readonly autoFocus?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** Asks before an act that cannot be undone, and shows its progress or failure. */
export function ConfirmDialog(props: ConfirmDialogProps): ReactNode {
  const { onClose } = props;
  const { busy, problem, submit } = useSubmit(props.describeFailure);
  const [progress, setProgress] = useState({ done: 0, total: 0 });
  const words = busy && progress.total > 1 && props.describeProgress?.(progress);
  return (
    <Dialog
      title={props.title}
      role="alertdialog"
      onClose={onClose}
      size="sm"
      footer={
        <>
          {busy && !words && (
            <span className={styles.working} role="progressbar" aria-label={t('common.working')}>
              {t('common.working')}
            </span>
          )}
          <Button onPress={onClose}>{t(busy ? 'common.close' : 'common.cancel')}</Button>
          <Button
            variant={props.isDestructive ? 'danger' : 'primary'}
            autoFocus={props.autoFocus === true}
            isDisabled={busy || props.isDisabled === true}
            onPress={() => void submit(() => props.run(setProgress))}
          >
            {props.act}
          </Button>
        </>
      }
    >
      <div className={styles.body}>
        {props.children}
        {words && (
          <>
            <Meter label={words} value={progress.done} max={progress.total} />
            <p aria-hidden>{words}</p>
          </>
        )}
        {problem && (
          <p className={styles.problem} role="status">
            {problem}
          </p>
        )}
      </div>
    </Dialog>
  );
}
