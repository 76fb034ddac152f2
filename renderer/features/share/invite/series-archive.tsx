// Says what the members of a shared series cannot see of it, and offers to share that too.

import { type ReactNode, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { isClosed, tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import { seriesIn } from '../../../../shared/domain/series/series-registers.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { addToLink, documentsOf, findLink, outsideLink } from '../../../session/access/series-sharing.ts';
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
      archive={outsideLink(documents, memoryOf, link)}
      link={async () => link}
    />
  );
}

interface ArchiveOfferProps {
  readonly seriesId: MeetingId;
  readonly archive: KeptMeetings['all'];
  /** Shares the series, if that is still to do. */
  readonly link: () => Promise<Room>;
}

export function ArchiveOffer(props: ArchiveOfferProps): ReactNode {
  return props.archive.some(({ isUntouched }) => !isUntouched) && <Offer {...props} />;
}

function Offer({ seriesId, archive, link }: ArchiveOfferProps): ReactNode {
  const { library } = useServices();
  const { show } = useToasts();
  const registers = useRegisters();
  const [asks, setAsks] = useState(false);
  const ids = new Set(archive.map(({ id }) => id));
  const count = archive.filter(({ kind, isUntouched }) => !kind && !isUntouched).length;
  const tasks = tasksOf(registers ? seriesIn(registers, seriesId).all : []).filter(
    (task) => ids.has(task.of.meeting) && !isClosed(task),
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
            await addToLink(library, await link(), archive);
            show({ text: t('share.archive.done'), tone: 'ok' });
            setAsks(false);
          }}
        >
          <p>{facts}</p>
          <p>{t('share.archive.effect')}</p>
        </Question>
      )}
    </>
  );
}
