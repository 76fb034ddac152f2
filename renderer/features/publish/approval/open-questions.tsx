// What Publish would ask about an earlier meeting's minutes. Each question leads to that meeting, where it can be answered.

import { type ReactNode, useMemo } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Series } from '../../../../shared/domain/series/series-registers.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { useToday } from '../../../session/series/use-today.ts';
import { useServices } from '../../../session/services.tsx';
import { outgoingOf } from '../outgoing.ts';
import { findQuestions } from '../questions/find-questions.ts';
import styles from '../questions/questions.module.css';
import { readFacts } from '../questions/read-facts.ts';
import { useLeft } from '../questions/use-answering.tsx';
import type { EarlierMinutes } from './earlier-minutes.ts';

export function OpenQuestions(props: {
  readonly meeting: MeetingId;
  readonly minutes: EarlierMinutes;
  readonly series: Series;
  readonly href: string;
}): ReactNode {
  const { meeting: id, minutes, series } = props;
  const { me, suggests } = useServices();
  const [left, today, times] = [useLeft(id), useToday(), useTimeFormat()];
  const questions = useMemo(() => {
    if (!left) return [];
    const { doc, options } = minutes;
    const { record } = outgoingOf({ id, doc }, minutes.record, series, today);
    const dayName = (date: CalendarDate): string => times.day(date, null).date('short');
    const timeName = (at: Instant): string => times.time(at);
    const scope = { what: 'minutes', confidential: options?.confidential ?? false, isVersion: true } as const;
    const facts = readFacts(doc, me);
    // The panel has a warning of its own for conflicting edits.
    return findQuestions(record, scope, { ...facts, conflicts: [], left, suggests, dayName, timeName });
  }, [id, minutes, series, today, me, left, suggests, times]);
  if (questions.length === 0) return null;
  return (
    <details open className={styles.questions}>
      <summary>{t('questions.title', { count: questions.length })}</summary>
      <ul>
        {questions.map(({ key, text, quote }) => (
          <li key={key}>
            <a href={props.href}>{text}</a>
            {quote && <blockquote translate="no">{quote}</blockquote>}
          </li>
        ))}
      </ul>
    </details>
  );
}
