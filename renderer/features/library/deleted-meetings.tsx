import { Trash } from 'lucide-react';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { restorable } from '../../session/library/delete-meeting.ts';
import { countDuplicates } from '../../session/library/duplicates.ts';
import { listedDay } from '../../session/library/meeting-times.ts';
import { keptUntil, useKeptMeetings } from '../../session/library/use-meetings.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import lists from './meeting-list.module.css';
import type { MeetingSummary } from './meeting-summary.ts';
import styles from './template-lists.module.css';
import type { LibraryActs } from './use-library-acts.ts';

/** What was deleted on this computer and is still kept, with the way back. */
export function DeletedMeetings(props: {
  readonly deleted: readonly MeetingSummary[];
  readonly acts: LibraryActs;
}) {
  const reader = useServices();
  const all = useKeptMeetings()?.all ?? [];
  if (props.deleted.length === 0) {
    return (
      <Empty
        icon={<Trash size={20} />}
        title={t('library.deleted.empty')}
        text={t('library.deleted.emptyHint')}
      />
    );
  }
  const parts = restorable(all);
  const dateOf = (at: Instant) => timeFormat(reader).date(at, 'short');
  return (
    <section aria-label={t('library.deleted.title')} className={lists.section}>
      <ul className={lists.list}>
        {props.deleted.map((meeting) => {
          const { id, title, series, template, kind, firstDay, deletedAt } = meeting;
          const count = countDuplicates(all, parts.get(id) ?? []);
          const name =
            (kind && series) ||
            title ||
            (template ? t('library.untitledTemplate') : t('common.untitledMeeting'));
          return (
            <li key={id} className={styles.row}>
              <div className={lists.text}>
                <span className={lists.title}>{name}</span>
                {!template && firstDay && (
                  <div className={lists.second}>
                    {listedDay(meeting, firstDay, reader).date('shortWithYear')}
                  </div>
                )}
                <div className={lists.second}>
                  {template && `${t(kind ? 'common.series' : 'library.template')} · `}
                  {deletedAt !== null &&
                    t('library.deleted.dates', {
                      deleted: dateOf(deletedAt),
                      until: dateOf(keptUntil(deletedAt)),
                    })}
                </div>
                {count > 0 && (
                  <Strip tone="warn" boxed className={styles.notice}>
                    {kind ? t('library.deleted.seriesTwice', { count }) : t('library.deleted.twice')}
                  </Strip>
                )}
              </div>
              <Button
                size="sm"
                aria-label={t('library.deleted.restore', { name })}
                onPress={() => props.acts.restore(id, name)}
              >
                {t('common.restore')}
              </Button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
