// Groups the page's modules into chunks. Each chunk slows the start, and by default the bundler would split the first screen into
// fifty.
import type { Rolldown } from 'vite';

/**
 * The lazy modules that a guest needs (renderer/app/routes/guest-code.ts), step by step. What they share with other views
 * is kept apart from `shared`, which a guest therefore does not wait for.
 */
export const GUEST_STEPS = {
  joining: /[\\/]join-view\.tsx$/,
  meeting: /[\\/](?:meeting-frame|waiting-screen|connection|sync-hub|background-sync|manage-access)\.tsx?$/,
  reading: /[\\/]run-view\.tsx$/,
  editing: /[\\/]live-editor\.tsx$/,
};

/** Whether a module that matches `entry` imports this one statically, through any number of others. */
function isNeededBy(entry: RegExp, id: string, graph: Rolldown.ChunkingContext): boolean {
  const importers = new Set([id]);
  for (const each of importers) {
    if (entry.test(each)) return true;
    for (const importer of graph.getModuleInfo(each)?.importers ?? []) importers.add(importer);
  }
  return false;
}

/** The first group that takes a module keeps it. */
export const CHUNK_GROUPS: Rolldown.CodeSplittingGroup[] = [
  // It reads a stack trace as it loads, which makes V8 parse its whole chunk again.
  { name: 'prosemirror-model', test: /node_modules[\\/]prosemirror-model[\\/]/ },
  // Lists of people need only the address parser, which the package exports from the same file as its parser of whole messages.
  {
    name: 'mail-parser',
    test: /postal-mime[\\/]dist[\\/]esm[\\/](?!address-parser|decode-strings)/,
    includeDependenciesRecursively: false,
  },
  { name: 'start', tags: ['$initial'] },
  ...Object.entries(GUEST_STEPS).map(
    ([step, entry]): Rolldown.CodeSplittingGroup => ({
      debugName: step,
      name: (id, graph) => (isNeededBy(entry, id, graph) ? step : null),
      minShareCount: 2,
    }),
  ),
  // In the chunk `shared`, this module would make every view wait for the encoding detector.
  { name: 'decode-text', test: /[\\/]decode-text\.ts$/, includeDependenciesRecursively: false },
  // Following imports, it would also take modules that only the editor really uses.
  { name: 'shared', minShareCount: 2, includeDependenciesRecursively: false },
];
