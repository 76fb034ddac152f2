import { type ReactNode, useMemo } from 'react';
import { countConflicts } from '../../../shared/doc/conflicts.ts';
import { itemsOf } from '../../../shared/doc/locate.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { Strip } from '../../ui/display/strip.tsx';
import styles from './publish-view.module.css';

/** Names the items with unresolved conflicts, whose copies show one version, marked as disputed. */
export function ConflictWarning(props: {
  readonly record: MeetingRecord;
  /** That of `record`, where it is not the open meeting. */
  readonly doc?: OpenMeeting['doc'];
  readonly itemPath?: (item: ItemId) => string;
}): ReactNode {
  const { record, itemPath } = props;
  const open = useOpenMeeting();
  const doc = props.doc ?? open.doc;
  const items = useMemo(() => itemsOf(record).filter(({ id }) => countConflicts(doc, id) > 0), [doc, record]);
  if (items.length === 0) return null;
  return (
    <Strip tone="warn" boxed role="status" className={styles.warning}>
      {t('publish.conflicts')}
      {items.map(({ id, title }) => {
        const name = title || t('common.untitledItem');
        return <div key={id}>{itemPath ? <a href={`${itemPath(id)}/conflicts`}>{name}</a> : name}</div>;
      })}
    </Strip>
  );
}
