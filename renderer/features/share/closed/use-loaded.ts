import { useEffect, useEffectEvent, useState } from 'react';
import { whenSettled } from '../../../../shared/base/disposer.ts';
import { errorText } from '../../../../shared/i18n/translate.ts';
import { useToasts } from '../../../ui/overlays/toast.tsx';

/** What a dialog asks about, read once: somebody who joins meanwhile is not ticked unseen. A failure closes the dialog. */
export function useLoaded<T>(load: () => Promise<T>, onClose: () => void): T | null {
  const [loaded, setLoaded] = useState<T | null>(null);
  const { show } = useToasts();
  const start = useEffectEvent(() =>
    whenSettled(load(), setLoaded, (error) => {
      show({ text: errorText(error), tone: 'warn' });
      onClose();
    }),
  );
  useEffect(() => start(), []);
  return loaded;
}
