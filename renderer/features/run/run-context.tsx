// The run of the open meeting for the parts of this view: what is live, what comes next, what is on screen, and the
// controls. All of it is derived from the meeting; only which item is looked at belongs to the window (its address).

import { type ReactNode, useCallback, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { ItemFate } from '../../../shared/doc/item-fate.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../shared/domain/plan/confidential.ts';
import { type FoundItem, findItem } from '../../../shared/domain/plan/find-item.ts';
import { isMeetingOver } from '../../../shared/domain/run/meeting-over.ts';
import { passedOver, previousItem } from '../../../shared/domain/run/next-item.ts';
import { type RunItem, runOrder } from '../../../shared/domain/run/run-order.ts';
import type { Runners } from '../../../shared/domain/run/runners.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useClosedItems } from '../../session/meeting/closed/use-closed.ts';
import { useLocked, useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { isOver } from '../../session/meeting/run/moment-words.ts';
import { takeToStart } from '../../session/meeting/run/to-write.ts';
import { type RunFacts, useRunFacts } from '../../session/meeting/run/use-run-facts.ts';
import { useRunTicker } from '../../session/meeting/run/use-run-ticker.ts';
import { useRunners } from '../../session/meeting/run/use-runners.ts';
import { TickerContext } from '../../session/meeting/run/use-tick.ts';
import { useTimeFormat } from '../../session/meeting/use-time-format.ts';
import { createRequiredContext } from '../../stores/required-context.ts';
import { useStable } from '../../ui/use-stable.ts';
import { useSkippableLive } from './controls/use-live-skip.ts';
import { type RunControls, type RunQuestion, useRunControls } from './controls/use-run-controls.ts';
import { useTypingFocus } from './controls/use-typing-focus.ts';
import { foldedItems } from './folded-items.ts';
import { type Following, useFollowing } from './follow/use-following.ts';
import { NOTES, type Selection, useSelection } from './use-selection.ts';
import { useShownAnnounced } from './use-shown-announced.ts';
import { useStartWith } from './use-start-with.ts';
import { useVisit } from './visit.ts';

export interface Run extends RunFacts {
  /** Open items that come only when somebody picks them. */
  readonly passed: ReadonlySet<ItemId>;
  /** With the slots of confidential rounds. */
  readonly confidential: ReadonlySet<ItemId>;
  /** The confidential items that neither run nor were opened by this user. */
  readonly folded: ReadonlySet<ItemId>;
  /** The title to show, which a folded item does not give away. */
  readonly titleOf: (item: AgendaItem) => string;
  /** The running item, if it can be skipped for now. */
  readonly skippable: ItemId | null;
  /** What *Back* returns to. */
  readonly previous: RunItem | null;
  /** The selected item. */
  readonly shown: FoundItem | null;
  /** Set when the item that was asked for is no longer on the agenda: then nothing else is shown in its place. */
  readonly gone: ItemFate | null;
  readonly readOnly: boolean;
  readonly runners: Runners;
  /** This person runs the meeting and can edit it, so is offered the timer's controls. */
  readonly canControl: boolean;
  /** The meeting is shown as a record, without the timer. */
  readonly isReading: boolean;
  readonly stopReading: () => void;
  readonly controls: RunControls;
  /** Preparation notes that this person folded or unfolded while the view is open. */
  readonly folds: Map<ItemId, boolean>;
  readonly show: Selection['show'];
  /** The dialog that is open over the view. */
  readonly question: RunQuestion | null;
  readonly ask: (question: RunQuestion | null) => void;
}

export const [RunContext, useRun] = createRequiredContext<Run>('RunContext');
export const [SelectionContext, useRunSelection] = createRequiredContext<Selection>('SelectionContext');
export const [FollowingContext, useRunFollowing] = createRequiredContext<Following>('FollowingContext');

export function RunProvider(props: { readonly item: ItemId | undefined; readonly children: ReactNode }) {
  const { sync } = useOpenMeeting();
  const readOnly = useLocked();
  const runners = useRunners();
  const days = useMeeting((meeting) => meeting.days);
  const events = useMeeting((meeting) => meeting.run);
  const times = useTimeFormat();
  const [question, ask] = useState<RunQuestion | null>(null);
  const [folds] = useState(() => new Map<ItemId, boolean>());

  const inOrder = useRunFacts(days, events, times, sync.clock.now);
  const { state, live } = inOrder;
  const ticker = useRunTicker(sync.clock.now, state);
  const passed = useMemo(() => passedOver(days, state), [days, state]);
  const confidential = useMemo(() => confidentialItems(days), [days]);
  const previous = useMemo(() => previousItem(runOrder(live ? [live.day] : []), live, state), [live, state]);
  const typedIn = useStore(useVisit().typedIn);
  const selection = useSelection(props.item, inOrder, confidential);
  const { selected: shownId, gone, show } = selection;
  // Still the same when the address has come to hold it: nothing is rendered again.
  const shown = useMemo(() => findItem(days, shownId), [days, shownId]);
  const foldedIds = useStable(
    useMemo(() => foldedItems(days, [state.item, selection.asked]), [days, state.item, selection.asked]),
  );
  const folded = useMemo(() => new Set(foldedIds), [foldedIds]);
  const closed = useClosedItems();
  const titleOf = useCallback(
    (item: AgendaItem) =>
      folded.has(item.id)
        ? t(closed.has(item.id) ? 'closed.session' : 'common.confidentialItem')
        : shownTitle(item),
    [folded, closed],
  );
  const canControl = !readOnly && runners.includesMe;
  const [isReading, stopReading] = useReading(props.item, !canControl && isMeetingOver(days, state));
  const following = useFollowing(state.item, selection, confidential);
  useShownAnnounced(shownId && folded.has(shownId) ? undefined : shown?.item, state.item, confidential);
  useTypingFocus(selection, { canControl, hasEnded: isOver(inOrder), folded });
  const facts = useStartWith(inOrder, shownId, typedIn);
  const skippable = useSkippableLive(facts, canControl);
  const controls = useRunControls({ facts, runners, previous, show, ask });
  useEffect(() => {
    if (props.item && takeToStart(props.item) && state.item === null) controls.start(props.item);
  }, [props.item, state.item, controls]);

  const run = useStable<Run>({
    ...facts,
    passed,
    confidential,
    folded,
    titleOf,
    skippable,
    previous,
    shown,
    gone,
    readOnly,
    runners,
    canControl,
    isReading: isReading && state.item === null,
    stopReading,
    controls,
    folds,
    show,
    question,
    ask,
  });
  return (
    <TickerContext value={ticker}>
      <RunContext value={run}>
        <SelectionContext value={selection}>
          <FollowingContext value={following}>{props.children}</FollowingContext>
        </SelectionContext>
      </RunContext>
    </TickerContext>
  );
}

/**
 * Whether the meeting is shown as a record, without the timer: it was opened at its top, or after its end by somebody who does
 * not run it. That lasts while the address follows the selected item. For a chair it ends with the Run tab, whose address names none.
 */
function useReading(item: ItemId | undefined, isReader: boolean): readonly [boolean, () => void] {
  const [known, setKnown] = useState({ item, isReading: item === NOTES || isReader });
  if (known.item !== item)
    setKnown({ item, isReading: item === NOTES || (item === undefined ? isReader : known.isReading) });
  return [known.isReading, useCallback(() => setKnown((now) => ({ ...now, isReading: false })), [])];
}
