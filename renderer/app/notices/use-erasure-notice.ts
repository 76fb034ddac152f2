import { useEffect } from 'react';
import { watchErasures } from '../../../shared/doc/erasures.ts';
import { readWriters } from '../../../shared/doc/writers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** Somebody else's erasure ends undo here too. */
export function useErasureNotice(): void {
  const { doc } = useOpenMeeting();
  const { show } = useToasts();
  useEffect(
    () =>
      watchErasures(doc, ({ id }) => {
        const name = readWriters(doc).get(id.client)?.name || t('history.erasedBySomebody');
        show({ text: t('history.erase.byOther', { name }) });
      }),
    [doc, show],
  );
}
