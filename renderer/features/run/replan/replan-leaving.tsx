// Chooses an item to take off an overrunning day, and where it goes. It suggests the first one that will not be reached, else the
// last before a fixed start, else the day's last.

import { useState } from 'react';
import type { DayId, ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import type { Replan } from '../../../../shared/domain/run/replan.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { Segmented } from '../../../ui/controls/segmented.tsx';
import { type Choice, Select } from '../../../ui/controls/select.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { useRun } from '../run-context.tsx';
import styles from './replan-dialog.module.css';

type Where = 'day' | 'proposals' | 'nowhere';

export interface Leaving {
  readonly item: ItemId | null;
  readonly to: Where;
  readonly day: DayId | null;
  readonly reason: string;
}

interface LeavingChoice extends Leaving {
  readonly choices: readonly Choice<ItemId>[];
  readonly days: readonly Choice<DayId>[];
  readonly change: (part: Partial<Leaving>) => void;
}

export function useLeaving(day: Day, asItIs: Replan | null): LeavingChoice {
  const { days, state, times, titleOf } = useRun();
  const others = days
    .filter(({ id }) => id !== day.id)
    .map((other) => ({ id: other.id, label: plannedDay(times, other, days).date('short') }));
  const later = days[days.findIndex(({ id }) => id === day.id) + 1]?.id ?? others[0]?.id ?? null;
  const [chosen, setChosen] = useState<Partial<Leaving>>({});
  const topics = (asItIs?.items ?? []).filter(
    ({ item }) => item.kind !== 'break' && item.kind !== 'close' && !state.done.has(item.id),
  );
  const short = asItIs?.items.findIndex(({ kept }) => kept) ?? -1;
  const lastBefore = asItIs?.items.slice(0, Math.max(0, short)).findLast((one) => topics.includes(one));
  const suggested = topics.find(({ reached }) => !reached) ?? lastBefore ?? topics.at(-1);
  const isThere = topics.some(({ item }) => item.id === chosen.item);
  return {
    item: (isThere ? chosen.item : suggested?.item.id) ?? null,
    to: chosen.to ?? (others.length > 0 ? 'day' : 'proposals'),
    day: chosen.day ?? later,
    reason: chosen.reason ?? '',
    choices: topics.map(({ item }) => ({ id: item.id, label: titleOf(item) })),
    days: others,
    change: (part) => setChosen((before) => ({ ...before, ...part })),
  };
}

export function LeavingFields({ leaving }: { readonly leaving: LeavingChoice }) {
  const { choices, days, item, to, day, reason, change } = leaving;
  return (
    <div className={styles.leaving}>
      <Select label={t('run.item')} items={choices} value={item} onChange={(id) => change({ item: id })} />
      <Segmented
        label={t('run.replan.destination')}
        value={to}
        onChange={(next) => change({ to: next })}
        options={[
          ...(days.length > 0 ? [{ id: 'day', label: t('run.replan.anotherDay') } as const] : []),
          { id: 'proposals', label: t('run.replan.toProposals') },
          { id: 'nowhere', label: t('run.replan.drop') },
        ]}
      />
      {to === 'day' && (
        <Select label={t('run.day')} items={days} value={day} onChange={(id) => change({ day: id })} />
      )}
      {to === 'nowhere' && (
        <TextField
          label={t('run.replan.reason')}
          value={reason}
          onChange={(text) => change({ reason: text })}
          placeholder={t('run.replan.reasonHint')}
        />
      )}
    </div>
  );
}
