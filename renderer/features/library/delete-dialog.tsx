import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import type { DeleteQuestion } from './library-question.ts';

export function DeleteDialog({
  question,
  onClose,
}: {
  readonly question: DeleteQuestion;
  readonly onClose: () => void;
}): ReactNode {
  const { title, count } = question;
  const answer = (movesTasks: boolean): void => {
    onClose();
    question.answer(movesTasks);
  };
  return (
    <Dialog
      title={t('series.deleteMeeting.title', { title })}
      role="alertdialog"
      onClose={onClose}
      footer={
        <>
          <Button variant="quiet" onPress={onClose}>
            {t('common.cancel')}
          </Button>
          <Button onPress={() => answer(false)}>{t('series.deleteMeeting.all', { count })}</Button>
          <Button variant="primary" autoFocus onPress={() => answer(true)}>
            {t('series.deleteMeeting.move', { count })}
          </Button>
        </>
      }
    >
      <p>{t('series.deleteMeeting.text', { count })}</p>
      {question.hasClosedSession && <p>{t('series.deleteMeeting.closed')}</p>}
    </Dialog>
  );
}
