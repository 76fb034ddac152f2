// Says what the members of a shared series cannot see of it, and offers to share that too.

import { type ReactNode, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { isFinished, tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import { seriesIn } from '../../../../shared/domain/series/series-registers.ts';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import { notAmong } from '../../../session/access/series-parts.ts';
import {
  addToLink,
  archiveIn,
  documentsOf,
  findLink,
  outsideLink,
} from '../../../session/access/series-sharing.ts';
import { useSeriesMembers } from '../../../session/access/use-series-members.ts';
import { requireAnswers } from '../../../session/closed/ask-first.ts';
import { listedDates } from '../../../session/library/meeting-times.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { type KeptMeetings, useKeptMeetings } from '../../../session/library/use-meetings.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { useServices } from '../../../session/services.tsx';
import type { Room } from '../../../session/sync-types.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { Question } from '../members/question.tsx';
import styles from './series-archive.module.css';

/** For the series page. Shows nothing for a series that is private, or shared whole. */
export function SeriesArchive({ seriesId }: { readonly seriesId: MeetingId }): ReactNode {
  const memoryOf = useSharingStates();
  const documents = documentsOf(useKeptMeetings()?.all ?? [], seriesId);
  const link = findLink(documents, memoryOf);
  if (!link) return null;
  return (
    <ArchiveOffer
      seriesId={seriesId}
      archive={archiveIn(outsideLink(documents, memoryOf, link), memoryOf)}
      holder={link}
      link={async () => link}
    />
  );
}

interface ArchiveOfferProps {
  readonly seriesId: MeetingId;
  readonly archive: KeptMeetings['all'];
  /** The room that carries the series link, if there is one yet. */
  readonly holder: Room | null;
  /** Shares the series, if that is still to do. */
  readonly link: () => Promise<Room>;
}

export function ArchiveOffer(props: ArchiveOfferProps): ReactNode {
  return props.archive.some(({ isUntouched }) => !isUntouched) && <Offer {...props} />;
}

function Offer({ seriesId, archive, holder, link }: ArchiveOfferProps): ReactNode {
  const { library } = useServices();
  const { show } = useToasts();
  const registers = useRegisters();
  const [asks, setAsks] = useState(false);
  const ids = new Set(archive.map(({ id }) => id));
  const count = archive.filter(({ kind, isUntouched }) => !kind && !isUntouched).length;
  const tasks = tasksOf(registers ? seriesIn(registers, seriesId).all : []).filter(
    (task) => ids.has(task.of.meeting) && !isFinished(task),
  ).length;
  const facts = [
    count > 0 ? t('share.archive.meetings', { count }) : t('share.archive.documents'),
    ...(tasks > 0 ? [t('share.archive.tasks', { count: tasks })] : []),
  ].join(' ');
  return (
    <>
      <Strip
        boxed
        className={styles.archive}
        actions={
          <Button size="sm" onPress={() => setAsks(true)}>
            {t('share.archive.open')}
          </Button>
        }
      >
        {facts}
      </Strip>
      {asks && (
        <Question
          title={t('share.archive.title')}
          act={t('share.archive.confirm')}
          onClose={() => setAsks(false)}
          run={async () => {
            await requireAnswers([...ids]);
            await addToLink(library, await link(), archive);
            show({ text: t('share.archive.done'), tone: 'ok' });
            setAsks(false);
          }}
        >
          <p>{facts}</p>
          <MeetingList meetings={archive} />
          <Recipients link={holder} />
          <p>{t('share.archive.effect')}</p>
        </Question>
      )}
    </>
  );
}

/** The meetings that are about to be shared, the latest first. */
export function MeetingList({ meetings }: { readonly meetings: KeptMeetings['all'] }): ReactNode {
  const services = useServices();
  const listed = meetings
    .filter(({ kind, isUntouched }) => !kind && !isUntouched)
    .toSorted((a, b) => (b.firstDay ?? '').localeCompare(a.firstDay ?? ''));
  return (
    listed.length > 0 && (
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a long list
      <ul className={styles.meetings} tabIndex={0} aria-label={t('share.archive.list')}>
        {listed.map((each) => (
          <li key={each.id}>
            {each.title || t('common.untitledMeeting')} · {listedDates(each, services) ?? t('library.noDate')}
          </li>
        ))}
      </ul>
    )
  );
}

/** Names those who have joined by the series link. */
export function Recipients({ link }: { readonly link: Room | null }): ReactNode {
  const members = notAmong(useSeriesMembers(link?.invite.series), [], useServices().me.user);
  const names = formatList(members.map(({ name }) => shownName(name)));
  return members.length > 0 && <p>{t('plan.repeat.sharedWith', { names })}</p>;
}
