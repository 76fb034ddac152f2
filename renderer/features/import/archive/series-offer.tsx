// A file that is imported alone may belong to a series that is in the library already. A title proves nothing, so it asks.

import { type ReactNode, useMemo, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { OpenedFile as OpenedMeeting } from '../../../../shared/import/open-file.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useKeptMeetings } from '../../../session/library/use-meetings.ts';
import { type ListedSeries, listSeries } from '../../../session/series/series-list.ts';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { PageNotice } from '../import-page.tsx';
import { isSameSeries, seriesName } from './import-archive.ts';
import { useJoinable } from './join-series.ts';
import styles from './series-offer.module.css';

/** The series that has the meeting's title, or a meeting with it, and none on its day. */
export function likelySeries(all: readonly ListedSeries[], { meta, days }: MeetingRecord): string {
  const isAlike = (title: string): boolean => isSameSeries(title, meta.title);
  const found =
    all.find(({ name }) => isAlike(name)) ??
    all.find(({ meetings }) => meetings.some(({ title }) => isAlike(title)));
  const isTaken = found?.meetings.some(({ firstDay }) => firstDay === days[0]?.date);
  return found && seriesName(meta.title) !== '' && meta.series === '' && !isTaken ? found.name : '';
}

/** The name of a series that it could start; '' if that name or its day is taken. */
export function newSeries(all: ListedSeries['meetings'], { meta, days }: MeetingRecord): string {
  const isTaken =
    all.some(
      ({ deletedAt, firstDay, title }) =>
        deletedAt === null && firstDay === days[0]?.date && isSameSeries(title, meta.title),
    ) || listSeries(all).some(({ name }) => isSameSeries(name, meta.title));
  return meta.series !== '' || isTaken ? '' : seriesName(meta.title);
}

/** Once the user has chosen it, `children` gets the meeting with the series, and the meetings that are to join too. */
export function SeriesOffer(props: {
  readonly opened: OpenedMeeting;
  readonly children: (opened: OpenedMeeting, siblings: readonly MeetingId[]) => ReactNode;
}): ReactNode {
  const { opened } = props;
  const all = useKeptMeetings()?.all;
  const sharingOf = useSharingStates();
  const [chosen, setChosen] = useState('');
  // Meetings join by name, and a name never leads into somebody else's series.
  const own = listSeries(all ?? []).filter(({ document, meetings }) =>
    (document ? [document] : meetings).every(({ id }) => !sharingOf(id).room?.guest),
  );
  const existing = opened.kind === 'page' ? likelySeries(own, opened.record) : '';
  const fresh = opened.kind === 'page' && !existing ? newSeries(all ?? [], opened.record) : '';
  const siblings = useJoinable(fresh, ({ title }) => isSameSeries(title, opened.record.meta.title));
  const name = siblings.length > 0 ? fresh : existing;
  const series = chosen === name ? name : '';
  const joined = useMemo(() => {
    const { record } = opened;
    return series ? { ...opened, record: { ...record, meta: { ...record.meta, series } } } : opened;
  }, [opened, series]);
  const offer = name && (
    <section className={styles.offer} aria-label={t('common.series')}>
      <Strip>
        <Checkbox
          label={
            existing
              ? t('library.addToSeries', { name })
              : t('import.startSeries', { name, count: siblings.length })
          }
          checked={series !== ''}
          onChange={(isChosen) => setChosen(isChosen ? name : '')}
        />
      </Strip>
    </section>
  );
  return <PageNotice value={offer}>{props.children(joined, series ? siblings : [])}</PageNotice>;
}
