import { type ReactNode, useEffect, useState } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { ConfirmDialog, type ConfirmDialogProps } from '../../../ui/overlays/confirm-dialog.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { failureWords } from './access-words.ts';

interface QuestionProps extends ConfirmDialogProps {
  /** The act has begun, and will be finished in the background if it fails now. */
  readonly isUnfinished?: boolean;
}

/** For acts that change with whom one works. They ask, because undo would not bring the others back. */
export function Question({ isUnfinished = false, ...props }: QuestionProps): ReactNode {
  const { onClose } = props;
  const { show } = useToasts();
  const [hasFailed, setFailed] = useState(false);
  const isDelayed = hasFailed && isUnfinished;
  useEffect(() => {
    if (!isDelayed) return;
    show({ text: t('share.change.delayed') });
    onClose();
  }, [isDelayed, show, onClose]);
  const run: QuestionProps['run'] = async (onProgress) => {
    setFailed(false);
    try {
      await props.run(onProgress);
    } catch (error) {
      setFailed(true);
      throw error;
    }
  };
  return (
    <ConfirmDialog
      {...props}
      run={run}
      describeFailure={failureWords}
      describeProgress={({ done, total }) => t('share.change.progress', { done, total })}
    />
  );
}
