// The line that becomes an item: understood as you type, shown as chips, added by Enter. One ends each list, and another
// opens below an item. Several lines that are pasted here are shown as an agenda first; plain ones become a round's slots at once.

import { Plus } from 'lucide-react';
import {
  type ClipboardEvent,
  type KeyboardEvent,
  memo,
  use,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import type { Result } from '../../../../../shared/base/result.ts';
import type { DayFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { BlockId, DayId, ItemId } from '../../../../../shared/domain/ids.ts';
import { namesOf } from '../../../../../shared/domain/people/person-search.ts';
import { parseEstimate } from '../../../../../shared/domain/plan/estimate.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import { MINUTE } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import {
  addEntry,
  eitherName,
  indexBelow,
  placeEntry,
} from '../../../../session/meeting/agenda/add-entry.ts';
import { addSlots } from '../../../../session/meeting/agenda/add-slots.ts';
import { PasteAgendaContext, takeAgenda } from '../../../../session/meeting/agenda/copied.ts';
import {
  newPresenters,
  parseQuickEntry,
  type QuickEntry,
} from '../../../../session/meeting/agenda/quick-entry.ts';
import { insertField } from '../../../../session/meeting/agenda/submit-entries.ts';
import type { TypedStart } from '../../../../session/meeting/agenda/typed-start.ts';
import { useKeptEntry } from '../../../../session/meeting/saving/use-kept-entry.ts';
import { useServices } from '../../../../session/services.tsx';
import { useListen } from '../../../../stores/listen.ts';
import { cx } from '../../../../ui/cx.ts';
import { Chip } from '../../../../ui/display/chip.tsx';
import { announce } from '../../../../ui/overlays/live-region.tsx';
import { KIND_NAMES } from '../../logic/kind-names.ts';
import { usePlan, usePlanPeople } from '../../plan-context.tsx';
import { useDayActs } from '../day-acts.tsx';
import styles from './quick-entry.module.css';

export const QuickEntryRow = memo(function QuickEntryRow(props: {
  readonly day: DayId;
  /** This is the line between a list's items. It shows only while it is open or holds text. */
  readonly isInserted: boolean;
  /** The item that it was opened below. */
  readonly after: ItemId | undefined;
  /** The line takes the focus whenever this changes to a new list of anchors. */
  readonly opening: readonly ItemId[] | undefined;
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
  const { me } = useServices();
  const { setAnchors } = useDayActs();
  const { day, block, round, isInserted, after, opening } = props;
  const paste = use(PasteAgendaContext);
  const [[text = '', ...rest], keep] = useKeptEntry(
    isInserted ? insertField(round ?? block) : (round ?? block),
  );
  // Of several pasted lines those that are not clear yet wait behind the one in the field.
  const waiting = isInserted ? [] : rest;
  const field = { day, block, round, after: after ?? (isInserted ? rest[0] : undefined) };
  const input = useRef<HTMLInputElement>(null);
  const isOpened = after !== undefined;
  useLayoutEffect(() => {
    if (opening) input.current?.focus();
  }, [opening]);
  // Closing on blur would move the rows below between a press and its click.
  const closeIfLeft = (event: Event): void => {
    // The paste dialog gives the focus back, a moment after its last key.
    const isAway = event.type === 'keyup' && document.activeElement === document.body;
    const isLeft = document.activeElement !== input.current && !isAway && !input.current?.closest('[inert]');
    if (isLeft && !(isInserted && text !== '')) setAnchors([]);
  };
  useListen(isOpened ? document : null, { click: closeIfLeft, keyup: closeIfLeft }, { capture: true });
  const [focused, setFocused] = useState(false);
  const hintId = useId();
  const isSlot = round !== null;
  const hint = isSlot ? t('plan.entry.slotExample') : t('plan.entry.itemExample');
  const label = t(isInserted ? 'plan.entry.insert' : isSlot ? 'plan.entry.addSlot' : 'plan.entry.addItem');
  const placeholder = props.isFirst ? t('plan.entry.firstItem') : focused ? hint : label;
  const entry = text.trim() === '' ? null : parseQuickEntry(text, list, newPresenters(read()));
  const { times } = props.format;
  // A slot follows the one before it, whatever start is typed.
  const shownDay = read().days.find(({ id }) => id === day);
  const placed = entry && !isSlot && shownDay ? placeEntry(read(), times, shownDay, field, entry) : null;

  const onAdded = (items: readonly ItemId[]): void => {
    if (field.after) setAnchors((anchors) => [...anchors, ...items]);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Escape' && text + waiting.join('') !== '') {
      event.stopPropagation();
      keep(waiting);
    } else if (after && text === '' && (event.key === 'Escape' || event.key === 'ArrowUp')) {
      event.preventDefault();
      document.querySelector<HTMLElement>(`[data-item="${CSS.escape(after)}"] [data-cell="title"]`)?.focus();
      setAnchors([]);
    }
    if (event.key !== 'Enter' || !entry) return;
    event.preventDefault();
    const added = addEntry(doc, { newId, me, times }, field, text);
    announce(added.ok ? t('plan.entry.added', { title: entry.title || t('plan.item.label') }) : added.error);
    if (!added.ok) return;
    keep(waiting);
    if (added.value) onAdded([added.value]);
  };
  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const copied = takeAgenda(event);
    if (!copied) return;
    const index = indexBelow(read(), field);
    if (round === null)
      return paste({ day, copied, onAdded, place: index === undefined ? undefined : { block, index } });
    if (
      isInserted ||
      /^[ \t]+\S|https?:|\*\*/m.test(copied.text) ||
      /<(?:li|a)\b|mso-list/i.test(copied.html)
    )
      return paste({
        day,
        copied,
        onAdded,
        place: { round, index: index ?? findItem(read().days, round)?.item.slots.length ?? 0 },
      });
    const slots = copied.text.split(/\r?\n/).filter((line) => line.trim() !== '');
    const left = addSlots(doc, newId, round, slots, list);
    keep([text, ...waiting, ...left].filter((line) => line.trim() !== ''));
    setAnchors([]);
    announce(t('plan.entry.slotsAdded', { count: slots.length - left.length, left: left.length }));
  };
  if (isInserted && !isOpened && text === '') return null;
  return (
    <tr
      className={cx(styles.row, isSlot && styles.slot, props.isFirst && styles.first)}
      data-block={props.block}
      data-round={round ?? undefined}
    >
      <td className={styles.cell}>
        <Plus size={14} aria-hidden className={styles.icon} />
        <input
          ref={input}
          type="text"
          data-cell="quick"
          data-adds-to={round ?? props.block}
          className={styles.input}
          aria-label={label}
          aria-describedby={hintId}
          placeholder={placeholder}
          value={text}
          onChange={({ target: { value } }) =>
            keep(isInserted && value ? [value, field.after ?? ''] : [value, ...waiting])
          }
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
  const weekday = format.isDated ? `${format.bare.date('day')} ` : '';
  const range = from === null ? null : `${weekday}${format.slot(from, from + (length ?? 0))}`;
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
