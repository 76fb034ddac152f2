// The line at the end of a block that becomes an item: understood as you type, shown as chips, added by Enter. Several
// lines that are pasted here are shown as an agenda first; in a round they become slots at once.

import { Plus } from 'lucide-react';
import { type ClipboardEvent, type KeyboardEvent, memo, useId, useState } from 'react';
import type { Result } from '../../../../../shared/base/result.ts';
import { addItem } from '../../../../../shared/doc/commands/items.ts';
import { LOCAL } from '../../../../../shared/doc/origins.ts';
import type { DayFormat, TimeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { BlockId, ItemId } from '../../../../../shared/domain/ids.ts';
import type { Day, Meeting } from '../../../../../shared/domain/meeting.ts';
import { namesOf } from '../../../../../shared/domain/people/person-search.ts';
import { parseEstimate } from '../../../../../shared/domain/plan/estimate.ts';
import { freePlace } from '../../../../../shared/domain/plan/free-time.ts';
import { MINUTE } from '../../../../../shared/domain/time.ts';
import { formatList, t } from '../../../../../shared/i18n/translate.ts';
import { parseQuickEntry, type QuickEntry } from '../../../../session/meeting/agenda/quick-entry.ts';
import { moveDay, type TypedStart, typedStart } from '../../../../session/meeting/agenda/typed-start.ts';
import { addTyped } from '../../../../session/meeting/people/add-typed.ts';
import { useKeptEntry } from '../../../../session/meeting/saving/use-kept-entry.ts';
import { useServices } from '../../../../session/services.tsx';
import { cx } from '../../../../ui/cx.ts';
import { Chip } from '../../../../ui/display/chip.tsx';
import { announce } from '../../../../ui/overlays/live-region.tsx';
import { firstStart } from '../../logic/first-start.ts';
import { indexByTime } from '../../logic/index-by-time.ts';
import { usePasteAgenda } from '../../paste/paste-host.tsx';
import { usePlan, usePlanPeople } from '../../plan-context.tsx';
import { addSlots } from '../add-slots.ts';
import { KIND_NAMES } from './item-row.tsx';
import styles from './quick-entry.module.css';

export const QuickEntryRow = memo(function QuickEntryRow(props: {
  readonly block: BlockId;
  /** The round that gets a slot; `null` adds an item to the block. */
  readonly round: ItemId | null;
  /** It stands alone, and asks for the first item. */
  readonly isFirst: boolean;
  readonly format: DayFormat;
  /** Real minutes of the day until the block ends so far: where an entry without a start would begin. */
  readonly to: number | null;
}) {
  const { list } = usePlanPeople();
  const { doc, newId, read } = usePlan();
  const { round } = props;
  const addEntry = useAddEntry(props.block, props.format.times);
  const paste = usePasteAgenda();
  // Of several pasted lines those that are not clear yet wait behind the one in the field.
  const [lines, setLines] = useKeptEntry(round ?? props.block);
  const [text = '', ...waiting] = lines;
  const [focused, setFocused] = useState(false);
  const hintId = useId();
  const isSlot = round !== null;
  const hint = isSlot ? t('plan.entry.slotExample') : t('plan.entry.itemExample');
  const label = t(isSlot ? 'plan.entry.addSlot' : 'plan.entry.addItem');
  const placeholder = props.isFirst ? t('plan.entry.firstItem') : focused ? hint : label;
  const entry = text.trim() === '' ? null : parseQuickEntry(text, list);
  const { times } = props.format;
  // A slot follows the one before it, whatever start is typed.
  const placed = entry && !isSlot ? placeEntry(read(), times, props.block, entry) : null;

  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Escape' && lines.join('') !== '') {
      event.stopPropagation();
      setLines(waiting);
    }
    if (event.key !== 'Enter' || !entry) return;
    event.preventDefault();
    const [doubt] = entry.unclear;
    if (doubt) {
      announce(t('plan.entry.ambiguous', { typed: doubt.typed, names: eitherName(doubt.candidates) }));
      return;
    }
    const problem = round === null ? addEntry(entry) : null;
    if (problem !== null) {
      announce(problem);
      return;
    }
    if (round !== null) addSlots(doc, newId, round, [text], list);
    announce(t('plan.entry.added', { title: entry.title || t('plan.item.label') }));
    setLines(waiting);
  };
  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const pasted = event.clipboardData.getData('text/plain');
    if (!pasted.trim().includes('\n')) return;
    event.preventDefault();
    const day = read().days.find(({ blocks }) => blocks.some(({ id }) => id === props.block));
    if (round !== null) {
      const slots = pasted.split(/\r?\n/).filter((line) => line.trim() !== '');
      const left = addSlots(doc, newId, round, slots, list);
      setLines([...lines.filter((line) => line.trim() !== ''), ...left]);
      announce(t('plan.entry.slotsAdded', { count: slots.length - left.length, left: left.length }));
    } else if (day) paste(day.id, pasted);
  };
  return (
    <tr
      className={cx(styles.row, isSlot && styles.slot, props.isFirst && styles.first)}
      data-block={props.block}
      data-round={round ?? undefined}
    >
      <td className={styles.cell}>
        <Plus size={14} aria-hidden className={styles.icon} />
        <input
          type="text"
          data-cell="quick"
          data-adds-to={round ?? props.block}
          className={styles.input}
          aria-label={label}
          aria-describedby={hintId}
          placeholder={placeholder}
          value={text}
          onChange={(event) => setLines([event.target.value, ...waiting])}
          onFocus={() => setFocused(true)}
          onBlur={() => setFocused(false)}
          onKeyDown={onKeyDown}
          onPaste={onPaste}
        />
        <span id={hintId} className="visually-hidden">
          {t('plan.entry.hint')}
        </span>
      </td>
      {entry && (
        <td className={styles.chips} aria-live="polite">
          <EntryChips
            entry={entry}
            start={placed?.start ?? null}
            format={props.format}
            to={placed?.free ?? props.to}
          />
        </td>
      )}
    </tr>
  );
});

function EntryChips(props: {
  readonly entry: QuickEntry;
  readonly start: Result<TypedStart, string> | null;
  readonly format: DayFormat;
  readonly to: number | null;
}) {
  const { entry, start, format, to } = props;
  const { byId } = usePlanPeople();
  const from = start === null ? to : start.ok ? start.value.from : null;
  const estimate = parseEstimate(entry.duration);
  const length = estimate ? Math.round(estimate.low / MINUTE) : null;
  const weekday = format.bare.date('day');
  const range = from === null ? null : `${weekday} ${format.slot(from, from + (length ?? 0))}`;
  return (
    <>
      {range !== null && <Chip tone={start === null ? 'neutral' : 'accent'}>{range}</Chip>}
      {start?.ok === false && <span className={styles.problem}>{start.error}</span>}
      {length !== null && (from === null || !estimate?.sure) && <Chip>{entry.duration}</Chip>}
      {entry.kind !== 'topic' && <Chip>{t(KIND_NAMES[entry.kind])}</Chip>}
      {entry.title !== '' && <Chip>{entry.title}</Chip>}
      {entry.presenters.length > 0 && <Chip>{namesOf(entry.presenters, byId).join(', ')}</Chip>}
      {entry.newPeople.map((name) => (
        <Chip key={name} tone="accent">
          {t('plan.entry.newPerson', { name })}
        </Chip>
      ))}
      {entry.unclear.map(({ typed, candidates }) => (
        <Chip key={typed} tone="warn">
          {t('plan.entry.which', { names: eitherName(candidates) })}
        </Chip>
      ))}
      {entry.tickets.map((ticket) => (
        <Chip key={ticket}>#{ticket}</Chip>
      ))}
    </>
  );
}

function eitherName(people: readonly { readonly name: string }[]): string {
  const names = people.map(({ name }) => name);
  return formatList(names, 'disjunction');
}

interface Placed {
  readonly day: Day | undefined;
  readonly index: number | undefined;
  /** `null` if none was typed. */
  readonly start: Result<TypedStart, string> | null;
  /** When the free time that it goes into begins. */
  readonly free?: number;
}

function placeEntry(
  meeting: Meeting,
  times: TimeFormat,
  block: BlockId,
  { start, duration, kind }: Pick<QuickEntry, 'start' | 'duration' | 'kind'>,
): Placed {
  const day = meeting.days.find(({ blocks }) => blocks.some(({ id }) => id === block));
  const free =
    day &&
    start === null &&
    freePlace(meeting, day, { duration, kind }, { isAllowed: ({ id }) => id === block });
  if (free) return { day, index: free.index, start: null, free: free.from };
  const index = day && indexByTime(day, times, block, start);
  if (!day || start === null) return { day, index, start: null };
  return { day, index, start: typedStart(meeting, times, day, { block, index, duration }, start) };
}

/** The function returns why an entry was not added. */
function useAddEntry(block: BlockId, times: TimeFormat): (entry: QuickEntry) => string | null {
  const { doc, newId, read } = usePlan();
  const { me } = useServices();
  return ({ newPeople, unclear: _, ...entry }) => {
    const { days, meta } = read();
    const { day, index, start: typed } = placeEntry(read(), times, block, entry);
    if (typed && !typed.ok) return typed.error;
    const start = typed?.value.start ?? (day ? firstStart(days, day, meta.timeZone) : null);
    doc.transact(() => {
      if (day && typed) moveDay(doc, day, typed.value.date);
      const added = newPeople.map((name) => addTyped(doc, newId, { name, kind: 'attendee' }, me));
      addItem(doc, newId, block, { ...entry, start, presenters: [...entry.presenters, ...added] }, index);
    }, LOCAL);
    return null;
  };
}
