import { type ReactNode, useMemo, useState } from 'react';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { openProposals } from '../../../shared/domain/series/inbox.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { dateMark, listedDay, whenOf } from '../../session/library/meeting-times.ts';
import { skipMeeting } from '../../session/series/edit-series.ts';
import { restoreWithTasks } from '../../session/series/rescue-tasks.ts';
import type { ListedSeries, MeetingSummary } from '../../session/series/series-list.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { cx } from '../../ui/cx.ts';
import { Chip } from '../../ui/display/chip.tsx';
import { NewTopic } from './new-topic.tsx';
import { Section } from './section.tsx';
import styles from './series.module.css';
import { useReport, useSeriesPage } from './series-context.ts';
import { AddMeetingDialog } from './series-dialogs.tsx';
import { upcomingOf } from './series-outline.ts';

/** How many dates one press on "More dates" adds, and how many proposed topics are named. */
const [MORE, NAMED] = [6, 3];

export function UpcomingMeetings({
  listed,
  all,
  series,
}: {
  readonly listed: ListedSeries;
  readonly all: readonly MeetingSummary[];
  readonly series: Series | null;
}): ReactNode {
  const { today, mayEdit } = useSeriesPage();
  const [count, setCount] = useState(0);
  const [isAdding, setAdding] = useState(false);
  const { next, later, hasMore } = useMemo(
    () => upcomingOf(listed, all, today, count),
    [listed, all, today, count],
  );
  const plan = listed.document?.plan;
  return (
    <Section
      title={t('series.next')}
      aside={
        hasMore && (
          <Button variant="quiet" size="sm" onPress={() => setCount(count + MORE)}>
            {t('series.moreDates')}
          </Button>
        )
      }
    >
      <ul className={styles.card}>
        {next ? (
          <DateRow key={next.id} meeting={next} isNext />
        ) : (
          <li className={styles.row}>
            <span className={cx(styles.text, styles.quiet)}>
              {t(listed.document ? 'series.noNext' : 'series.noNextHere')}
            </span>
            {mayEdit && (
              <Button size="sm" onPress={() => setAdding(true)}>
                {t('series.add.open')}
              </Button>
            )}
          </li>
        )}
        <ProposedTopics meeting={next ? series?.all.find(({ meeting }) => meeting === next.id) : undefined} />
        {mayEdit && <NewTopic next={next?.id ?? null} />}
        {later.map((meeting) => (
          <DateRow key={meeting.id} meeting={meeting} isNext={false} />
        ))}
      </ul>
      {isAdding && plan && <AddMeetingDialog {...{ listed, plan, all }} onClose={() => setAdding(false)} />}
    </Section>
  );
}

/** Names the latest open proposals, and leads to the meeting's Plan, where they are put on the agenda. */
function ProposedTopics({ meeting }: { readonly meeting: MeetingRegister | undefined }): ReactNode {
  const { meetingHref } = useSeriesPage();
  const topics = openProposals(meeting).toReversed();
  if (!meeting || topics.length === 0) return null;
  const titles = topics.slice(0, NAMED).map(({ title }) => title || t('common.untitledItem'));
  return (
    <li className={styles.row}>
      <a
        href={meetingHref(meeting.meeting, 'plan', topics[0]?.entity)}
        className={cx(styles.text, styles.proposed)}
      >
        <b>{t('series.proposed', { count: topics.length })}</b> {titles.join(' · ')}
        {topics.length > NAMED && ' …'}
      </a>
    </li>
  );
}

function DateRow({
  meeting,
  isNext,
}: {
  readonly meeting: MeetingSummary;
  readonly isNext: boolean;
}): ReactNode {
  const { id, today, mayEdit, meetingHref } = useSeriesPage();
  const services = useServices();
  const report = useReport();
  const { firstDay, occurrence, isSkipped = false } = meeting;
  const date = firstDay ? listedDay(meeting, firstDay, services).date({ near: today }) : t('library.noDate');
  const title = meeting.title || t('common.untitledMeeting');
  const mark = isNext && dateMark(meeting, services);
  const name = isNext ? title : date;
  // Opening a date creates its meeting, which a viewer may not do.
  const isDeleted = meeting.deletedAt !== null;
  const canOpen = !isDeleted && (!meeting.isUntouched || (mayEdit && !isSkipped));
  const toggle = (): void => {
    if (!occurrence) return;
    const undo = (): Promise<void> => skipMeeting(services, id, occurrence, false, meeting.id);
    void (isSkipped
      ? report(undo())
      : report(skipMeeting(services, id, occurrence, true, meeting.id), {
          text: t('plan.repeat.skipped', { date }),
          undo,
        }));
  };
  return (
    <li className={cx(styles.row, isNext && styles.next)}>
      {mark && (
        <div className={styles.mark}>
          <b>{mark.day}</b> <span>{mark.month}</span>
        </div>
      )}
      <div className={cx(styles.text, (isSkipped || isDeleted) && styles.struck)}>
        {canOpen ? (
          <a href={meetingHref(meeting.id)} className={styles.title}>
            {name}
          </a>
        ) : (
          <span className={styles.title}>{name}</span>
        )}
        {isNext ? (
          <div className={styles.quiet}>
            {whenOf(meeting, services)} · {t('common.itemCount', { count: meeting.itemCount })}
          </div>
        ) : (
          title !== meeting.series && !meeting.isUntouched && <span className={styles.quiet}> {title}</span>
        )}
      </div>
      {meeting.live && <Chip tone="over">{t('library.state.live')}</Chip>}
      {(isSkipped || isDeleted) && <Chip>{t(isDeleted ? 'series.deleted' : 'series.skipped')}</Chip>}
      {isDeleted && (
        <Button
          variant="quiet"
          size="sm"
          aria-label={t('library.deleted.restore', { name: date })}
          onPress={() => void report(restoreWithTasks(services, meeting.id))}
        >
          {t('common.restore')}
        </Button>
      )}
      {!isDeleted && mayEdit && occurrence && !meeting.isHeld && (
        <Button
          variant="quiet"
          size="sm"
          aria-label={
            isSkipped ? t('library.deleted.restore', { name: date }) : t('plan.repeat.skip', { date })
          }
          onPress={toggle}
        >
          {t(isSkipped ? 'common.restore' : 'series.skip')}
        </Button>
      )}
    </li>
  );
}
