// Import: choose, drop or paste; look at what was understood beside what was not; then make the meeting in one step.

import { FolderOpen } from 'lucide-react';
import { useState } from 'react';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { formatList, t, translate } from '../../../shared/i18n/translate.ts';
import { IMPORT_FORMATS, type ImportFormat } from '../../../shared/import/import-formats.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import type { FileSelection } from '../../../shared/ipc/file-selection.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { ArchiveReview } from './archive/archive-review.tsx';
import { SeriesOffer } from './archive/series-offer.tsx';
import { ImportPage, Progress } from './import-page.tsx';
import { ImportReview } from './import-review.tsx';
import styles from './import-view.module.css';
import { MergeStep } from './merge/merge-step.tsx';
import { SkippedFiles } from './skipped-files.tsx';
import { useAnswers } from './use-answers.ts';
import { type ReadFile, useReading } from './use-reading.ts';

export interface ImportViewProps {
  /** What waits to be imported; a file dropped or pasted anywhere arrives here too. */
  readonly source: OpenedFile | null;
  readonly homeHref: string;
  /** The list of a series' meetings; of all meetings for ''. */
  readonly seriesHref: (series: string) => string;
  readonly onChooseFile: () => void;
  /** `isHeld` is true for the minutes of a meeting that has taken place. */
  readonly onImported: (id: MeetingId, isHeld: boolean) => void;
}

export function ImportView(props: ImportViewProps) {
  const { source } = props;
  // Each new source starts afresh, even under the same name.
  const [shown, setShown] = useState({ source, key: 0 });
  if (shown.source !== source) setShown({ source, key: shown.key + 1 });
  return source ? (
    <Steps key={shown.key} {...props} source={source} />
  ) : (
    <Start {...props} refused={[]} name="" />
  );
}

function Steps(props: ImportViewProps & { readonly source: FileSelection }) {
  const { source, homeHref } = props;
  const { now, ownZone } = useServices();
  const { answers, onAnswers, forget } = useAnswers(source);
  const { files, isBusy, done, total } = useReading(source, answers);
  const documents = files?.filter(({ isSkipped }) => !isSkipped) ?? [];
  const first = documents[0] ?? files?.[0];
  const name = total > 1 ? t('import.fileCount', { count: total }) : source.name;
  if (!files || !first) {
    return (
      <ImportPage homeHref={homeHref} name={name}>
        <Progress
          text={t('import.reading', { name })}
          done={done}
          total={total}
          onCancel={() => location.assign(homeHref)}
        />
      </ImportPage>
    );
  }
  const asking = { answers, onAnswers, isBusy };
  const { result } = first;
  if (!files.some((file) => file.result.ok))
    return <Start {...props} refused={files} name={source.others?.length ? name : source.name} />;
  if (!result.ok || documents.length > 1 || result.value.earlier) {
    const toSeries = (series: string): (() => void) => {
      location.replace(props.seriesHref(series));
      const [{ hash }, remember] = [location, forget()];
      return () => {
        remember();
        // The series may have gone with its meetings.
        if (location.hash === hash) location.replace(homeHref);
      };
    };
    return <ArchiveReview files={files} homeHref={homeHref} asking={asking} onImported={toSeries} />;
  }
  const onImported = (id: MeetingId): void => {
    forget();
    props.onImported(id, isHeld(result.value.record, wallTime(now(), ownZone).date));
  };
  return (
    <MergeStep opened={result.value} name={source.name} homeHref={homeHref} onOpen={onImported}>
      <SeriesOffer opened={result.value}>
        {(opened, siblings) => (
          <ImportReview
            source={first.source}
            opened={opened}
            siblings={siblings}
            files={files}
            homeHref={homeHref}
            asking={asking}
            onImported={onImported}
          />
        )}
      </SeriesOffer>
    </MergeStep>
  );
}

function isHeld({ days }: MeetingRecord, today: CalendarDate): boolean {
  const hasMinutes = agendaItems(days).some(({ minutes }) => plainText(minutes.content) !== '');
  return hasMinutes && days.every(({ date }) => date <= today);
}

const FORMATS = Object.keys(IMPORT_FORMATS) as readonly ImportFormat[];

function Start(props: {
  /** The files that were chosen, of which none can be imported. */
  readonly refused: readonly ReadFile[];
  readonly name: string;
  readonly homeHref: string;
  readonly onChooseFile: () => void;
}) {
  const { refused, name } = props;
  const [first] = refused;
  const only = refused.length === 1 && first?.source.name === name && !first.result.ok && first.result.error;
  return (
    <ImportPage homeHref={props.homeHref} name={props.name}>
      <main className={styles.start}>
        <div className={styles.dropArea}>
          {first && (
            <Strip tone="warn" boxed role="status" className={styles.problem}>
              <strong>{only ? t('import.failed', { name }) : t('library.noneImportable')}</strong>{' '}
              {only && translate(only.reason)}
            </Strip>
          )}
          {!only && <SkippedFiles files={refused} />}
          <h2>{t('import.heading')}</h2>
          <p>{t('import.intro', { formats: formatList(FORMATS.map((id) => t(`import.format.${id}`))) })}</p>
          <Button variant="primary" icon={<FolderOpen />} onPress={props.onChooseFile}>
            {t('import.chooseFiles')}
          </Button>
        </div>
      </main>
    </ImportPage>
  );
}
