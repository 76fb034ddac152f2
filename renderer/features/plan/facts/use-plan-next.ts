// Makes the next meeting: its plan out of this one's, with what this one left open; and says in both where it came from.

import { useState } from 'react';
import { useLocation } from 'wouter';
import { markCarriedOver } from '../../../../shared/doc/commands/carry-over.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { addNextMeeting, editNextMeeting } from '../../../../shared/doc/commands/next-meetings.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { formatDateRange } from '../../../../shared/domain/calendar/zones.ts';
import type { NextMeeting } from '../../../../shared/domain/meeting.ts';
import { carryOver, type LeftOver } from '../../../../shared/domain/series/carry-over.ts';
import { type AgendaTaken, planAgain } from '../../../../shared/domain/series/plan-again.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { useOpenMeeting } from '../../../session/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { usePlan } from '../plan-context.tsx';
import { spanOf } from './next-panel-entries.ts';

export interface PlannedNext {
  readonly entry: NextMeeting | null;
  readonly title: string;
  readonly series: string;
  readonly dates: readonly CalendarDate[];
  readonly agenda: AgendaTaken;
  readonly proposals: boolean;
  readonly left: LeftOver;
  /** What later meetings have got already (idsTaken). */
  readonly taken: ReadonlySet<string>;
}

export function usePlanNext(onDone: () => void) {
  const { doc, newId } = usePlan();
  const { id: from } = useOpenMeeting();
  const { library, now } = useServices();
  const [, navigate] = useLocation();
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const make = async ({ entry, left, taken, ...planned }: PlannedNext) => {
    const whole = readRecord(doc);
    const record = { ...whole, proposals: whole.proposals.filter(({ id }) => !taken.has(id)) };
    const { timeZone, title } = record.meta;
    const { dates } = planned;
    const [first = null] = dates;
    const next = record.next.filter((other) => {
      const span = spanOf(other.dates);
      return other.id !== entry?.id && first !== null && span !== null && span.first > first;
    });
    const how = { ...planned, timeZone, template: false, prep: false, next, createdAt: now() };
    const own = nameOf(
      title,
      record.days.map(({ date }) => date),
    );
    const made = carryOver(planAgain(record, how, newId), record, left, own, newId);
    const id = await library.create((to) => writeRecord(to, made), { from });
    doc.transact(() => {
      const written = datesWords(dates);
      if (record.meta.series === '') editMeta(doc, { series: planned.series });
      if (!entry) addNextMeeting(doc, newId, { dates: written });
      else if (!spanOf(entry.dates)) editNextMeeting(doc, entry.id, { dates: written });
      markCarriedOver(doc, left, nameOf(planned.title, dates));
    }, LOCAL);
    return id;
  };
  const plan = async (planned: PlannedNext) => {
    setBusy(true);
    setProblem('');
    try {
      const id = await make(planned);
      onDone();
      navigate(`/m/${id}/plan`);
    } catch (error) {
      setBusy(false);
      setProblem(error instanceof Error ? error.message : String(error));
    }
  };
  return { plan, busy, problem };
}

/** "Spring review, 10–12 Mar 2026" */
function nameOf(title: string, dates: readonly CalendarDate[]): string {
  return [title || 'Untitled meeting', datesWords(dates)].filter(Boolean).join(', ');
}

function datesWords(dates: readonly CalendarDate[]): string {
  const [first, last] = [dates[0], dates.at(-1)];
  return first && last ? formatDateRange(first, last) : '';
}
