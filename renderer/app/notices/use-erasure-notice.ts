import { useEffect } from 'react';
import type * as Y from 'yjs';
import { lastErasure } from '../../../shared/doc/erasures.ts';
import { erasuresOf } from '../../../shared/doc/schema.ts';
import { readWriters } from '../../../shared/doc/writers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** Somebody else's erasure ends undo here too. */
export function useErasureNotice(): void {
  const { doc } = useOpenMeeting();
  const { show } = useToasts();
  useEffect(() => {
    let known = lastErasure(doc)?.at;
    const onErasure = (_: unknown, { local }: Y.Transaction): void => {
      const erasure = lastErasure(doc);
      if (!erasure || erasure.at === known) return;
      known = erasure.at;
      const name = readWriters(doc).get(erasure.id.client)?.name || t('history.erasedBySomebody');
      if (!local) show({ text: t('history.erase.byOther', { name }) });
    };
    erasuresOf(doc).observe(onErasure);
    return () => erasuresOf(doc).unobserve(onErasure);
  }, [doc, show]);
}
