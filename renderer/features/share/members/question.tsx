import { type ReactNode, useEffect, useState } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import type { OnProgress } from '../../../session/sync-types.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Meter } from '../../../ui/display/meter.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { useSubmit } from '../../../ui/use-submit.ts';
import styles from '../invite/share-dialog.module.css';
import { failureWords } from './access-words.ts';

/** For acts that change with whom one works. They ask, because undo would not bring the others back. */
export function Question(props: {
  readonly title: string;
  readonly act: string;
  readonly run: (onProgress: OnProgress) => Promise<void>;
  readonly isDisabled?: boolean;
  /** The act has begun, and will be finished in the background if it fails now. */
  readonly isUnfinished?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}): ReactNode {
  const { onClose } = props;
  const { busy, problem, submit } = useSubmit(failureWords);
  const { show } = useToasts();
  const [{ done, total }, setProgress] = useState({ done: 0, total: 0 });
  const isDelayed = problem !== '' && props.isUnfinished === true;
  useEffect(() => {
    if (!isDelayed) return;
    show({ text: t('share.change.delayed') });
    onClose();
  }, [isDelayed, show, onClose]);
  const progress = t('share.change.progress', { done, total });
  return (
    <Dialog
      title={props.title}
      role="alertdialog"
      onClose={onClose}
      size="sm"
      footer={
        <>
          <Button onPress={onClose}>{t(busy ? 'common.close' : 'common.cancel')}</Button>
          <Button
            variant="primary"
            isDisabled={busy || props.isDisabled === true}
            onPress={() => void submit(() => props.run(setProgress))}
          >
            {props.act}
          </Button>
        </>
      }
    >
      <div className={styles.question}>
        {props.children}
        {busy && total > 1 && (
          <>
            <Meter label={progress} value={done} max={total} />
            <p aria-hidden>{progress}</p>
          </>
        )}
        {problem && (
          <p className={styles.wrong} role="status">
            {problem}
          </p>
        )}
      </div>
    </Dialog>
  );
}
