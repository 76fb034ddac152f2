// What was planned against what it took, for every day that had time. For looking back, and for planning the next one.

import { ChevronLeft } from 'lucide-react';
import { Fragment, useMemo } from 'react';
import { Link } from 'wouter';
import { readRecord } from '../../../../shared/doc/record.ts';
import type { DayFormat, TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { type CallSource, mergeCallSecrets } from '../../../../shared/domain/plan/call-secrets.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { hasPlannedLength } from '../../../../shared/domain/plan/plan-times.ts';
import { datesOfMeeting } from '../../../../shared/domain/run/held-dates.ts';
import { promisedDay } from '../../../../shared/domain/run/promised-plan.ts';
import { isDayEnd } from '../../../../shared/domain/run/run-order.ts';
import {
  deltaWord,
  heldDays,
  minutesOf,
  type ReportDay,
  type ReportLine,
  reportRun,
} from '../../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { datedName } from '../../../../shared/publish/dated-name.ts';
import { redactReport } from '../../../../shared/publish/gate/rows.ts';
import { useTableExport } from '../../../session/library/exports/use-table-export.tsx';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { discreetTitle } from '../../../session/meeting/agenda/item-title.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { endWord } from '../../../session/meeting/run/pace-words.ts';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { type Printed, usePrinted } from '../../../stores/printing.ts';
import { cx } from '../../../ui/cx.ts';
import { Empty } from '../../../ui/display/empty.tsx';
import { MenuButton } from '../../../ui/overlays/menu.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { CorrectTimes } from './correct-times.tsx';
import { ReplacePlan } from './replace-plan.tsx';
import { reportedDay, timesRows, timesWord } from './times-rows.ts';
import styles from './times-view.module.css';

/** Stands in the address where an item's id would. */
export const TIMES = 'times' as ItemId;

export function TimesView() {
  const { id } = useOpenMeeting();
  const readCalls = useCallSource();
  const times = useTimeFormat();
  const days = useMeeting((meeting) => meeting.days);
  const events = useMeeting((meeting) => meeting.run);
  const zone = times.meetingZone ?? times.ownZone;
  const run = useMemo(() => deriveRun(events), [events]);
  const report = useMemo(
    () =>
      heldDays(
        reportRun(
          days.map((day) => promisedDay(day, run, events, zone)),
          run,
          zone,
        ),
      ),
    [days, run, events, zone],
  );
  const [shown, printed] = usePrinted(report, (all) => redactReport(all, readCalls()));
  return (
    <main className={styles.page} aria-label={t('run.times.title')}>
      <div className={styles.sheet}>
        <Link href={`/m/${id}/run`} className={styles.back}>
          <ChevronLeft size={16} /> {t('run.times.back')}
        </Link>
        <div className={styles.head}>
          <h1 {...printed}>{t('run.times.title')}</h1>
          {report.length > 0 && <Ways report={report} zone={zone} />}
        </div>
        {report.length === 0 && <Empty title={t('run.times.empty')} text={t('run.times.emptyHint')} />}
        {shown.map((day) => (
          <Fragment key={day.day.id}>
            <DayTimes report={day} times={times} printed={printed} />
            {shown === report && (
              <div className={styles.actions}>
                <CorrectTimes day={day.day} format={reportedDay(times, day)} zone={zone} />
                <ReplacePlan day={day.day.id} format={reportedDay(times, day)} zone={zone} />
              </div>
            )}
          </Fragment>
        ))}
      </div>
    </main>
  );
}

/** Reads what identifies a passcode in an item's title, which may have come from another meeting. */
function useCallSource(): () => CallSource {
  const { doc } = useOpenMeeting();
  const meetings = useRegisters()?.registers ?? [];
  return () => ({ ...readRecord(doc), seriesCalls: mergeCallSecrets(meetings.map((of) => of.callSecrets)) });
}

function Ways({ report, zone }: { readonly report: readonly ReportDay[]; readonly zone: TimeZone }) {
  const readCalls = useCallSource();
  const title = useMeeting((meeting) =>
    datedName(meeting.meta.title, datesOfMeeting(meeting).firstDay, t('common.untitledMeeting')),
  );
  const count = (days: readonly ReportDay[]): number =>
    days.flatMap(({ blocks }) => blocks.flatMap(({ lines }) => lines)).length;
  const items = useTableExport({
    name: t('run.times.fileName', { title }),
    table: 'times',
    cells: () => timesRows(report, zone, readCalls()),
    hidden: () => count(report) - count(redactReport(report)),
    show: useToasts().show,
  });
  return (
    <span className={styles.ways}>
      <MenuButton label={t('actions.export.menu')} items={items} />
    </span>
  );
}

function DayTimes(props: {
  readonly report: ReportDay;
  readonly times: TimeFormat;
  readonly printed: Printed;
}) {
  const { report, times } = props;
  const { blocks, late, sums } = report;
  const format = reportedDay(times, report);
  const lines = blocks.flatMap((block) => block.lines);
  const longest = Math.max(1, ...lines.flatMap((line) => [line.planned ?? 0, line.spent ?? 0]));
  const isTimed = hasPlannedLength(report.day);
  const word = late === null ? null : endWord(late);
  return (
    <table className={styles.table} {...props.printed}>
      <caption>
        <h2>{format.date('weekday')}</h2>
        <span>
          {timesWord(report, times)}
          {word && (
            <>
              {' · '}
              <b className={styles[word.tone]}>{word.text}</b>
            </>
          )}
        </span>
      </caption>
      <thead>
        <tr>
          <th scope="col">{t('run.times.started')}</th>
          <th scope="col">{t('run.item')}</th>
          <th scope="col">{t('run.planned')}</th>
          <th scope="col">{t('run.times.actual')}</th>
          <th scope="col">{t('run.times.over')}</th>
          <td aria-hidden />
        </tr>
      </thead>
      {blocks.map(({ block, lines: own, over: blockOver }, index) => (
        <tbody key={block.id}>
          <tr className={styles.block}>
            <th scope="rowgroup" colSpan={4}>
              {block.title ||
                (blocks.length > 1 ? t('plan.block.named', { name: index + 1 }) : t('common.agenda'))}
            </th>
            <td>{isTimed && own.some(({ over: each }) => each !== null) && deltaWord(blockOver)}</td>
            <td aria-hidden />
          </tr>
          {own.map((line) => (
            <Line key={line.item} report={report} line={line} format={format.bare} longest={longest} />
          ))}
        </tbody>
      ))}
      <tfoot>
        {sums.map(({ kind, planned, spent, over }) => (
          <tr key={kind} className={styles.sum}>
            <td />
            <th scope="row">{t(`run.times.sum.${kind}`)}</th>
            <td>{minutesOf(planned)}</td>
            <td>{minutesOf(spent)}</td>
            <td>{isTimed && deltaWord(over)}</td>
            <td aria-hidden />
          </tr>
        ))}
      </tfoot>
    </table>
  );
}

function Line(props: {
  readonly report: ReportDay;
  readonly line: ReportLine;
  /** The caption names the zone. */
  readonly format: DayFormat;
  readonly longest: number;
}) {
  const { line, format, longest } = props;
  const { day } = props.report;
  const { start, planned, isLive, spent } = line;
  const over = hasPlannedLength(day) ? line.over : null;
  const part = (length: number | null) => `${((length ?? 0) / longest) * 100}%`;
  const isOver = over !== null && over > 0;
  const found = findItem([day], line.item);
  const actual = line.isBrief ? t('run.times.underOne') : spent !== null && minutesOf(spent);
  const untimed = found && isDayEnd(found) ? '' : t('run.times.notStarted');
  return (
    <tr className={cx(spent === null && styles.open)}>
      <td>{start !== null && format.time(start)}</td>
      <th scope="row">{discreetTitle([day], line.item)}</th>
      <td>{planned === null ? '' : minutesOf(planned)}</td>
      <td>{isLive ? t('run.times.running') : spent === null ? untimed : actual}</td>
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
