// An agenda out of the clipboard: the text beside what it means, what was not understood, and one press that adds it.

import { useDeferredValue, useMemo, useState } from 'react';
import { addAgenda } from '../../../../shared/doc/commands/add-agenda.ts';
import { moveItems } from '../../../../shared/doc/commands/move-items.ts';
import { command } from '../../../../shared/doc/entity.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { DayId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { PasteProblem } from '../../../../shared/import/paste/paste-text.ts';
import type { AgendaPaste } from '../../../session/meeting/agenda/copied.ts';
import { plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { withMove } from '../../../session/meeting/agenda/moved-days.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { useServices } from '../../../session/services.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { PlanProvider, usePlan, usePlanPeople } from '../plan-context.tsx';
import { clipboardText } from './clipboard-text.ts';
import styles from './paste.module.css';
import { PasteForm } from './paste-form.tsx';
import { PasteFindings, PastePreview, type PreviewDay } from './paste-preview.tsx';
import { callWays, placeDays, readPaste } from './read-paste.ts';

export interface PasteDialogProps extends AgendaPaste {
  readonly onDay?: (day: DayId) => void;
  readonly onClose: () => void;
}

/** Run opens this dialog too, so it has a provider of its own. */
export function PasteDialog(props: PasteDialogProps) {
  return (
    <Dialog title={t('plan.paste.title')} size="xl" onClose={props.onClose}>
      <PlanProvider>
        <AgendaForm {...props} />
      </PlanProvider>
    </Dialog>
  );
}

const PROBLEMS: Readonly<Record<PasteProblem, MessageKey>> = {
  empty: 'plan.paste.empty',
  'too-long': 'plan.paste.tooLong',
};

function AgendaForm({ copied, place, day, onDay, onAdded, onClose }: PasteDialogProps) {
  const { doc, newId, undoable, read: readNow } = usePlan();
  const { now, ownZone } = useServices();
  const { list } = usePlanPeople();
  const days = useMeeting((meeting) => meeting.days);
  // An agenda from elsewhere is written in the meeting's times.
  const times = useTimeFormat().in('meeting');
  const [text, setText] = useState(() => clipboardText(copied));
  const [into, setInto] = useState(day);
  const [aliases, setAliases] = useState<ReadonlyMap<string, string>>(new Map());
  const target = days.find(({ id }) => id === into) ?? null;
  const date = target?.date ?? wallTime(now(), ownZone).date;
  const pasted = useDeferredValue(text ?? '');
  const result = useMemo(
    () => readPaste(pasted, { newId, people: list, days, date, aliases }),
    [pasted, newId, list, days, date, aliases],
  );
  const agenda = result.ok ? result.value : null;
  const placed = useMemo(
    () => (agenda ? placeDays(days, target?.id ?? date, agenda.days) : []),
    [agenda, days, target, date],
  );
  const people = useMemo(
    () => new Map([...list, ...(agenda?.people ?? [])].map((person) => [person.id, person])),
    [list, agenda],
  );
  const count = placed.reduce(
    (sum, { blocks }) => sum + blocks.reduce((all, { items }) => all + items.length, 0),
    0,
  );
  const isList = placed.every(
    ({ to, blocks }) =>
      to === day && blocks.every(({ title, moderators }) => !title && moderators.length === 0),
  );
  const spot = isList ? place : undefined;
  const ways = agenda ? callWays(agenda.call, t('import.default.dialIn')) : [];
  const isOnlyCall = count === 0 && ways.length > 0;
  const add = () => {
    if (!agenda) return;
    undoable(isOnlyCall ? t('plan.paste.callAdded') : t('plan.paste.added', { count }), () => {
      const { logistics } = readNow();
      const fresh = ways.filter(
        (way) => !logistics.some(({ value, details }) => value === way.value && details === way.details),
      );
      const added = command(doc, () => {
        const items = addAgenda(doc, newId, { people: agenda.people, days: placed, ways: fresh });
        if (spot) moveItems(doc, items, spot);
        return items;
      });
      onAdded?.(added);
      const shown = readNow().days.find(({ blocks }) =>
        blocks.some(({ items }) => items.some(({ id }) => id === added[0])),
      );
      if (shown) onDay?.(shown.id);
      return added.length + fresh.length > 0;
    });
    onClose();
  };
  return (
    <PasteForm
      label={t('plan.paste.text')}
      hint={t('plan.paste.example')}
      text={text}
      onText={setText}
      about={t('plan.paste.hint')}
      problems={PROBLEMS}
      problem={result.ok ? null : result.error}
      where={
        into !== null &&
        days.length > 1 && (
          <Select
            label={t('plan.paste.target')}
            size="sm"
            items={days.map((each, i) => ({
              id: each.id,
              label: t('plan.day.numbered', { number: i + 1, name: plannedDay(times, each).date('short') }),
            }))}
            value={into}
            onChange={setInto}
            className={styles.into}
          />
        )
      }
      verb={isOnlyCall ? t('plan.paste.callSubmit') : t('plan.paste.submit', { count })}
      onAdd={agenda ? add : null}
    >
      {agenda && (
        <>
          <PastePreview days={previewOf(placed, days, spot)} times={times} people={people} />
          {ways.length > 0 && <p className={styles.quiet}>{t('plan.paste.call')}</p>}
          <PasteFindings
            people={agenda.people}
            findings={agenda.findings}
            onMeant={(written, person) => setAliases(new Map(aliases).set(written, person))}
          />
        </>
      )}
    </PasteForm>
  );
}

function previewOf(
  placed: ReturnType<typeof placeDays>,
  days: readonly Day[],
  place: AgendaPaste['place'],
): readonly PreviewDay[] {
  return placed.map(({ to, blocks }, i) => {
    const there = typeof to === 'string' ? days.find(({ id }) => id === to) : undefined;
    const base = there ?? { id: `new-${i}` as DayId, title: '', date: newDate(to), blocks: [] };
    const day = { ...base, blocks: [...base.blocks, ...blocks] };
    const [moved] = place
      ? withMove(
          [day],
          blocks.flatMap(({ items }) => items.map(({ id }) => id)),
          place,
        )
      : [];
    return { day: moved ?? day, isNew: there === undefined, blocks };
  });
}

function newDate(to: ReturnType<typeof placeDays>[number]['to']): CalendarDate {
  if (typeof to === 'string') throw new Error(`No day ${to} in this meeting`);
  return to.date;
}
