// What was planned against what it took, for every day that had time. For looking back, and for planning the next one.

import { ChevronLeft, Copy, Download } from 'lucide-react';
import { Fragment, useMemo } from 'react';
import { Link } from 'wouter';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { writeCells, writeCsv } from '../../../shared/domain/files/csv.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { endWord } from '../../../shared/domain/run/pace-word.ts';
import {
  deltaWord,
  heldDays,
  minutesOf,
  type ReportDay,
  type ReportLine,
  reportRun,
  timesWord,
} from '../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { copyText } from '../../platform/copy-text.ts';
import { HostError } from '../../platform/host.ts';
import { useMeeting, useOpenMeeting } from '../../session/meeting-context.tsx';
import { clockOf } from '../../session/run/pace-words.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/button.tsx';
import { cx } from '../../ui/cx.ts';
import { Empty } from '../../ui/empty.tsx';
import { useToasts } from '../../ui/toast.tsx';
import { CorrectTimes } from './correct-times.tsx';
import { timesRows } from './times-rows.ts';
import styles from './times-view.module.css';

/** Stands in the address where an item's id would. */
export const TIMES = 'times' as ItemId;

export function TimesView() {
  const { id } = useOpenMeeting();
  const { ownZone } = useServices();
  const days = useMeeting((meeting) => meeting.days);
  const events = useMeeting((meeting) => meeting.run);
  const zone = useMeeting((meeting) => meeting.meta.timeZone) ?? ownZone;
  const run = useMemo(() => deriveRun(events), [events]);
  const report = useMemo(() => heldDays(reportRun(days, run, zone)), [days, run, zone]);
  return (
    <main className={styles.page} aria-label="Planned vs. actual">
      <div className={styles.sheet}>
        <Link href={`/m/${id}/run`} className={styles.back}>
          <ChevronLeft size={16} /> Back to the run
        </Link>
        <div className={styles.head}>
          <h1>Planned vs. actual</h1>
          {report.length > 0 && <Ways report={report} zone={zone} />}
        </div>
        {report.length === 0 && (
          <Empty
            title="Nothing is over yet"
            text="What an item took stands here as soon as the next one begins."
          />
        )}
        {report.map((day) => (
          <Fragment key={day.day.id}>
            <DayTimes report={day} zone={zone} />
            <CorrectTimes day={day.day} date={day.date} zone={zone} />
          </Fragment>
        ))}
      </div>
    </main>
  );
}

function Ways({ report, zone }: { readonly report: readonly ReportDay[]; readonly zone: TimeZone }) {
  const { host } = useServices();
  const toasts = useToasts();
  const title = useMeeting((meeting) => meeting.meta.title);
  const copy = async () => {
    const copied = await copyText(writeCells(timesRows(report, zone)));
    toasts.show(
      copied ? { text: 'Copied as a table', tone: 'ok' } : { text: 'The clipboard could not be used.' },
    );
  };
  const save = async () => {
    // The mark at the start tells spreadsheets that accents are UTF-8.
    const bytes = new TextEncoder().encode(`\uFEFF${writeCsv(timesRows(report, zone))}`);
    const name = `${title.replace(/[^\p{L}\p{N} ,-]+/gu, ' ').trim() || 'Meeting'}, times.csv`;
    try {
      if ((await host.saveFile({ name, type: 'text/csv', bytes })) === 'saved') {
        toasts.show({ text: `Saved ${name}`, tone: 'ok' });
      }
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      toasts.show({ text: error.message, tone: 'warn' });
    }
  };
  return (
    <span className={styles.ways}>
      <Button icon={<Copy size={16} />} onPress={copy}>
        Copy
      </Button>
      <Button icon={<Download size={16} />} onPress={save}>
        Save CSV
      </Button>
    </span>
  );
}

function DayTimes({ report, zone }: { readonly report: ReportDay; readonly zone: TimeZone }) {
  const { blocks, date, late, sums } = report;
  const lines = blocks.flatMap((block) => block.lines);
  const longest = Math.max(1, ...lines.flatMap((line) => [line.planned ?? 0, line.spent ?? 0]));
  const word = late === null ? null : endWord(late);
  return (
    <table className={styles.table}>
      <caption>
        <h2>{formatDate(date, 'weekday')}</h2>
        <span>
          {timesWord(report, (at) => clockOf(at, zone, date))}
          {word && (
            <>
              , <b className={cx(word.tone !== 'neutral' && styles[word.tone])}>{word.text.toLowerCase()}</b>
            </>
          )}
        </span>
      </caption>
      <thead>
        <tr>
          <th scope="col">Started</th>
          <th scope="col">Item</th>
          <th scope="col">Planned</th>
          <th scope="col">Actual</th>
          <th scope="col">Over</th>
          <td aria-hidden />
        </tr>
      </thead>
      {blocks.map(({ block, lines: own, over: blockOver }, index) => (
        <tbody key={block.id}>
          <tr className={styles.block}>
            <th scope="rowgroup" colSpan={4}>
              {block.title || (blocks.length > 1 ? `Section ${index + 1}` : 'Agenda')}
            </th>
            <td>{own.some(({ over: each }) => each !== null) && deltaWord(blockOver)}</td>
            <td aria-hidden />
          </tr>
          {own.map((line) => (
            <Line key={line.item} line={line} zone={zone} longest={longest} />
          ))}
        </tbody>
      ))}
      <tfoot>
        {sums.map(({ title, planned, spent, over }) => (
          <tr key={title} className={styles.sum}>
            <td />
            <th scope="row">{title}</th>
            <td>{minutesOf(planned)}</td>
            <td>{minutesOf(spent)}</td>
            <td>{deltaWord(over)}</td>
            <td aria-hidden />
          </tr>
        ))}
      </tfoot>
    </table>
  );
}

function Line(props: { readonly line: ReportLine; readonly zone: TimeZone; readonly longest: number }) {
  const { line, zone, longest } = props;
  const { plannedStart, start, planned, isLive, spent, over } = line;
  const part = (length: number | null) => `${((length ?? 0) / longest) * 100}%`;
  const isOver = over !== null && over > 0;
  return (
    <tr className={cx(spent === null && styles.open)}>
      <td>{start === null ? plannedStart && clockOf(plannedStart, zone) : clockOf(start, zone)}</td>
      <th scope="row">{line.title}</th>
      <td>{planned === null ? '' : minutesOf(planned)}</td>
      <td>{isLive ? 'live now' : spent === null ? 'not run' : minutesOf(spent)}</td>
      <td className={cx(over !== null && (isOver ? styles.over : styles.ok))}>
        {over !== null && deltaWord(over)}
      </td>
      <td aria-hidden className={styles.chart}>
        {spent !== null && (
          <span>
            <i className={cx(isOver && styles.long)} style={{ width: part(spent) }} />
            {planned !== null && <b style={{ left: part(planned) }} />}
          </span>
        )}
      </td>
    </tr>
  );
}
