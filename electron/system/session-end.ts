import type { PowerMonitor } from 'electron';

/**
 * Tells when the system wants the app to end, on Linux and macOS; Windows asks each window instead. Call it after the app
 * is ready: before that, Electron would replace the signal handlers with its own, which quit as if the user had.
 */
export function onSessionEnd(powerMonitor: Pick<PowerMonitor, 'on'>, listener: () => void): void {
  powerMonitor.on('shutdown', listener);
  // Once, so that a second signal ends an app that does not respond.
  for (const signal of ['SIGTERM', 'SIGHUP', 'SIGINT']) process.once(signal, listener);
}
