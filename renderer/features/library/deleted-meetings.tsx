import { Trash } from 'lucide-react';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { useServices } from '../../session/services.tsx';
import { keptUntil } from '../../session/use-meetings.ts';
import { Button } from '../../ui/button.tsx';
import { Empty } from '../../ui/empty.tsx';
import lists from './meeting-list.module.css';
import type { MeetingSummary } from './meeting-summary.ts';
import styles from './template-lists.module.css';
import type { LibraryActs } from './use-library-acts.ts';

/** What was deleted on this computer and is still kept, with the way back. */
export function DeletedMeetings(props: {
  readonly deleted: readonly MeetingSummary[];
  readonly acts: LibraryActs;
}) {
  const { ownZone } = useServices();
  if (props.deleted.length === 0) {
    return (
      <Empty
        icon={<Trash size={20} />}
        title="Nothing deleted"
        text="A meeting or template that you delete is kept here for 30 days."
      />
    );
  }
  const dateOf = (at: Instant) => formatDate(wallTime(at, ownZone).date, 'short');
  return (
    <section aria-label="Deleted" className={lists.section}>
      <ul className={lists.list}>
        {props.deleted.map(({ id, title, template, deletedAt }) => {
          const name = title || (template ? 'Untitled template' : 'Untitled meeting');
          return (
            <li key={id} className={styles.row}>
              <div className={lists.text}>
                <span className={lists.title}>{name}</span>
                <div className={lists.second}>
                  {template && 'Template · '}
                  {deletedAt !== null &&
                    `Deleted ${dateOf(deletedAt)}, kept until ${dateOf(keptUntil(deletedAt))}`}
                </div>
              </div>
              <Button size="sm" aria-label={`Restore ${name}`} onPress={() => props.acts.restore(id, name)}>
                Restore
              </Button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
