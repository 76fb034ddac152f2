// A page on plain HTTP has no service worker, so it cannot be opened again while its server is away. This warns of that, and
// offers the files that the tab can still make.

import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { whenIdle } from '../../session/when-idle.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';
import { pdfToolsStore } from '../offline/offline-store.ts';
import { ExportCopy } from '../saving/save-failure.tsx';

/** `onSavePdf` is `null` in Publish, which offers the files itself. */
export function KeepTabNotice({ onSavePdf }: { readonly onSavePdf: (() => void) | null }): ReactNode {
  const { sync } = useOpenMeeting();
  // The other causes, such as a proxy's sign-in page, come with advice of their own.
  const gone = useStore(sync.status, ({ unreachable }) =>
    unreachable === 'host' || unreachable === 'server' || unreachable === 'either' ? unreachable : null,
  );
  // The code for the file must be here before the server goes.
  useEffect(() => whenIdle(() => void import('../saving/export-copy.ts').catch(console.warn)), []);
  return gone && <Warning gone={gone} onSavePdf={onSavePdf} />;
}

function Warning(props: {
  readonly gone: 'host' | 'server' | 'either';
  readonly onSavePdf: (() => void) | null;
}): ReactNode {
  const { doc } = useOpenMeeting();
  const hasPdfTools = useStore(pdfToolsStore) === 'cached';
  const [isClosed, setClosed] = useState(false);
  if (isClosed) return null;
  return (
    <Notice kind="keep-tab">
      <Strip
        tone="warn"
        role="status"
        actions={
          <>
            {!props.onSavePdf ? null : hasPdfTools ? (
              <Button size="sm" onPress={props.onSavePdf}>
                {t('publish.save.pdf')}
              </Button>
            ) : (
              <ExportCopy doc={doc} />
            )}
            <Button size="sm" variant="quiet" onPress={() => setClosed(true)}>
              {t('common.close')}
            </Button>
          </>
        }
      >
        <strong>{t(`share.unreachable.${props.gone}`)}</strong> {t('share.keepTab')}
      </Strip>
    </Notice>
  );
}
