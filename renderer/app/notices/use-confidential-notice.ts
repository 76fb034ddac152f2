import { useEffect } from 'react';
import { useStore } from 'zustand';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { watchDisclosures } from '../../session/meeting/agenda/disclosure.ts';
import { useLocked, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { isOnlyReading } from '../../session/meeting/people/only-reading.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** Says when the open meeting has taken confidential marks from its series, and when a colleague removes one. */
export function useConfidentialNotice(): void {
  const [open, services] = [useOpenMeeting(), useServices()];
  const { marked } = open;
  const isLocked = useLocked();
  const { count } = useStore(marked);
  const { show, drop } = useToasts();
  useEffect(() => {
    if (count === 0) return;
    show({ text: t('app.markedLater', { count }), tone: 'warn' });
    marked.setState({ count: 0 });
  }, [count, marked, show]);
  useEffect(() => {
    const subjects = new Set<string>();
    const stop = watchDisclosures(open, (item) => {
      if (isOnlyReading(open, services)) return;
      const subject = `disclosed-${item.id}`;
      subjects.add(subject);
      show({
        text: t('app.disclose.done', { title: shownTitle(item) }),
        tone: 'warn',
        subject,
        undo: isLocked ? undefined : () => editItem(open.doc, item.id, { confidential: true }),
      });
    });
    return () => {
      stop();
      for (const subject of subjects) drop(subject);
    };
  }, [open, services, isLocked, show, drop]);
}
