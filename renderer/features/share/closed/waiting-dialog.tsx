import { type ReactNode, useEffect, useState } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { Dialog } from '../../../ui/overlays/dialog.tsx';

/** A question that is ready sooner appears without a flicker before it. */
const UNNOTICED_MS = 100;

/** Stands in for a question about readers while the list of people is being read. */
export function WaitingDialog(props: { readonly title: string; readonly onClose: () => void }): ReactNode {
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setShown, UNNOTICED_MS, true);
    return () => clearTimeout(timer);
  }, []);
  return (
    isShown && (
      <Dialog {...props} size="sm">
        <p role="status">{t('app.opening')}</p>
      </Dialog>
    )
  );
}
