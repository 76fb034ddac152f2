// The fidelity report before the meeting is made: the outline of what was understood, and everything that was not, with
// its place in the source. A missing date must be given; the time zone may be decided later.

import { ArrowDownToLine } from 'lucide-react';
import { useMemo, useState } from 'react';
import { disputedTitles } from '../../../shared/domain/disputes.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { datesOfMeeting } from '../../../shared/domain/run/held-dates.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { OpenedFile as OpenedMeeting } from '../../../shared/import/open-file.ts';
import { isDateQuestion } from '../../../shared/import/report/fidelity-report.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { isSameDay } from '../../session/library/duplicates.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import { EarlierNotice } from './archive/earlier-notice.tsx';
import { importArchive } from './archive/import-archive.ts';
import type { Asking } from './date-questions.tsx';
import { ImportPage, Notice } from './import-page.tsx';
import { MeetingPreview } from './meeting-preview.tsx';
import { OriginalChoice } from './original-choice.tsx';
import { ReviewPanes } from './review-panes.tsx';
import { sortFindings } from './sort-findings.ts';
import { useDuplicates } from './use-duplicates.ts';
import type { ReadFile } from './use-reading.ts';

export function ImportReview(props: {
  readonly source: OpenedFile;
  readonly opened: OpenedMeeting;
  /** Meetings of the library that are to form a series with it. */
  readonly siblings: readonly MeetingId[];
  /** With the skipped files of its archive. */
  readonly files: readonly ReadFile[];
  readonly homeHref: string;
  readonly asking: Asking;
  readonly onImported: (id: MeetingId) => void;
}) {
  const { source, opened, asking } = props;
  const services = useServices();
  const [timeZone, setZone] = useState<TimeZone | null>(null);
  const base = opened.record;
  const record: MeetingRecord = { ...base, meta: { ...base.meta, timeZone: base.meta.timeZone ?? timeZone } };
  const { busy, problem, submit } = useSubmit();
  const duplicates = useDuplicates(
    useMemo(() => [{ source, opened }], [source, opened]),
    busy,
  );
  // A file with a history was asked about in the merge step.
  const duplicate = opened.history ? undefined : duplicates?.[0];
  // On another day, it may be an agenda that is used again.
  const isRepeat = duplicate !== undefined && isSameDay(duplicate, datesOfMeeting(record));
  const questions = opened.report.findings.filter(isDateQuestion).length;
  const lines = sortFindings(opened.report.findings).groups.flatMap(({ findings }) => findings).length;

  const importIt = () =>
    submit(async () => {
      const entry = {
        key: '',
        label: '',
        source,
        opened: { ...opened, record },
        sharesFile: false,
        isRepeat,
      };
      const { attachesOriginals } = asking.answers;
      const options = {
        series: record.meta.series,
        timeZone: null,
        joining: props.siblings,
        attachesOriginals,
      };
      for (const id of (await importArchive(services, [entry], options)).made) props.onImported(id);
    });

  return (
    <ImportPage
      homeHref={props.homeHref}
      name={source.name}
      action={
        <Button
          variant="primary"
          icon={<ArrowDownToLine />}
          isDisabled={busy || asking.isBusy || questions > 0 || duplicates === null}
          onPress={() => void importIt()}
        >
          {busy ? t('import.importing') : isRepeat ? t('import.importCopy') : t('import.importMeeting')}
        </Button>
      }
    >
      <ReviewPanes
        source={source}
        opened={opened}
        asking={asking}
        files={props.files}
        zone={timeZone}
        onZone={!opened.history && base.meta.timeZone === null && base.days.length > 0 ? setZone : undefined}
      >
        {problem && (
          <Strip tone="over" boxed role="status">
            <strong>{t('import.nothingImported')}</strong> {problem}
          </Strip>
        )}
        {duplicate && (
          <Notice action={t('import.openExisting')} onAction={() => props.onImported(duplicate.id)}>
            {t(isRepeat ? 'import.alreadyHave' : 'import.importedBefore')}
          </Notice>
        )}
        {opened.kind === 'page' && (
          <EarlierNotice series={record.meta.series} siblings={props.siblings} records={[record]} />
        )}
        {disputedTitles(record).length > 0 && (
          <Notice>{t('import.disputed', { titles: disputedTitles(record).join(', ') })}</Notice>
        )}
        <OriginalChoice files={[{ source, opened }]} asking={asking} />
        <MeetingPreview record={record} isDated={questions === 0}>
          {questions > 0 ? t('import.confirmDate') : lines > 0 && t('import.linesToReview', { count: lines })}
        </MeetingPreview>
      </ReviewPanes>
    </ImportPage>
  );
}
