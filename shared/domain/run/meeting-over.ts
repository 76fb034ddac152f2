import type { Meeting } from '../meeting.ts';
import { hadTime } from './left-over.ts';
import type { RunState } from './run-state.ts';

/** Whether its last day was run and ended: what is left is minutes and follow-up, whatever the date. */
export function isMeetingOver(days: Meeting['days'], state: RunState): boolean {
  const items = days.at(-1)?.blocks.flatMap((block) => block.items) ?? [];
  return state.phase === 'ended' && items.some((item) => hadTime(item, state));
}
