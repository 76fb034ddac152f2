// Publish: the exported pages themselves, and beside them Save and Send. Format and options are folded away.

import { FileDown, Send } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { currentRegion, displayLanguage } from '../../../shared/domain/calendar/region.ts';
import { type CuesByFile, disclosureTest } from '../../../shared/domain/files/confidential-quotes.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { isLanguage } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { FORMAT_IDS, isRedacted } from '../../../shared/publish/export-formats.ts';
import { hasMinutes } from '../../../shared/publish/publish-options.ts';
import { seriesWhenRead, useRegisters } from '../../session/library/use-registers.ts';
import { useTranscriptCues } from '../../session/meeting/files/use-transcript-cues.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { todayIn } from '../../session/series/series-services.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { DoubtList } from '../../ui/display/doubt-list.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { changedOptions } from './changed-options.ts';
import { type Choices, OMITS_DELETED, optionsOf } from './choices.ts';
import { CompleteFileOptions } from './complete-file-options.tsx';
import { CopyButton } from './copy-button.tsx';
import { CopyWarnings } from './copy-warnings.tsx';
import { SaveStatus } from './export-progress.tsx';
import { FormatCards } from './format-cards.tsx';
import { MinutesState } from './minutes-state.tsx';
import { type CopyOptions, outgoingOf } from './outgoing.ts';
import { passingAnswersOf } from './passing-answers.ts';
import { Preview } from './preview.tsx';
import { PrintSheet } from './print-sheet.ts';
import { PublishOptionsForm } from './publish-options-form.tsx';
import styles from './publish-view.module.css';
import { QuestionList } from './questions/question-list.tsx';
import { SendDialog } from './send-dialog.tsx';
import { type Choose, useChoices } from './use-choices.ts';
import { useDoubts } from './use-doubts.ts';
import { keptRecipients } from './use-recipients.ts';
import { useSave } from './use-save.ts';
import { type Shown, useShownVersion } from './use-shown-version.ts';
import { useWishedPdf } from './use-wished-pdf.ts';
import { VersionPicker } from './version-picker.tsx';

export interface PublishViewProps {
  readonly record: MeetingRecord;
  readonly itemPath: (item: ItemId) => string;
  /** Where history shows what changed between a published version and now. */
  readonly changesHref: (version: string) => string;
  /** A PDF was asked for elsewhere (Ctrl P): made once, then answered. */
  readonly pdfWished: boolean;
  readonly onPdfAnswered: () => void;
  /** Opens with the Send dialog for the minutes, as offered at the end of a meeting. */
  readonly sendsMinutes: boolean;
  readonly onSendClosed: () => void;
}

export function PublishView(props: PublishViewProps) {
  const { id } = useOpenMeeting();
  const all = useRegisters();
  const { meta } = props.record;
  // Once it is shown, a meeting that arrives does not take the view away. A damaged one is never read.
  const [isShown, setShown] = useState(false);
  const series = useMemo(
    () => seriesWhenRead(all && isShown ? { ...all, missing: 0 } : all, id, { meta }),
    [all, isShown, id, meta],
  );
  if (series !== undefined && !isShown) setShown(true);
  if (series !== undefined) return <WithSeries {...props} series={series} />;
  return (
    all && (
      <Strip
        role="status"
        actions={
          <Button size="sm" onPress={() => setShown(true)}>
            {t('publish.skipLoading')}
          </Button>
        }
      >
        {t('publish.loading', { count: all.missing })}
      </Strip>
    )
  );
}

function WithSeries(props: PublishViewProps & { readonly series: Series | null }) {
  const { record, series } = props;
  const [choices, choose] = useChoices(record.meta.series, series);
  // A transcript that arrives later does not take the view away.
  const [cues, setCues] = useState<CuesByFile | null>(null);
  const read = useTranscriptCues();
  if (read && read !== cues) setCues(read);
  // Nothing is shown or saved while the kept choices and the transcripts are being read.
  return choices && cues && <Publish {...props} {...{ choices, choose, cues }} />;
}

function Publish(
  props: PublishViewProps & {
    readonly series: Series | null;
    readonly choices: Choices;
    readonly choose: Choose;
    readonly cues: CuesByFile;
  },
) {
  const { record: stored, series, choices, choose, pdfWished } = props;
  const [open, services] = [useOpenMeeting(), useServices()];
  const { now, ownZone } = services;
  const today = todayIn(services, stored.meta.timeZone);
  const passing = useStore(passingAnswersOf(open.doc));
  // Not in the view's first render, which has to end before the typesetter can start.
  const outgoing = useMemo(
    () => outgoingOf(open, stored, series, today, passing),
    [open, stored, series, today, passing],
  );
  const { record } = outgoing;
  // Asked for anew on each visit: the next file may be for somebody else.
  const [omitDeleted, setOmitDeleted] = useState(OMITS_DELETED);
  const saving = useSave(series, omitDeleted);
  const withdrawConfidential = (): void => {
    if (choices.meeting.confidential) choose('meeting', { confidential: false });
  };
  const save = async (...what: Parameters<typeof saving.save>): Promise<boolean> => {
    const isSaved = Boolean(await saving.save(...what));
    if (isSaved) withdrawConfidential();
    return isSaved;
  };
  const [sending, setSending] = useState<'minutes' | 'chosen' | null>(props.sendsMinutes ? 'minutes' : null);
  const format = FORMAT_IDS.find((id) => id === choices.meeting.format) ?? 'pdf';
  const { paper, clock, dateOrder } = currentRegion();
  const language = displayLanguage();
  const working = useMemo(() => {
    const usual = { now: now(), paper };
    const user = {
      ownZone,
      region: { clock, dateOrder },
      fallbackLanguage: isLanguage(language) ? language : 'en',
    };
    const chosen = optionsOf(choices, format, record, usual);
    const to = keptRecipients(series, chosen);
    return {
      options: { ...chosen, ...user, ...(to && format === 'eml' && { mail: { to } }) },
      pdfOptions: { ...optionsOf(choices, 'pdf', record, usual), ...user },
      minutesOptions: { ...optionsOf({ ...choices, meeting: {} }, 'pdf', record, usual), ...user },
    };
  }, [choices, format, record, series, now, ownZone, paper, clock, dateOrder, language]);

  const versions = useShownVersion(outgoing);
  const discloses = useMemo(() => disclosureTest(record, props.cues), [record, props.cues]);
  const [shown, pdf, minutes] = useMemo((): readonly [Shown, Shown, Shown] => {
    const show = (chosen: CopyOptions): Shown => {
      const version = versions.show(chosen);
      return { ...version, options: { ...version.options, discloses } };
    };
    const asPdf = show(working.pdfOptions);
    const whole = { outgoing, options: { ...working.options, discloses }, problem: '' };
    return [
      format === 'pdf' ? asPdf : isRedacted(format) ? show(working.options) : whole,
      asPdf,
      show(working.minutesOptions),
    ];
  }, [versions, working, outgoing, format, discloses]);
  const { options, problem } = shown;
  const sent = sending === 'minutes' ? minutes : pdf;
  const versionOptions = useMemo(
    () => ({
      ...(working.pdfOptions.what === 'minutes' ? working.pdfOptions : working.minutesOptions),
      discloses,
    }),
    [working, discloses],
  );
  // Copying and the PDF shortcut work whichever format is chosen.
  const copies = useMemo(
    () => [...new Set(isRedacted(format) ? [shown, pdf] : [pdf])].filter((copy) => copy.problem === ''),
    [format, shown, pdf],
  );
  const doubts = useDoubts(copies, props.itemPath);
  const printed = pdf.problem ? { ...working.pdfOptions, discloses } : pdf.options;

  const changes =
    !isRedacted(format) && !omitDeleted
      ? [t('publish.changed.with', { parts: t('publish.option.deleted') })]
      : changedOptions(shown.outgoing.record, format, options, paper);

  useWishedPdf(pdfWished, props.onPdfAnswered, async () => doubts.mayLeave(pdf) && save('pdf', pdf.options));

  return (
    <div className={styles.view}>
      <PrintSheet options={printed} series={series} files={pdf.outgoing.record.attachments} />
      <section className={styles.options} aria-label={t('publish.options')} data-region>
        <div className={styles.lead}>
          <h1>{t(`publish.heading.${options.what}`)}</h1>
          <div className={styles.buttons}>
            <Button
              variant="primary"
              size="lg"
              icon={<FileDown />}
              isDisabled={problem !== ''}
              onPress={() => doubts.mayLeave(shown) && void save(format, options)}
            >
              {t(`publish.save.${format}`)}
            </Button>
            <Button
              size="lg"
              icon={<Send />}
              isDisabled={pdf.problem !== ''}
              onPress={() => setSending('chosen')}
            >
              {t('publish.send.open')}
            </Button>
            <CopyButton shown={pdf} mayLeave={() => doubts.mayLeave(pdf)} onCopied={withdrawConfidential} />
          </div>
          {isRedacted(format) && options.what === 'minutes' && (
            <VersionPicker publications={record.publications} shown={versions} />
          )}
          <SaveStatus saving={saving} />
          <CopyWarnings
            outgoing={shown.outgoing}
            format={format}
            options={options}
            itemPath={props.itemPath}
          />
        </div>
        <div className={styles.scroll}>
          {!sending && <DoubtList {...doubts.list} />}
          <details className={styles.choice}>
            <summary>{t('publish.showOptions')}</summary>
            <FormatCards value={format} onChange={(id) => choose('meeting', { format: id })} />
            {isRedacted(format) ? (
              <PublishOptionsForm
                record={shown.outgoing.record}
                onAdjust={options.version && versions.adjust}
                format={format}
                options={options}
                choose={choose}
              />
            ) : (
              <CompleteFileOptions format={format} omitDeleted={omitDeleted} onOmitDeleted={setOmitDeleted} />
            )}
          </details>
          {changes.length > 0 && <p className={styles.changes}>{changes.join(' · ')}</p>}
          {!options.version && !sending && (
            <QuestionList record={record} scope={options} itemPath={props.itemPath} />
          )}
          {hasMinutes(pdf.options.what) && (
            <MinutesState
              options={versionOptions}
              record={record}
              series={series}
              changesHref={props.changesHref}
              itemPath={props.itemPath}
            />
          )}
        </div>
      </section>
      {problem ? (
        <main aria-label={t('publish.preview.title')}>
          <Empty title={t('history.openFailed')} text={problem} />
        </main>
      ) : (
        <Preview format={format} record={shown.outgoing.record} options={options} />
      )}
      {sending && (
        <SendDialog
          outgoing={sent.outgoing}
          options={sent.options}
          versionOptions={sending === 'minutes' ? working.minutesOptions : versionOptions}
          itemPath={props.itemPath}
          onClose={(madeCopy) => {
            setSending(null);
            if (sending === 'minutes') props.onSendClosed();
            if (madeCopy) withdrawConfidential();
          }}
        />
      )}
    </div>
  );
}
