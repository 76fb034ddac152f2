import { Lock } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { itemTitle } from '../../session/meeting/agenda/item-title.ts';
import { type OwnSession, ownSessions, useClosedItems } from '../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { Segmented } from '../../ui/controls/segmented.tsx';
import styles from './session-tabs.module.css';

/** Lets a reader of closed sessions switch a view between them and the open meeting, which is shown first. */
export function SessionTabs(props: {
  readonly renderClosed: (session: OwnSession) => ReactNode;
  readonly children: ReactNode;
}): ReactNode {
  const { id, meeting } = useOpenMeeting();
  const days = useStore(meeting, (state) => state.days);
  const [chosen, choose] = useState(id);
  const tabs = [...useClosedItems()].flatMap(([item, closed]) =>
    ownSessions(item === closed.item && findItem(days, item) ? closed : undefined)
      .filter(({ isPreview }) => !isPreview)
      .map((session) => ({ session, title: itemTitle(session.open.meeting.getState().days, item) ?? '' })),
  );
  const shown = tabs.find(({ session }) => session.id === chosen)?.session;
  return (
    <div className={styles.tabs}>
      {tabs.length > 0 && (
        <section className={styles.bar} aria-label={t('closed.tabs.label')}>
          <Segmented
            label={t('closed.tabs.label')}
            size="sm"
            value={shown?.id ?? id}
            onChange={choose}
            options={[
              { id, label: t('closed.tabs.open') },
              ...tabs.map(({ session, title }) => ({
                id: session.id,
                label: t('closed.tabs.closed', { title }),
                icon: <Lock size={13} aria-hidden />,
              })),
            ]}
          />
        </section>
      )}
      <div key={shown?.id} className={styles.view}>
        {shown ? props.renderClosed(shown) : props.children}
      </div>
    </div>
  );
}
