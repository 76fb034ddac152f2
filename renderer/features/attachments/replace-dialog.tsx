import type { ReactNode } from 'react';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';

export interface ReplaceQuestion {
  readonly names: readonly string[];
  readonly answer: (choice: 'replace' | 'keep' | null) => void;
}

/** Asks whether new files replace the attached ones of the same names. */
export function ReplaceDialog({ names, answer }: ReplaceQuestion): ReactNode {
  return (
    <Dialog
      title={t('attachments.replace.title', { count: names.length })}
      role="alertdialog"
      size="sm"
      onClose={() => answer(null)}
      footer={
        <>
          <Button onPress={() => answer(null)}>{t('common.cancel')}</Button>
          <Button onPress={() => answer('keep')}>{t('attachments.replace.keep')}</Button>
          <Button variant="primary" onPress={() => answer('replace')}>
            {t('attachments.replace.act')}
          </Button>
        </>
      }
    >
      <p>{t('attachments.replace.text', { count: names.length, names: formatList(names) })}</p>
    </Dialog>
  );
}
