import type { RunView } from './run-view.tsx';

/** Loads the Run view, and with `withEditor` the editor, so that the minutes render once. The editor reports its own failure to load. */
export async function loadRunView(withEditor: boolean): Promise<typeof RunView> {
  const [view, editor] = await Promise.all([
    import('./run-view.tsx'),
    withEditor && import('../../editor/live-editor.tsx').catch(() => null),
  ]);
  if (editor) await view.awaitEditor();
  return view.RunView;
}
