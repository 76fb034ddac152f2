// The host in the desktop app. The only reader of `window.desktop`; turns its answers into values and HostErrors.

import type { Result } from '../../shared/base/result.ts';
import type { FileToSave, OpenedFile, SaveOutcome } from '../../shared/ipc/contract.ts';
import type { DesktopApi } from '../../shared/ipc/desktop-api.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { type Host, HostError } from './host.ts';

declare global {
  interface Window {
    readonly desktop?: DesktopApi;
  }
}

export function findDesktop(): DesktopApi | null {
  return window.desktop ?? null;
}

export function createDesktopHost(desktop: DesktopApi): Host {
  const stores = new Set<() => Promise<boolean>>();
  const lastTasks = new Set<() => Promise<void>>();
  desktop.onClosing(() => void finishClosing(desktop, stores, lastTasks));
  // The shell learns that this page listens, and forgets what it said before a reload.
  const firstAnswer = desktop.setUnsaved(false);
  void desktop.setUnsent(false);
  void desktop.setGuests(false);
  return {
    kind: 'desktop',
    openFile: async () => unwrap(await desktop.openFile()),
    saveFile: async ({ bytes, ...file }) =>
      bytes instanceof Blob
        ? saveInParts(desktop, file, bytes)
        : unwrap(await desktop.saveFile({ ...file, bytes })),
    showFile: async (file) => void unwrap(await desktop.showFile(file)),
    openMail: async ({ bytes, ...file }) => {
      const whole = bytes instanceof Blob ? new Uint8Array(await bytes.arrayBuffer()) : bytes;
      unwrap(await desktop.openMail({ ...file, bytes: whole }));
    },
    removeCopies: async (folder) => unwrap(await desktop.removeCopies(folder)),
    openExternal: (url) => void desktop.openLink(url),
    readTitle: async (url) => unwrap(await desktop.readTitle(url)),
    onCommand: (listener) => desktop.onMenuChosen(listener),
    onFileArrived: (listener, onProblem) => {
      const takeAll = () => void takeFiles(desktop, listener, onProblem);
      const off = desktop.onFileArrived(takeAll);
      takeAll();
      return off;
    },
    setUnsaved: (unsaved) => void desktop.setUnsaved(unsaved),
    setUnsent: (unsent) => void desktop.setUnsent(unsent),
    onClosing: (store) => {
      stores.add(store);
      return () => stores.delete(store);
    },
    keepAwake: (awake) => void desktop.keepAwake(awake),
    showProgress: (progress) => void desktop.showProgress(progress),
    openTimer: async (timer) => void unwrap(await desktop.openTimer(timer)),
    onResumed: (listener) => {
      const off = desktop.onResumed(listener);
      window.addEventListener('online', listener);
      return () => {
        off();
        window.removeEventListener('online', listener);
      };
    },
    allowRelays: async (relays) => void unwrap(await desktop.allowRelays(relays)),
    probeRelay: (relay) =>
      desktop
        .probeRelay(relay)
        .then(unwrap)
        .catch(() => 'none'),
    backupFolder: {
      settings: async (payload) => unwrap(await desktop.backupSettings(payload)),
      choose: async (payload) => unwrap(await desktop.chooseBackupFolder(payload)),
      list: async (payload) => unwrap(await desktop.listBackups(payload)),
      move: async (payload) => unwrap(await desktop.moveBackups(payload)),
      read: async (payload) => unwrap(await desktop.readBackup(payload)),
      write: async (payload) => unwrap(await desktop.writeBackup(payload)),
      remove: async (payload) => unwrap(await desktop.removeBackups(payload)),
    },
    markdownFolders: {
      list: async (payload) => unwrap(await desktop.listFolders(payload)),
      choose: async (payload) => unwrap(await desktop.chooseFolder(payload)),
      stop: async (payload) => unwrap(await desktop.stopFolder(payload)),
      scan: async (payload) => unwrap(await desktop.scanFolder(payload)),
      write: async (payload) => unwrap(await desktop.writeFolder(payload)),
    },
    shell: {
      confirmStart: async () => {
        unwrap(await firstAnswer);
        return unwrap(await desktop.confirmStart());
      },
      setLanguage: async (payload) => unwrap(await desktop.setLanguage(payload)),
      setTheme: async (payload) => unwrap(await desktop.setTheme(payload)),
      report: async (payload) => unwrap(await desktop.report(payload)),
      status: async () => unwrap(await desktop.status()),
      configure: async (payload) => unwrap(await desktop.configure(payload)),
      toggleNarrow: async () => unwrap(await desktop.toggleNarrow()),
      checkForUpdate: async () => unwrap(await desktop.checkForUpdate()),
      installUpdate: async () => unwrap(await desktop.installUpdate()),
      freeBytes: async () => unwrap(await desktop.freeBytes()),
      createKey: async () => unwrap(await desktop.createKey()),
      unwrapKey: async (payload) => unwrap(await desktop.unwrapKey(payload)),
      answerProxy: async (payload) => unwrap(await desktop.answerProxy(payload)),
      onStatus: (listener) => desktop.onStatus(listener),
      beforeQuit: (task) => {
        lastTasks.add(task);
        return () => lastTasks.delete(task);
      },
    },
    trackers: {
      connections: async () => unwrap(await desktop.trackerConnections()),
      connect: async (payload) => unwrap(await desktop.connectTracker(payload)),
      disconnect: async (payload) => unwrap(await desktop.disconnectTracker(payload)),
      fetch: async (payload) => unwrap(await desktop.fetchTickets(payload)),
    },
    calendar: {
      connect: async (payload) => unwrap(await desktop.connectCalendar(payload)),
      remove: async () => unwrap(await desktop.removeCalendar()),
      refresh: async () => unwrap(await desktop.refreshCalendar()),
      status: async () => unwrap(await desktop.calendarStatus()),
      onStatus: (listener) => desktop.onCalendarChanged(listener),
      events: async (payload) => unwrap(await desktop.calendarEvents(payload)),
    },
    lan: {
      start: async () => unwrap(await desktop.startLan()),
      stop: async () => unwrap(await desktop.stopLan()),
      state: async () => unwrap(await desktop.lanState()),
      setPeerMode: async (mode) => unwrap(await desktop.setPeerMode(mode)),
      onChange: (listener) => desktop.onLanChanged(listener),
      setGuests: (hasGuests) => void desktop.setGuests(hasGuests),
    },
  };
}

/** One message holds this much of a file, in bytes. */
const PART = 8 * 1024 * 1024;

async function saveInParts(
  desktop: DesktopApi,
  file: Omit<FileToSave, 'bytes'>,
  content: Blob,
): Promise<SaveOutcome> {
  if (!unwrap(await desktop.beginFile(file))) return 'cancelled';
  try {
    for (let at = 0; at < content.size; at += PART) {
      const part = await content.slice(at, at + PART).arrayBuffer();
      unwrap(await desktop.addToFile(new Uint8Array(part)));
    }
  } catch (error) {
    await desktop.endFile(false);
    throw error;
  }
  unwrap(await desktop.endFile(true));
  return 'saved';
}

/** Takes every waiting file; one that cannot be read does not hold up the next. */
async function takeFiles(
  desktop: DesktopApi,
  onFile: (file: OpenedFile) => void,
  onProblem: (error: HostError) => void,
): Promise<void> {
  for (;;) {
    const answer = await desktop.takeFile();
    if (!answer.ok) {
      onProblem(new HostError(answer.error));
      if (answer.error.code === 'refused') return;
    } else if (answer.value) {
      onFile(answer.value);
    } else {
      return;
    }
  }
}

/** One answer for the window, when every open meeting has given its own. */
async function finishClosing(
  desktop: DesktopApi,
  stores: ReadonlySet<() => Promise<boolean>>,
  lastTasks: ReadonlySet<() => Promise<void>>,
): Promise<void> {
  const storeAll = async (): Promise<boolean> =>
    (await Promise.all([...stores].map((store) => store().catch(console.error)))).every(Boolean);
  if (await storeAll()) await Promise.all([...lastTasks].map((task) => task().catch(console.error)));
  // Again, for what was typed or received meanwhile.
  await desktop.finishClosing(await storeAll());
}

function unwrap<T>(answer: Result<T, IpcError>): T {
  if (answer.ok) return answer.value;
  throw new HostError(answer.error);
}
