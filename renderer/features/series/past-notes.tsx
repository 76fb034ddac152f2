import { Fragment, type ReactNode, useEffect, useMemo, useState } from 'react';
import { tasksOf } from '../../../shared/domain/registers/tasks.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { MeetingSummary } from '../../session/series/series-list.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Select } from '../../ui/controls/select.tsx';
import { cx } from '../../ui/cx.ts';
import { CurrentStates } from '../../ui/text/rich-text-view.tsx';
import { useInView } from '../../ui/use-in-view.ts';
import { MeetingNotes } from './meeting-notes.tsx';
import { Section } from './section.tsx';
import styles from './series.module.css';

const AT_ONCE = 10;

const yearOf = (meeting: MeetingSummary | undefined): string => meeting?.firstDay?.slice(0, 4) ?? '';

/** `meetings`: the latest first. More of them are added as the reader scrolls. */
export function PastNotes(props: {
  readonly series: Series;
  readonly meetings: readonly MeetingSummary[];
  readonly missing: number;
  readonly sharing: ReactNode;
}): ReactNode {
  const { series, meetings, missing } = props;
  const tasks = useMemo(() => new Map(tasksOf(series.all).map((task) => [task.id, task])), [series.all]);
  const [{ wanted, count }, setShown] = useState({ wanted: 'all', count: AT_ONCE });
  const years = [...new Set(meetings.map(yearOf))].filter(Boolean);
  const year = years.includes(wanted) ? wanted : 'all';
  const listed = year === 'all' ? meetings : meetings.filter((each) => yearOf(each) === year);
  return (
    <Section
      title={t('series.notes')}
      isPrinted
      aside={
        years.length > 1 && (
          <Select
            label={t('series.notes.year')}
            hideLabel
            size="sm"
            items={[
              { id: 'all', label: t('series.notes.allYears') },
              ...years.map((id) => ({ id, label: id })),
            ]}
            value={year}
            onChange={(id) => setShown({ wanted: id, count: AT_ONCE })}
          />
        )
      }
    >
      {props.sharing}
      {missing > 0 && <p className={styles.quiet}>{t('series.notes.missing', { count: missing })}</p>}
      {meetings.length === 0 && missing === 0 && (
        <p className={cx(styles.card, styles.row, styles.quiet)}>{t('series.notes.none')}</p>
      )}
      {listed.slice(0, count).map((meeting, at) => (
        <Fragment key={meeting.id}>
          {yearOf(meeting) !== yearOf(listed[at - 1]) && <h3 className={styles.year}>{yearOf(meeting)}</h3>}
          <CurrentStates value={tasks}>
            <MeetingNotes meeting={meeting} />
          </CurrentStates>
        </Fragment>
      ))}
      {listed.length > count && (
        <Earlier key={count} onMore={() => setShown({ wanted, count: count + AT_ONCE })} />
      )}
    </Section>
  );
}

function Earlier({ onMore }: { readonly onMore: () => void }): ReactNode {
  const [isInView, ref] = useInView();
  useEffect(() => {
    if (isInView) onMore();
  }, [isInView, onMore]);
  return (
    <Button ref={ref} variant="quiet" size="sm" className={styles.more} onPress={onMore}>
      {t('series.notes.more')}
    </Button>
  );
}
