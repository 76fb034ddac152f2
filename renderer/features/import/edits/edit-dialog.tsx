import type { ReactNode } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import styles from './edits.module.css';

/** The frame of the review's forms. */
export function EditDialog(props: {
  readonly title: string;
  readonly canSave?: boolean;
  readonly onSave: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const save = (): void => {
    props.onSave();
    props.onClose();
  };
  return (
    <Dialog
      title={props.title}
      size="sm"
      onClose={props.onClose}
      footer={
        <>
          <Button onPress={props.onClose}>{t('common.cancel')}</Button>
          <Button variant="primary" isDisabled={props.canSave === false} onPress={save}>
            {t('common.save')}
          </Button>
        </>
      }
    >
      <div className={styles.fields}>{props.children}</div>
    </Dialog>
  );
}
