import { useEffect } from 'react';
import { readItemFate } from '../../../shared/doc/item-fate.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { type MeetingPlace, RUN_PAGES } from '../routes/paths.ts';

/** Says when a link names an item that this copy has never had: Run shows another in its place. */
export function useUnknownItemNotice({ view, item }: MeetingPlace): void {
  const { doc } = useOpenMeeting();
  const { show } = useToasts();
  useEffect(() => {
    if (view !== 'run' || item === null || RUN_PAGES.includes(item) || readItemFate(doc, item)) return;
    show({ text: t('app.link.unknownItem'), tone: 'warn', subject: 'link' });
  }, [view, item, doc, show]);
}
