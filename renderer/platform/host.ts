// What the app asks of the program around it: the desktop shell (desktop.ts) or a browser (browser.ts). Knows files as
// bytes, nothing of meetings.

import type { Dispose } from '../../shared/base/disposer.ts';
import type { BackupFolder } from '../../shared/ipc/backups.ts';
import type { CalendarFeed } from '../../shared/ipc/calendar.ts';
import type {
  FileToSave,
  LanState,
  OpenedFile,
  PeerMode,
  Progress,
  SaveOutcome,
} from '../../shared/ipc/contract.ts';
import type { ErrorCode, IpcError } from '../../shared/ipc/errors.ts';
import type { MarkdownFolders } from '../../shared/ipc/markdown-folder.ts';
import type { MenuCommand } from '../../shared/ipc/menu-command.ts';
import type {
  Keychain,
  PageState,
  ProxyAnswer,
  ShellPreferences,
  ShellStatus,
  Theme,
  WindowStatus,
} from '../../shared/ipc/shell.ts';
import type { Trackers } from '../../shared/ipc/tickets.ts';
import type { TimerWindow } from '../../shared/ipc/timer-window.ts';
import type { Public } from '../../shared/publish/gate/public.ts';
import type { ProbeAnswer } from '../../shared/relay/probe.ts';

/** Bytes may be a Blob: of any size, and never in memory whole. */
export type SavedFile = Omit<FileToSave, 'bytes'> & { readonly bytes: Uint8Array | Blob };

export interface Host {
  readonly kind: 'desktop' | 'browser';
  /** Lets the user choose a file; `null` when they do not. Rejects with a HostError. */
  openFile(): Promise<OpenedFile | null>;
  /** Rejects with a HostError: its message is written for the user. */
  saveFile(file: SavedFile): Promise<SaveOutcome>;
  /** Opens a copy in the program that the system has for it; `null`: a browser knows none. Rejects with a HostError. */
  readonly showFile: ((file: FileToSave) => Promise<void>) | null;
  /** Opens an `.eml` file in the mail app. Only the desktop app can. Rejects with a HostError. */
  readonly openMail?: (file: SavedFile) => Promise<void>;
  /** Deletes the copies that `openMail` or `showFile` made. Only the desktop app has any. Rejects with a HostError. */
  readonly removeCopies?: (folder: 'mail' | 'opened') => Promise<unknown>;
  /** Opens an http, https, mailto or tel address outside the app; any other is ignored. */
  openExternal(url: string): void;
  /** What a page of the web calls itself; `null`: a browser does not let one look. Rejects with a HostError. */
  readonly readTitle: ((url: string) => Promise<string>) | null;
  /** Commands of the desktop's application menu; a browser has none. */
  onCommand(listener: (command: MenuCommand) => void): Dispose;
  /** Files that the system handed over (double click, second start), also those from before this call. */
  onFileArrived(listener: (file: OpenedFile) => void, onProblem: (error: HostError) => void): Dispose;
  /** True while something is not yet stored: closing the window then waits for `onClosing`, or asks the user. */
  setUnsaved(unsaved: boolean): void;
  /** True while a shared meeting has changes that no other computer has: closing the window then asks the user. */
  setUnsent(unsent: boolean): void;
  /** `store` is run when the window closes, in a browser only with something unsaved; true when all is stored. */
  onClosing(store: () => Promise<boolean>): Dispose;
  /** True while a meeting runs: the screen stays on and the clock is not slowed down in the background. */
  keepAwake(awake: boolean): void;
  /** On the app's icon, where the system has a place for it. */
  showProgress(progress: Progress | null): void;
  /** Opens a timer in a window of its own, or brings it before the user. Rejects with a HostError. */
  openTimer(timer: TimerWindow): Promise<void>;
  /** The computer or the page woke up, or the network is back: connections and clocks need a look. */
  onResumed(listener: () => void): Dispose;
  /** Lets the page reach these relays, before the first connection to them. Rejects when one is no relay's address. */
  allowRelays(relays: readonly string[]): Promise<void>;
  /** Asks over HTTP who answers at the address of an allowed relay. Never rejects. */
  readonly probeRelay?: (relay: string) => Promise<ProbeAnswer>;
  /** The relay on this computer's own network; `null`: a browser cannot run one. */
  readonly lan: LanHost | null;
  /** Only the desktop app has one. */
  readonly backupFolder?: BackupFolder;
  /** Only the desktop app has them. */
  readonly markdownFolders?: MarkdownFolders;
  /** Only the desktop app has one. */
  readonly shell?: Shell;
  /** Only the desktop app can ask an issue tracker. */
  readonly trackers?: Trackers;
  /** Only the desktop app can fetch one. */
  readonly calendar?: CalendarFeed;
}

/** The menu, the tray, updates, the keychain and the proxy (shared/ipc/shell.ts). All reject with a HostError. */
export interface Shell extends Keychain {
  /** The free space on the data folder's disk, if known. */
  freeBytes(): Promise<number | null>;
  /** Tells the launcher that the page runs, once a first request has been answered. */
  confirmStart(): Promise<null>;
  setLanguage(language: string): Promise<null>;
  setTheme(theme: Theme): Promise<null>;
  report(state: Public<PageState>): Promise<null>;
  status(): Promise<ShellStatus>;
  onStatus(listener: (status: ShellStatus) => void): Dispose;
  /** `task` is run when the window closes, once everything is stored. The window waits a few seconds for it. */
  beforeQuit(task: () => Promise<void>): Dispose;
  configure(preferences: ShellPreferences): Promise<null>;
  /** Makes the window narrow and keeps it on top, or brings it back. */
  toggleNarrow(): Promise<WindowStatus>;
  checkForUpdate(): Promise<null>;
  installUpdate(): Promise<null>;
  answerProxy(answer: ProxyAnswer): Promise<null>;
}

/** All reject with a HostError. */
export interface LanHost {
  /** Starts it, or says where it runs already. */
  start(): Promise<LanState>;
  stop(): Promise<LanState>;
  state(): Promise<LanState>;
  setPeerMode(mode: PeerMode): Promise<LanState>;
  onChange(listener: (state: LanState) => void): Dispose;
  /** True while others are in a meeting on this relay: quitting then asks the user. */
  setGuests(hasGuests: boolean): void;
}

/** Why the host could not do something, in words for the user. */
export class HostError extends Error {
  readonly code: ErrorCode;

  constructor({ code, message }: IpcError) {
    super(message);
    this.name = 'HostError';
    this.code = code;
  }
}
