// The review of many meetings at once: several files, rolling notes or a calendar.

import { ArrowDownToLine } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useLocation } from 'wouter';
import { useHistoryState } from 'wouter/use-browser-location';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { isDateQuestion } from '../../../../shared/import/report/fidelity-report.ts';
import { useKeptMeetings } from '../../../session/library/use-meetings.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { type Asking, DateOrderQuestion } from '../date-questions.tsx';
import { ImportPage, Notice, Progress } from '../import-page.tsx';
import styles from '../import-view.module.css';
import { OriginalChoice } from '../original-choice.tsx';
import { SkippedFiles } from '../skipped-files.tsx';
import { useDuplicates } from '../use-duplicates.ts';
import type { ReadFile } from '../use-reading.ts';
import { ArchiveRow } from './archive-row.tsx';
import { EarlierNotice } from './earlier-notice.tsx';
import { FileReview } from './file-review.tsx';
import { archiveEntries, importArchive } from './import-archive.ts';
import { useJoinable } from './join-series.ts';
import { useSeriesCard } from './series-card.tsx';
import { isSameSeries, suggestSeries, unrelatedEntries } from './series-name.ts';

export interface ArchiveReviewProps {
  readonly files: readonly ReadFile[];
  readonly asking: Asking;
  readonly homeHref: string;
  /** Returns what Undo calls. */
  readonly onImported: (series: string) => () => void;
}

export function ArchiveReview({ files, asking, homeHref, onImported }: ArchiveReviewProps) {
  const services = useServices();
  const toasts = useToasts();
  const entries = useMemo(() => archiveEntries(files), [files]);
  const { answers, onAnswers } = asking;
  const choose = (change: typeof answers.list): void =>
    onAnswers({ ...answers, list: { ...answers.list, ...change } });
  const [suggested, others] = useMemo(
    () => [suggestSeries(entries), unrelatedEntries(entries)] as const,
    [entries],
  );
  const {
    series = suggested,
    takesAll = series !== suggested,
    joinsKnown = true,
    choices = {},
  } = answers.list ?? {};
  const [done, setDone] = useState<number | null>(null);
  const duplicates = useDuplicates(entries, done !== null);
  const [problem, setProblem] = useState('');
  // A file's review is a step in the history, so that Back leads to the list.
  const [path, go] = useLocation();
  const viewed = useHistoryState<{ reviewed?: string } | null>()?.reviewed;
  const [lastViewed, setLastViewed] = useState('');
  if (viewed && viewed !== lastViewed) setLastViewed(viewed);
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);

  const chosen = entries.filter(
    (entry, index) => choices[entry.label] ?? !(entry.isRepeat || duplicates?.[index]),
  );
  const unrelated = others.filter((entry) => chosen.includes(entry));
  const joinable = useJoinable(
    series.trim(),
    ({ id, title }) =>
      (suggested !== '' && isSameSeries(title, suggested)) ||
      entries.some((entry, i) => duplicates?.[i]?.id === id && (takesAll || !others.includes(entry))),
  );
  // As text, the selection stays the same from one render to the next, so that typing reads no minutes again.
  const selection = entries
    .map(
      (entry, i) =>
        chosen.includes(entry) &&
        !entry.isRepeat &&
        !duplicates?.[i] &&
        (takesAll || !others.includes(entry)),
    )
    .map(Number)
    .join('');
  const members = useMemo(() => entries.filter((_, i) => selection[i] === '1'), [entries, selection]);
  const isKnown = useKeptMeetings()?.all.some(
    (each) => each.deletedAt === null && each.series === series.trim(),
  );
  const card = useSeriesCard(members, series.trim() !== '' && !isKnown);
  const undated = chosen.filter(({ opened }) => opened.report.findings.some(isDateQuestion));
  const name =
    files.length === 1 ? (files[0]?.source.name ?? '') : t('import.fileCount', { count: files.length });

  const run = async (): Promise<void> => {
    running.current = new AbortController();
    const { signal } = running.current;
    setDone(0);
    try {
      const { made, remove } = await importArchive(services, chosen, {
        series: series.trim(),
        unrelated: takesAll ? [] : unrelated,
        timeZone: card.timeZone,
        starts: card.series,
        known: entries.filter((_, index) => duplicates?.[index]),
        joining: joinsKnown ? joinable : [],
        attachesOriginals: answers.attachesOriginals,
        signal,
        onProgress: setDone,
      });
      const onUndo = onImported(takesAll || unrelated.length === 0 ? series.trim() : '');
      const undo = (): void => {
        remove().then(onUndo, () => toasts.show({ text: t('import.undoFailed'), tone: 'warn' }));
      };
      toasts.show({ text: t('import.importedCount', { count: made.length }), undo });
    } catch (error) {
      setProblem(signal.aborted ? t('import.cancelled') : errorText(error));
      setDone(null);
    }
  };

  if (done !== null) {
    return (
      <ImportPage homeHref={homeHref} name={name}>
        <Progress
          text={t('import.importingCount', { count: chosen.length })}
          done={done}
          total={chosen.length}
          onCancel={() => running.current?.abort()}
        />
      </ImportPage>
    );
  }
  const [file = 0, meeting = 0] = lastViewed.split('/').map(Number);
  const shown = viewed ? files[file] : undefined;
  if (shown?.result.ok) {
    return (
      <FileReview
        source={shown.source}
        opened={shown.result.value}
        index={meeting}
        asking={asking}
        others={files.filter((one) => one !== shown)}
        homeHref={homeHref}
        onClose={() => history.back()}
      />
    );
  }
  const isReady =
    chosen.length > 0 && undated.length === 0 && duplicates !== null && !asking.isBusy && card.isValid;
  const skipUndated = (): void =>
    choose({
      choices: { ...choices, ...Object.fromEntries(undated.map((entry) => [entry.label, false])) },
    });
  return (
    <ImportPage
      homeHref={homeHref}
      name={name}
      action={
        <Button variant="primary" icon={<ArrowDownToLine />} isDisabled={!isReady} onPress={() => void run()}>
          {t('import.importCount', { count: chosen.length })}
        </Button>
      }
    >
      <div className={styles.review}>
        <main className={styles.understood} aria-label={t('import.meetingsFound')}>
          <div className={styles.column}>
            {problem && (
              <Notice>
                <strong>{t('import.nothingImported')}</strong> {problem}
              </Notice>
            )}
            <h2>{t('import.foundCount', { count: entries.length })}</h2>
            <p className={styles.kept}>
              {t('import.duplicatesSkipped')}{' '}
              {entries.some(({ sharesFile }) => sharesFile) && t('import.sharedOriginal')}
            </p>
            <OriginalChoice files={chosen.filter(({ sharesFile }) => !sharesFile)} asking={asking} />
            <EarlierNotice
              series={series.trim()}
              siblings={joinsKnown ? joinable : []}
              records={chosen.flatMap(({ opened }) => (opened.kind === 'page' ? opened.record : []))}
            />
            {undated.length > 0 && (
              <Notice action={t('import.skipUndated')} onAction={skipUndated}>
                {t('import.confirmDates', { count: undated.length })}
              </Notice>
            )}
            <ul className={styles.day}>
              {entries.map((entry, index) => (
                <ArchiveRow
                  key={entry.key}
                  entry={entry}
                  asking={asking}
                  isChosen={chosen.includes(entry)}
                  isDuplicate={duplicates?.[index] !== undefined}
                  hasFocus={entry.key === lastViewed}
                  onReview={() => go(path, { state: { reviewed: entry.key } })}
                  onChosen={(isChosen) => choose({ choices: { ...choices, [entry.label]: isChosen } })}
                />
              ))}
            </ul>
          </div>
        </main>
        <aside className={styles.findings} aria-label={t('import.options')}>
          <DateOrderQuestion
            asking={asking}
            findings={entries.flatMap(({ opened }) => opened.report.findings)}
          />
          <div className={styles.ask} data-answered>
            <TextField
              label={t('common.series')}
              description={t('import.seriesHint')}
              value={series}
              onChange={(series) => choose({ series })}
            />
            {series.trim() !== '' && unrelated.length > 0 && (
              <Checkbox
                label={t('import.includeUnrelated', {
                  title: unrelated[0]?.opened.record.meta.title ?? '',
                  more: unrelated.length - 1,
                })}
                checked={takesAll}
                onChange={(takesAll) => choose({ takesAll })}
              />
            )}
            {joinable.length > 0 && chosen.length > 0 && (
              <Checkbox
                label={t('import.joinKnown', { count: joinable.length })}
                checked={joinsKnown}
                onChange={(joinsKnown) => choose({ joinsKnown })}
              />
            )}
            {card.fields}
          </div>
          <SkippedFiles files={files} />
        </aside>
      </div>
    </ImportPage>
  );
}
