import type { RunView } from './run-view.tsx';

/** Loads the editor in parallel, so that the minutes render once, editable. The editor reports its own failure to load. */
export async function loadRunView(): Promise<typeof RunView> {
  const [view] = await Promise.all([
    import('./run-view.tsx'),
    import('../../editor/live-editor.tsx').catch(() => null),
  ]);
  return view.RunView;
}
