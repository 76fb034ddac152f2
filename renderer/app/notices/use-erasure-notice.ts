import { useEffect } from 'react';
import { watchErasures } from '../../../shared/doc/erasures.ts';
import { readWriters } from '../../../shared/doc/writers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { isOnlyReading } from '../../session/meeting/people/only-reading.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** Somebody else's erasure ends undo here too. */
export function useErasureNotice(): void {
  const [open, services] = [useOpenMeeting(), useServices()];
  const { doc } = open;
  const { show } = useToasts();
  useEffect(
    () =>
      watchErasures(doc, ({ id }) => {
        if (isOnlyReading(open, services)) return;
        const name = readWriters(doc).get(id.client)?.name || t('history.erasedBySomebody');
        show({ text: t('history.erase.byOther', { name }) });
      }),
    [open, services, doc, show],
  );
}
