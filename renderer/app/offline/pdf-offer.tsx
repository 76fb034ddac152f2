// On a slow or metered connection, the PDF tools are downloaded only if the user wants them.

import { Download } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { downloadPdfTools, type PdfTools, pdfToolsStore } from './offline-store.ts';

export function PdfOffer() {
  const state = useStore(pdfToolsStore);
  return state === 'unknown' || state === 'cached' ? null : <Offer state={state} />;
}

function Offer({ state }: { readonly state: Exclude<PdfTools, 'unknown' | 'cached'> }) {
  const { settings } = useServices().library;
  const { show } = useToasts();
  const [isHidden, setHidden] = useState(true);
  useEffect(() => settings.watch('offline.pdfDeclined', setHidden), [settings]);
  if (isHidden) return null;
  const accept = async (): Promise<void> => {
    if (await downloadPdfTools()) show({ text: t('publish.offline.done'), tone: 'ok' });
  };
  const decline = (): void => {
    setHidden(true);
    settings.put('offline.pdfDeclined', true).catch(console.warn);
  };
  return (
    <Notice kind="pdf-offer">
      <Strip
        tone={state === 'failed' ? 'warn' : 'neutral'}
        role="status"
        icon={state === 'failed' ? undefined : <Download />}
        actions={
          <>
            <Button size="sm" isPending={state === 'downloading'} onPress={() => void accept()}>
              {t(state === 'failed' ? 'common.tryAgain' : 'publish.offline.accept')}
            </Button>
            <Button size="sm" variant="quiet" onPress={decline}>
              {t(state === 'downloading' ? 'common.close' : 'publish.offline.decline')}
            </Button>
          </>
        }
      >
        {t(`publish.offline.${state}`)}
      </Strip>
    </Notice>
  );
}
