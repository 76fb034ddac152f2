// When a meeting is deleted that had taken over what another left open, that goes back: nobody would see it any more, as
// the meeting before only says that it was deferred to this one. Only meetings planned by version 0.1 say that;
// carried lines now stay open. Pure.

import type { ActionItemNode } from '../../text/rich-text.ts';
import type { ActionId, ItemId, MeetingId, RemarkId } from '../ids.ts';
import type { MeetingRecord } from '../meeting.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { collectRegisters } from '../registers/registers.ts';
import { deriveRun } from '../run/run-state.ts';

type ActionState = Pick<ActionItemNode['attrs'], 'status' | 'deferredTo'>;

/** Lines of one meeting, each with the state that it gets. */
export interface LineStates {
  readonly actions: readonly { readonly item: ItemId; readonly id: ActionId; readonly state: ActionState }[];
  readonly remarks: readonly { readonly item: ItemId; readonly id: RemarkId; readonly settled: boolean }[];
}

export interface GivenBack {
  readonly meeting: MeetingId;
  readonly back: LineStates;
  /** As they were, for when the deleted meeting is restored. */
  readonly before: LineStates;
}

/** `others`: the meetings that stay, the latest first. An action item comes back in the state that it had in `deleted`. */
export function findGivenBack(
  deleted: MeetingRecord,
  others: readonly MeetingRegister[],
): readonly GivenBack[] {
  const actions = new Map(
    collectRegisters(deleted).actions.flatMap(({ action: { attrs } }) => {
      const holders = others.flatMap((other) => other.actions.filter(({ id }) => id === attrs.id));
      const isElsewhere = holders.some(({ status }) => status !== 'deferred');
      return attrs.carriedFrom === null || isElsewhere ? [] : [[holders[0], attrs] as const];
    }),
  );
  const hasBegun = deriveRun(deleted.run).phase !== 'before';
  const waiting = new Set<string>(
    deleted.proposals
      .filter(({ state }) => state === 'open' || (state === 'scheduled' && !hasBegun))
      .map(({ id }) => id),
  );
  return others.flatMap((other) => {
    const taken = other.actions.filter((line) => actions.has(line));
    // Questions stayed open: who settled one has answered it.
    const parked = other.remarks.filter(
      ({ id, kind, settled }) => kind === 'topic' && settled && waiting.has(id),
    );
    if (taken.length + parked.length === 0) return [];
    const statesOf = (from: (line: (typeof taken)[number]) => ActionState, settled: boolean): LineStates => ({
      actions: taken.map((line) => {
        const { status, deferredTo } = from(line);
        return { item: line.item, id: line.id, state: { status, deferredTo } };
      }),
      remarks: parked.map(({ item, id }) => ({ item, id, settled })),
    });
    return [
      {
        meeting: other.meeting,
        back: statesOf((line) => actions.get(line) ?? line, false),
        before: statesOf((line) => line, true),
      },
    ];
  });
}
