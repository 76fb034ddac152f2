// The code of a meeting's views, which loads on demand.
import { loadRunView } from '../../features/run/load-run-view.ts';
import { holdIdleWork } from '../../session/when-idle.ts';
import { lazyCode } from '../../ui/lazy-view.tsx';
import { isOpenedByInvite } from '../routes/opened-by-invite.ts';
import type { MeetingView } from '../routes/paths.ts';

export const VIEWS = {
  plan: lazyCode(async () => (await import('../../features/plan/plan-view.tsx')).PlanView),
  // A guest's code comes over the network, so a guest reads the minutes while the editor is on its way.
  run: lazyCode(() => loadRunView(!isOpenedByInvite)),
  actions: lazyCode(async () => (await import('../../features/actions/actions-view.tsx')).ActionsView),
  publish: lazyCode(async () => (await import('../../features/publish/publish-view.tsx')).PublishView),
  history: lazyCode(async () => (await import('../../features/history/history-view.tsx')).HistoryView),
};

export function preloadView(view: MeetingView): void {
  VIEWS[view].preload();
}

/** A guest's editor follows the meeting itself, and no other download overtakes it. */
export function fetchGuestEditor(): void {
  if (isOpenedByInvite) holdIdleWork(loadRunView(true));
}
