import { useEffect } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** Says when the open meeting has taken confidential marks from its series. */
export function useConfidentialNotice(): void {
  const { marked } = useOpenMeeting();
  const { count } = useStore(marked);
  const { show } = useToasts();
  useEffect(() => {
    if (count === 0) return;
    show({ text: t('app.markedLater', { count }), tone: 'warn' });
    marked.setState({ count: 0 });
  }, [count, marked, show]);
}
