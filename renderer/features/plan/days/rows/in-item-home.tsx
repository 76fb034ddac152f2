import type { ReactNode } from 'react';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import { homeOf, useClosedItem } from '../../../../session/meeting/closed/use-closed.ts';
import { MeetingProvider, useOpenMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { DraftHistoryContext } from '../../../../ui/editing/use-draft.ts';
import { PlanContext, PlanProvider, usePlan } from '../../plan-context.tsx';

/** A cell inside it writes to a closed item's session, and is read-only for whoever cannot. */
export function InItemHome(props: { readonly item: ItemId; readonly children: ReactNode }): ReactNode {
  const [open, plan] = [useOpenMeeting(), usePlan()];
  if (!useClosedItem(props.item)) return props.children;
  const home = plan.readOnly ? null : homeOf(open, props.item);
  if (!home) return <PlanContext value={{ ...plan, readOnly: true }}>{props.children}</PlanContext>;
  return (
    <MeetingProvider open={home}>
      <DraftHistoryContext value={home.undo}>
        <PlanProvider>{props.children}</PlanProvider>
      </DraftHistoryContext>
    </MeetingProvider>
  );
}
