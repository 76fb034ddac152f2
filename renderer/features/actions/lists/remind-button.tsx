import { Mail } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { mayRemindOf } from '../../../../shared/domain/registers/due-actions.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type AllRegisters, useRegisters } from '../../../session/library/use-registers.ts';
import { useToday } from '../../../session/series/use-today.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { LazyDialog } from '../../../ui/lazy-dialog.tsx';
import { lazyCode } from '../../../ui/lazy-view.tsx';
import { MenuButton } from '../../../ui/overlays/menu.tsx';
import { type ActionEntry, isOverdue, meetingTitle } from '../model/action-entry.ts';
import { isMine, isPrivateList } from '../model/mine.ts';
import { useSelf } from '../use-self.ts';

const DIALOG = lazyCode(async () => (await import('./remind-dialog.tsx')).RemindDialog);

/** Shown while somebody else has an overdue action item among `entries`. Each series or single meeting gets its own email. */
export function RemindButton({ entries }: { readonly entries: readonly ActionEntry[] }): ReactNode {
  const [today, all] = [useToday(), useRegisters()];
  // A meeting that is still being read may mark some of them confidential.
  if (!all || all.missing > 0 || !entries.some((entry) => isOverdue(entry, today))) return null;
  return <TeamReminders entries={entries} all={all} />;
}

function TeamReminders(props: {
  readonly entries: readonly ActionEntry[];
  readonly all: AllRegisters;
}): ReactNode {
  const { entries, all } = props;
  const [today, self] = [useToday(), useSelf(all)];
  const [chosen, choose] = useState<MeetingId | null>(null);
  const overdue = entries.filter(
    (entry) => isOverdue(entry, today) && mayRemindOf(entry) && !isPrivateList(entry.of),
  );
  const teams = [...Map.groupBy(overdue, ({ of }) => of.seriesId ?? of.meeting)].flatMap(([id, tasks]) => {
    const first = tasks.find((task) => task.assignees.some((id) => !isMine(task, [id], self)));
    if (!first) return [];
    const series = all.series.find(({ meeting }) => meeting === id)?.series;
    const unassigned = entries.filter(
      (each) =>
        (each.of.seriesId ?? each.of.meeting) === id && each.assignees.length === 0 && isOverdue(each, today),
    ).length;
    return { id, tasks, unassigned, name: series || meetingTitle(first.of) };
  });
  const [only, second] = teams;
  const team = teams.find(({ id }) => id === chosen);
  if (chosen && !team) choose(null);
  if (!only) return null;
  return (
    <>
      {second ? (
        <MenuButton
          label={t('actions.remind.open')}
          size="sm"
          variant="quiet"
          items={teams.map(({ id, name }) => ({ id, label: name, onAction: () => choose(id) }))}
        />
      ) : (
        <Button size="sm" variant="quiet" icon={<Mail size={14} />} onPress={() => choose(only.id)}>
          {t('actions.remind.open')}
        </Button>
      )}
      {team && <LazyDialog code={DIALOG} props={{ ...team, all, self, onClose: () => choose(null) }} />}
    </>
  );
}
