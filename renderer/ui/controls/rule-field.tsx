import { type ReactNode, useState } from 'react';
import { dateLocale } from '../../../shared/domain/calendar/display.ts';
import type { DayFormat } from '../../../shared/domain/calendar/time-format.ts';
import {
  describeRecurrence,
  formatRecurrence,
  MAX_WEEKS,
  monthlyRules,
  parseRecurrence,
  type Recurrence,
} from '../../../shared/domain/series/recurrence.ts';
import { t, translate } from '../../../shared/i18n/translate.ts';
import { Select } from './select.tsx';
import { TextField } from './text-field.tsx';

export interface RuleField {
  readonly field: ReactNode;
  /** `null`: it does not repeat. `undefined`: what was typed is no rule. `current` itself, if that was chosen. */
  readonly rule: Recurrence | null | undefined;
}

/** How often a meeting on `date` repeats. */
export function useRuleField(day: DayFormat, current: Recurrence | null): RuleField {
  const date = day.meetingDate;
  const weekly: Recurrence = { anchor: date, kind: 'weekly', n: 1 };
  const words = (each: Recurrence): string =>
    day.in('meeting').labelDate(translate(describeRecurrence(each, dateLocale())));
  const rules = new Map<string, Recurrence>();
  for (const each of [weekly, { ...weekly, n: 2 }, ...monthlyRules(date), ...(current ? [current] : [])])
    rules.set(words(each), each);
  const [chosen, setChoice] = useState(words(current ?? weekly));
  const [weeks, setWeeks] = useState('3');
  const choice = rules.has(chosen) || chosen === 'custom' || chosen === 'never' ? chosen : words(weekly);
  const custom = parseRecurrence(formatRecurrence({ ...weekly, n: Number(weeks) })) ?? undefined;
  const rule = choice === 'never' ? null : choice === 'custom' ? custom : rules.get(choice);
  const field = (
    <>
      <Select
        label={t('plan.repeat.frequency')}
        items={[
          ...[...rules.keys()].map((label) => ({ id: label, label })),
          { id: 'custom', label: t('plan.repeat.custom') },
          { id: 'never', label: t('plan.repeat.never') },
        ]}
        value={choice}
        onChange={setChoice}
      />
      {choice === 'custom' && (
        <TextField
          label={t('plan.repeat.weeks')}
          inputMode="numeric"
          value={weeks}
          onChange={setWeeks}
          error={rule ? '' : t('plan.repeat.weeksInvalid', { max: MAX_WEEKS })}
        />
      )}
    </>
  );
  return { field, rule };
}
