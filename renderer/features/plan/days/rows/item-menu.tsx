import {
  ArrowDown,
  ArrowUp,
  Ban,
  Clock,
  Copy,
  History,
  IndentDecrease,
  IndentIncrease,
  Lock,
  LockOpen,
  MoveVertical,
  NotebookPen,
  Pencil,
  Pin,
  PinOff,
  RotateCcw,
  Trash2,
} from 'lucide-react';
import { memo } from 'react';
import { useLocation } from 'wouter';
import { editItem } from '../../../../../shared/doc/commands/items.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { timeOfDay } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { useListedDays } from '../../../../session/library/use-listed-days.ts';
import { plannedStart } from '../../../../session/meeting/agenda/day-plan.ts';
import { type Step, stepTarget } from '../../../../session/meeting/agenda/move-target.ts';
import { useMarkCommands } from '../../../../session/meeting/closed/use-mark-commands.ts';
import { useOpenMeeting, useSync } from '../../../../session/meeting/meeting-context.tsx';
import { toPrepare } from '../../../../session/meeting/run/to-prepare.ts';
import { earlierPath, useEarlierTalk } from '../../../../session/meeting/text/earlier-talk.tsx';
import { Ellipsis } from '../../../../ui/display/dots-icons.tsx';
import { MenuButton, type MenuEntry } from '../../../../ui/overlays/menu.tsx';
import { usePlan } from '../../plan-context.tsx';
import { useTicketEntries } from '../../use-ticket-entries.tsx';
import { useDayActs } from '../day-acts.tsx';
import { focusMenu } from '../row-keys.ts';
import { useItemActs } from '../use-item-acts.ts';
import { useRoundEntries } from './use-round-entries.tsx';
import { useStandingEntry } from './use-standing-entry.tsx';

interface ItemMenuProps {
  readonly item: AgendaItem;
  readonly name: string;
  readonly isSlot: boolean;
  /** With how many others it is selected, itself counted: the menu is then about all of them. */
  readonly together: number;
}

/** Everything that can be done with an item; the way for one pointer where others drag. */
export const ItemMenu = memo(function ItemMenu(props: ItemMenuProps) {
  const { item, name, together } = props;
  const { doc, readOnly, itemPath } = usePlan();
  const { now } = useSync().clock;
  const [, navigate] = useLocation();
  const entriesOf = useEntries(props);
  const earlier = useEarlierTalk(item.id);
  const listed = useListedDays();
  const tickets = useTicketEntries(item.title);
  const items = () => {
    const open: MenuEntry = {
      label: t('plan.item.open'),
      icon: <NotebookPen />,
      onAction: () => navigate(itemPath(item.id), { state: toPrepare(doc, item.id, now()) }),
    };
    const before = earlier.slice(0, 2).map((talk, index): MenuEntry => {
      const label = talk.date
        ? t('plan.item.discussedOn', { date: listed(talk.meeting, talk.date).date('long') })
        : t('plan.item.discussedIn', { meeting: talk.meetingTitle });
      return {
        id: `before-${index}`,
        label,
        icon: <History />,
        onAction: () => navigate(earlierPath(talk)),
      };
    });
    if (readOnly) return [open, ...tickets(), ...before];
    const { own, shared } = entriesOf();
    return together > 1 ? shared : [open, ...tickets(), ...before, ...own, ...shared];
  };
  const label =
    together > 1 ? t('plan.selection.actions', { count: together }) : t('plan.actionsFor', { name });
  return <MenuButton label={label} icon={<Ellipsis />} size="sm" items={items} />;
});

/** `own` is about this item alone, `shared` about all that is selected with it. */
function useEntries({ item, isSlot, together: count }: ItemMenuProps): () => {
  readonly own: readonly MenuEntry[];
  readonly shared: readonly MenuEntry[];
} {
  const { doc, read } = usePlan();
  const { moves, select, openDialog } = useDayActs();
  const { closed: closedItems } = useOpenMeeting();
  const commandsFor = useMarkCommands();
  const acts = useItemActs();
  const round = useRoundEntries();
  const standing = useStandingEntry();
  const group = () => select.groupOf(item.id);
  const step = (to: Step) => {
    moves.step(group(), to);
    focusMenu(item.id);
  };
  return () => {
    const hasStart = plannedStart(read(), item.id) !== null;
    const pin: MenuEntry =
      item.start === null
        ? {
            label: t('plan.item.pin'),
            icon: <Pin />,
            disabled: !hasStart,
            onAction: () => {
              const start = plannedStart(read(), item.id);
              if (start !== null) editItem(doc, item.id, { start: timeOfDay(start) });
            },
          }
        : {
            label: t('plan.item.unpin'),
            icon: <PinOff />,
            onAction: () => editItem(doc, item.id, { start: null }),
          };
    const closed = closedItems.store.getState().items.get(item.id);
    const marks = commandsFor(item, closed).map(
      ({ id, run }): MenuEntry => ({
        label: t(id === 'mark' || id === 'unmark' ? `plan.item.${id}Confidential` : `closed.command.${id}`),
        icon: id === 'unmark' || id === 'reopen' ? <LockOpen /> : <Lock />,
        onAction: run,
      }),
    );
    /** These would write a closed item's words to the open meeting, or part it from its session. */
    const unlessClosed = (...entries: readonly MenuEntry[]): readonly MenuEntry[] => (closed ? [] : entries);
    const isTalk = !isSlot && (item.kind === 'topic' || item.kind === 'round');
    const cancel: MenuEntry =
      item.cancelled === null
        ? {
            label: t('plan.item.cancel', { count }),
            icon: <Ban />,
            onAction: () => openDialog('cancel', group()),
          }
        : {
            label: t('plan.item.restore', { count }),
            icon: <RotateCcw />,
            onAction: () => acts.restore(group()),
          };
    return {
      own: [
        ...unlessClosed({
          label: t('plan.item.details'),
          icon: <Pencil />,
          onAction: () => openDialog('details', [item.id]),
        }),
        pin,
        ...(isTalk || closed?.item === item.id ? [...unlessClosed(...round(item)), ...marks] : []),
        ...(isSlot ? [] : standing(item)),
      ],
      shared: [
        {
          label: t('plan.item.moveTo', { count }),
          icon: <MoveVertical />,
          separated: count === 1,
          onAction: () => openDialog('move', group()),
        },
        {
          label: t('plan.item.moveUp', { count }),
          icon: <ArrowUp />,
          shortcut: 'Alt Shift Up',
          onAction: () => step('up'),
        },
        {
          label: t('plan.item.moveDown', { count }),
          icon: <ArrowDown />,
          shortcut: 'Alt Shift Down',
          onAction: () => step('down'),
        },
        ...unlessClosed(
          isSlot
            ? {
                label: t('plan.item.outOfRound'),
                icon: <IndentDecrease />,
                shortcut: 'Alt Shift Left',
                onAction: () => step('out-of-round'),
              }
            : {
                label: t('plan.item.intoRound'),
                icon: <IndentIncrease />,
                shortcut: 'Alt Shift Right',
                disabled: stepTarget(read().days, group(), 'into-round') === null,
                onAction: () => step('into-round'),
              },
        ),
        {
          label: t('plan.item.shift', { count }),
          icon: <Clock />,
          disabled: !hasStart || isSlot,
          onAction: () => openDialog('shift', group()),
        },
        ...unlessClosed({
          label: t('plan.item.duplicate', { count }),
          icon: <Copy />,
          separated: true,
          onAction: () => acts.duplicate(group()),
        }),
        cancel,
        {
          label: t('plan.item.delete', { count }),
          icon: <Trash2 />,
          danger: true,
          onAction: () => acts.remove(group()),
        },
      ],
    };
  };
}
