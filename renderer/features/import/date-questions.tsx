// A missing or ambiguous date is asked about, never guessed.

import { CircleCheck, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Finding } from '../../../shared/import/report/fidelity-report.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { DateField } from '../../ui/controls/date-field.tsx';
import { Select } from '../../ui/controls/select.tsx';
import { findingText } from './finding-text.ts';
import styles from './import-view.module.css';
import type { Answers } from './use-reading.ts';

export interface Asking {
  readonly answers: Answers;
  readonly onAnswers: (answers: Answers) => void;
  /** The files are being read again with the latest answers. */
  readonly isBusy: boolean;
}

export function answerDate(
  { answers, onAnswers }: Asking,
  source: OpenedFile,
  date: CalendarDate | null,
): void {
  const dates = new Map(answers.dates);
  if (date === null) dates.delete(source);
  else dates.set(source, date);
  onAnswers({ ...answers, dates });
}

export function DateQuestion({
  asking,
  source,
  findings,
}: {
  readonly asking: Asking;
  readonly source: OpenedFile;
  readonly findings: readonly Finding[];
}) {
  const { now, ownZone } = useServices();
  const date = asking.answers.dates.get(source) ?? null;
  if (date === null && !findings.some(({ kind }) => kind === 'no-date')) return null;
  return (
    <Question title={t('import.askDate')} isAnswered={date !== null}>
      <p className={styles.message}>{t('import.finding.noDate')}</p>
      <DateField
        label={t('import.meetingDate')}
        hideLabel
        value={date}
        onChange={(next) => answerDate(asking, source, next)}
      />
      <div>
        <Button size="sm" onPress={() => answerDate(asking, source, wallTime(now(), ownZone).date)}>
          {t('import.today')}
        </Button>
      </div>
    </Question>
  );
}

const ORDERS = ['dmy', 'mdy'] as const;

export function DateOrderQuestion({
  asking: { answers, onAnswers },
  findings,
}: {
  readonly asking: Asking;
  readonly findings: readonly Finding[];
}) {
  const finding = findings.find(({ kind }) => kind === 'date-order');
  if (!finding && !answers.order) return null;
  return (
    <Question title={t('import.askOrder')} isAnswered={!finding}>
      {finding && (
        <p className={styles.message}>
          {t('import.quoted', { text: finding.text })}
          <br />
          {findingText(finding)}
        </p>
      )}
      <Select
        label={t('import.dateOrder')}
        hideLabel
        placeholder={t('common.choose')}
        items={ORDERS.map((id) => ({ id, label: t(`import.order.${id}`) }))}
        value={answers.order ?? null}
        onChange={(order) => onAnswers({ ...answers, order })}
      />
    </Question>
  );
}

export function Question(props: {
  readonly title: string;
  readonly isAnswered: boolean;
  readonly children: ReactNode;
}) {
  return (
    <div className={styles.ask} data-answered={props.isAnswered}>
      <div className={styles.askHead}>
        {props.isAnswered ? <CircleCheck /> : <TriangleAlert />}
        <span>{props.title}</span>
      </div>
      {props.children}
    </div>
  );
}
