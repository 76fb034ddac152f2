import type { ReactNode } from 'react';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useIsFinding } from '../../../editor/find/is-finding.ts';
import { requestCaret } from '../../../editor/open-minutes.ts';
import { nameItem } from '../../../session/meeting/agenda/name-item.ts';
import { useLocked, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useChangeDuration } from '../../../session/meeting/run/use-change-duration.ts';
import { useServices } from '../../../session/services.tsx';
import { InlineText } from '../../../ui/editing/inline-text.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';

/** The heading of an item, renamed in place. */
export function ItemTitle({ item }: { readonly item: AgendaItem }): ReactNode {
  const { doc } = useOpenMeeting();
  const services = useServices();
  const changeDuration = useChangeDuration();
  const toasts = useToasts();
  const readOnly = useLocked();
  const isFinding = useIsFinding();
  const title = shownTitle(item);
  if (readOnly || isFinding || item.cancelled !== null) {
    return <h2 data-findable>{item.cancelled === null ? title : <s>{title}</s>}</h2>;
  }
  return (
    <InlineText
      key={item.id}
      as="h2"
      label={t('run.itemTitle')}
      value={item.title}
      placeholder={shownTitle({ ...item, title: '' })}
      autosave={item.title !== ''}
      onCommit={(text) => {
        const problem = nameItem(doc, services.newId, item, text, services, services.me, changeDuration);
        if (problem !== null) toasts.show({ text: t('plan.notSaved', { problem }), tone: 'warn' });
      }}
      onKeyExit={() => requestCaret('change')}
    />
  );
}
