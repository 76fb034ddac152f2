// The code of a meeting's views, which loads on demand.
import { loadRunView } from '../../features/run/load-run-view.ts';
import { lazyCode } from '../../ui/lazy-view.tsx';
import type { MeetingView } from '../routes/paths.ts';

export const VIEWS = {
  plan: lazyCode(async () => (await import('../../features/plan/plan-view.tsx')).PlanView),
  run: lazyCode(loadRunView),
  actions: lazyCode(async () => (await import('../../features/actions/actions-view.tsx')).ActionsView),
  publish: lazyCode(async () => (await import('../../features/publish/publish-view.tsx')).PublishView),
  history: lazyCode(async () => (await import('../../features/history/history-view.tsx')).HistoryView),
};

export function preloadView(view: MeetingView): void {
  VIEWS[view].preload();
}
