// Tells the launcher how far the start has come. Unless the page runs, it serves the browser app instead.
import { LAUNCHER } from '../../shared/ipc/launcher.ts';

/** A start that hands over to a running app never gets this far. */
export function reportWindow(): void {
  if (!process.env[LAUNCHER.variable]) return;
  // The launcher may end before the app does, and writing to its pipes must not throw then.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
  process.stdout.write(`${LAUNCHER.opening}\n`);
}

/** The window need not be visible: on a locked Mac it is not shown until the user returns. */
export function reportPageRuns(): void {
  if (process.env[LAUNCHER.variable]) process.stdout.write(`${LAUNCHER.line}\n`);
}
